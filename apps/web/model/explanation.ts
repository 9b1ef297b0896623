// The report of a failure, with each clause linked to the event that it speaks of.

import type { RequestId } from '../../../core/index.ts';
import type { Failure } from '../../../dsl/index.ts';
import {
  answerText,
  askText,
  endpointName,
  findEvent,
  isClient,
  isProbe,
  isSameRequest,
  requestName,
  sentenceOf,
  type Step,
  type TraceEvent,
} from '../../../sim/index.ts';
import {
  inStandardRaftTerms,
  logLinesPerStep,
  withoutIdleSyncLines,
  logText,
  reportOpeningOf,
  printable,
  reasonsOf,
  shortFormOf,
  type ShownStack,
  stacksOf,
  reportTimelineOf,
} from '../../../sim/view/index.ts';
import {
  answerRow,
  chainOf,
  concernsProbe,
  type DecisiveRows,
  decisiveRows,
} from './decisive-event.ts';

/** A part of a sentence, and the row of its event; -1 for none. */
export interface Clause {
  readonly text: string;
  readonly row: number;
}

export interface Fact {
  /** Empty if it continues the fact before it. */
  readonly label: string;
  readonly clauses: readonly Clause[];
}

export interface Explanation {
  /** What happened, in a few words, and in full. The story is empty if the headline has all of it. */
  readonly headline: string;
  readonly story: string;
  /** `expected`, and below it `observed`. Either is missing if the failure does not have it. */
  readonly contrast: readonly Fact[];
  /** The reasons. */
  readonly evidence: readonly Fact[];
  /** What changed tests have shown. */
  readonly trials: readonly Fact[];
  /** All other facts. */
  readonly details: readonly Fact[];
  /** What the implementation wrote as it crashed, if that is more than a line. */
  readonly output: string;
  readonly steps: readonly (Clause & { readonly tick: number; readonly logs: readonly string[] })[];
  readonly stacks: readonly ShownStack[];
  readonly property: Failure['property'];
  /** Golden lines, and what `show` printed instead. */
  readonly difference: readonly string[];
  /** The line that failed, or 0 if it is in another file, and the lines that are responsible. */
  readonly line: number;
  readonly blamed: readonly number[];
  readonly inFinalCheck: boolean;
  /** The row at which the viewer opens; -1 if the failure is at the end. */
  readonly row: number;
  /** The row of the violation or the wrong answer. If that is a later one, `outlook` says so. */
  readonly outcomeRow: number;
  readonly outlook: string;
  /** Whether the client of the final check is a part of the failure. */
  readonly concernsProbe: boolean;
  /** The indexes of the entries that the failure names, its nodes, and the node at which it shows (-1 for none). */
  readonly accused: {
    readonly indexes: readonly number[];
    readonly nodes: readonly number[];
    readonly culprit: number;
    /** The names of the requests that conflict, or of the one that breaks a rule. */
    readonly requests: readonly string[];
  };
}

/** A message that takes this many ticks is worth a step of its own. */
const LATE_TICKS = 8;
const SENTENCE_MAX = 2_000;
const OUTPUT_MAX = 20_000;
/** The most requests whose answers become steps. */
const ANSWERS_MAX = 3;
const COMMANDS_MAX = 5;

/** Explains a failure of the test in file `path`. `events` are those that the viewer keeps. */
export function explain(
  given: Omit<Failure, 'events'>,
  events: readonly TraceEvent[],
  path: string,
): Explanation {
  const failure = { ...given, events };
  const { property, request, cause, about, file, span, difference = [] } = failure;
  const skipped = events.at(0)?.i ?? 0;
  const clause = (text: string, event = -1): Clause => ({
    text: printable(text.slice(0, SENTENCE_MAX)),
    row: Math.max(-1, event - skipped),
  });
  const startOf = (line?: number): number | undefined =>
    events.find((event) => event.line === line)?.i;
  const lines = [...(cause?.lines ?? []), ...(cause?.others ?? [])];
  // Statements are quoted in backticks, and lead to their first event.
  const quoting = (text: string): Clause[] =>
    text
      .split('`')
      .map((part, at) =>
        at % 2 === 0
          ? clause(part)
          : clause(`\`${part}\``, startOf(lines.find((each) => each.text === part)?.line)),
      );
  // What blocks the whole cluster is told as a reason of its own.
  const reasons = [...reasonsOf(failure), ...(failure.reasons ?? []).flat().map((each) => [each])];
  const linked = (sentence: string): Clause[] => {
    const at = reasons.findIndex((each) => each.map(({ text }) => text).join('; ') === sentence);
    if (at < 0) return [clause(sentence)];
    return reasons
      .splice(at, 1)[0]
      .flatMap(({ text, event }) => [
        clause('; '),
        clause(text, event && findEvent(events, event)?.i),
      ])
      .slice(1);
  };
  const clausesOf = (label: string, text: string): Clause[][] => {
    if (label === 'why') return [linked(text)];
    if (label !== 'diverges') return [quoting(text)];
    const divergence =
      (cause?.reference?.passes === true && cause.reference.divergence) || cause?.divergence;
    return [[clause(text, divergence?.event)]];
  };
  const { headline, comparison } = shortFormOf(failure);
  const { sentence = '', facts: told } = reportOpeningOf(failure, {
    columns: Infinity,
    detail: 'all',
  });
  const isCrash = property?.name === 'assertion' || (property ?? failure.level) === undefined;
  const hasOutput = isCrash && failure.observed.includes('\n');
  const isCompared = comparison === undefined || told.some(([label]) => label === 'compare');
  const facts = [...told, ...(isCompared ? [] : [['compare', comparison]])].filter(
    ([label]) => label !== 'expected' && label !== 'observed',
  );
  // A story is about the last two requests. Other wrong answers need the whole table of operations.
  const pair = failure.story === undefined ? [] : (about?.requests ?? []).slice(-2);
  const operations = pair.flatMap((each) => {
    const { text, event } = operationOf(events, each) ?? {};
    return text === undefined ? [] : clause(`${requestName(each)}: ${text}`, event);
  });
  const linesOf = (text: string): Clause[] =>
    text
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => clause(line.replace(/(?<=\S) {2,}/g, ' · ')));
  const labelled = (label: string, clauses: readonly Clause[]): Fact[] =>
    clauses.map((each, at) => ({ label: at === 0 ? label : '', clauses: [each] }));
  const observed = operations.length === 2 ? operations : linesOf(failure.observed);
  const rows = decisiveRows(failure);
  const { outcome, shown } = rows;
  const failedOn = failure.isOfService ? events[outcome]?.request : undefined;
  const accused =
    pair.length === 2 ? pair : [...(about?.requests ?? []), request ?? failedOn ?? []].flat();
  // The headline has an invariant's name, and the story its sentence.
  const isTold = failure.isOfService === true && failure.observed === failure.message;
  const evidence = request === undefined ? ['why'] : [];
  const trials = ['tried', 'files', 'compare', 'hint'];
  const factsWhere = (isWanted: (label: string) => boolean): Fact[] =>
    facts
      .filter(([label]) => isWanted(label))
      .flatMap(([label, text]) =>
        clausesOf(label, text).map((clauses, at) => ({ label: at === 0 ? label : '', clauses })),
      )
      .map((fact, at, all) => (fact.label === all[at - 1]?.label ? { ...fact, label: '' } : fact));
  const hasProbe = concernsProbe(failure, outcome);
  const steps = wayTo(failure, rows, hasProbe);
  const logs = logLinesPerStep(steps, withoutIdleSyncLines(events, failure.finding?.property));
  const culprit = culpritOf(events, outcome);
  // A wrong answer is noticed only after the last line, but it was given while some line ran.
  const answering = property?.name === 'linearizability' ? (events[outcome]?.line ?? 0) : 0;
  const failing = file === path && !/^cluster of/i.test(failure.statement) ? span.line : 0;
  return {
    headline,
    story: clause(sentence).text,
    // The output of a crash, and the lines that `show` should print, have their own places.
    contrast:
      hasOutput || isTold || difference.length > 0
        ? []
        : [...labelled('expected', linesOf(failure.expected)), ...labelled('observed', observed)],
    evidence: factsWhere((label) => evidence.includes(label)),
    trials: factsWhere((label) => trials.includes(label)),
    details: factsWhere((label) => ![...evidence, ...trials].includes(label)),
    output: hasOutput ? printableLines(failure.observed.slice(0, OUTPUT_MAX)) : '',
    steps: steps.map(({ event, tick, text }, at) => ({
      ...clause(text, event),
      tick,
      logs: logs[at].map((line) => clause(logText(line)).text),
    })),
    stacks: stacksOf(failure),
    property,
    difference: difference.map(printable),
    line: answering || failing,
    blamed: cause?.lines.filter((each) => each.file === path).map(({ line }) => line) ?? [],
    inFinalCheck: failure.inFinalCheck === true && answering === 0,
    row: shown,
    outcomeRow: outcome,
    outlook:
      shown === outcome || culprit < 0
        ? ''
        : `${endpointName(culprit)} answers in tick ${events[outcome].tick}, after the faults have ended`,
    concernsProbe: hasProbe,
    accused: {
      indexes: property === undefined || about?.index === undefined ? [] : [about.index],
      nodes: about?.nodes ?? [],
      culprit,
      requests: [...new Set(accused.map(requestName))],
    },
  };
}

function printableLines(text: string): string {
  return text.replaceAll('\t', '  ').split(/\r?\n/).map(printable).join('\n');
}

/** `read of x, sent in tick 3; n2 answers in tick 4: …`. Undefined unless the events have both. */
function operationOf(
  events: readonly TraceEvent[],
  request: RequestId,
): Omit<Step, 'tick'> | undefined {
  const sent = events.find(
    ({ message }) => message?.kind === 'client-request' && isSameRequest(message.request, request),
  );
  const row = answerRow(events, request);
  if (row < 0 || sent?.message?.kind !== 'client-request') return undefined;
  const { i, node, tick, message } = events[row];
  if (message?.kind !== 'client-response') return undefined;
  const asked = `${askText(sent.message.ask)}, sent in tick ${sent.tick}`;
  const answer = `${endpointName(node)} answers in tick ${tick}: ${answerText(message.answer)}`;
  return { event: i, text: `${asked}; ${answer}` };
}

/** The steps of the report, with the answers that the failure is about, and the end of the faults. */
function wayTo(failure: Failure, rows: DecisiveRows, hasProbe: boolean): Step[] {
  const { events, about, request } = failure;
  const { outcome, healing, shown } = rows;
  if (failure.isOfService && outcome >= 0) return commandsBefore(events, outcome);
  const requests = request === undefined ? [] : (about?.requests ?? []).slice(-ANSWERS_MAX);
  const added = [
    ...requests.map((each) => answerRow(events, each)),
    healing,
    shown === outcome ? -1 : shown,
  ].flatMap((row) => (row < 0 ? [] : stepAt(events[row])));
  const own = reportTimelineOf(failure).filter(({ event }) => {
    const row = event - (events.at(0)?.i ?? 0);
    const isLate = request !== undefined && outcome >= 0 && row > outcome;
    return !isLate && (hasProbe || !isProbe(events[row]?.request?.client ?? 0));
  });
  return withDelays([...added, ...otherSide(failure, events, outcome), ...own], events, outcome);
}

/** The last commands that the service of a row's node has carried out or refused, up to that row. */
function commandsBefore(events: readonly TraceEvent[], row: number): Step[] {
  const isCommand = ({ node, change }: TraceEvent): boolean =>
    node === events[row].node &&
    change?.kind === 'apply' &&
    (change.answer ?? change.found) !== undefined;
  return events
    .slice(0, row + 1)
    .filter(isCommand)
    .slice(-COMMANDS_MAX)
    .map(stepAt);
}

function stepAt(event: TraceEvent): Step {
  return { event: event.i, tick: event.tick, text: inStandardRaftTerms(sentenceOf(event)) };
}

function culpritOf(events: readonly TraceEvent[], row: number): number {
  return chainOf(events, row).find(({ node }) => node >= 0 && !isClient(node))?.node ?? -1;
}

/** Adds the late messages that led to the failure or to the last election before it, and that election. */
function withDelays(steps: readonly Step[], events: readonly TraceEvent[], row: number): Step[] {
  const election = events.findLastIndex(
    ({ change }, at) => at <= row && change?.kind === 'role' && change.to === 'leader',
  );
  const added = [row, election].flatMap((end): Step[] => {
    const chain = chainOf(events, end);
    const at = chain.findIndex(
      ({ kind, tick }, step) =>
        kind === 'deliver' && tick - (chain.at(step + 1)?.tick ?? tick) >= LATE_TICKS,
    );
    if (at < 0) return [];
    const [arrival, sent, result] = [chain[at], chain[at + 1], chain[0]];
    const late = {
      event: sent.i,
      tick: sent.tick,
      text: `${sent.text}, and arrives only in tick ${arrival.tick}`,
    };
    return end === row ? [late] : [late, stepAt(result)];
  });
  return [...new Map([...added, ...steps].map((step) => [step.event, step])).values()].sort(
    (one, other) => one.event - other.event,
  );
}

/** What the other node of a violation did with its entry, or in its term. */
function otherSide({ about = {} }: Failure, events: readonly TraceEvent[], row: number): Step[] {
  const { nodes: [, other] = [], index, term } = about;
  const own = events.filter(({ node }, at) => node === other && at < row);
  const event =
    index === undefined
      ? own.findLast(
          ({ change }) => change?.kind === 'role' && change.to === 'leader' && change.term === term,
        )
      : (findEvent(own, { kind: 'commit', index }) ?? findEvent(own, { kind: 'append', index }));
  return event === undefined ? [] : [stepAt(event)];
}
