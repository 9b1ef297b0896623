// The report of a failure, with each clause linked to the event that it speaks of.

import type { Failure } from '../../../dsl/index.ts';
import {
  findEvent,
  isClient,
  isSameRequest,
  sentenceOf,
  type Step,
  type TraceEvent,
} from '../../../sim/index.ts';
import {
  factsOf,
  headlineOf,
  logsBeside,
  logText,
  printable,
  reasonsOf,
  stepsOf,
} from '../../../sim/view/index.ts';

/** A part of a sentence, and the row of its event; -1 for none. */
export interface Clause {
  readonly text: string;
  readonly row: number;
}

export interface Explanation {
  /** What went wrong, and which lines did it. */
  readonly symptom: Clause;
  readonly blame: readonly Clause[];
  readonly facts: readonly { readonly label: string; readonly clauses: readonly Clause[] }[];
  readonly steps: readonly (Clause & { readonly tick: number; readonly logs: readonly string[] })[];
  readonly property: Failure['property'];
  /** Golden lines, and what `show` printed instead. */
  readonly difference: readonly string[];
  /** The line that failed, or 0 if it is in another file, and the lines that are responsible. */
  readonly line: number;
  readonly blamed: readonly number[];
  /** The row of the violation or the wrong answer; -1 if the failure is at the end. */
  readonly row: number;
  /** The indexes of the entries that the failure names, its nodes, and the node at which it shows (-1 for none). */
  readonly accused: {
    readonly indexes: readonly number[];
    readonly nodes: readonly number[];
    readonly culprit: number;
  };
}

/** A message that takes this many ticks is worth a step of its own. */
const LATE_TICKS = 8;
const SENTENCE_MAX = 2_000;

/** Explains a failure of the test in file `path`. `events` are those that the page keeps. */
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
  const reasons = reasonsOf(failure).map((reason) =>
    reason
      .flatMap(({ text, event }) => [
        clause('; '),
        clause(text, event && findEvent(events, event)?.i),
      ])
      .slice(1),
  );
  const clausesOf = (label: string, text: string): Clause[][] => {
    if (label === 'why') return reasons.splice(0, 1);
    if (label === `line ${span.line}`) return [[clause(`\`${text}\``)]];
    if (label === 'observed') return text.split('\n').map((line) => [clause(line)]);
    if (label !== 'diverges') return [quoting(text)];
    const divergence =
      (cause?.reference?.passes === true && cause.reference.divergence) || cause?.divergence;
    return [[clause(text, divergence?.event)]];
  };
  const answer = events.findLastIndex(
    (event) =>
      event.kind === 'client' && request && event.request && isSameRequest(event.request, request),
  );
  const row = answer >= 0 ? answer : events.findIndex(({ kind }) => kind === 'violation');
  const blame = cause?.symptom === undefined ? '' : cause.sentence.slice(cause.symptom.length + 2);
  const steps = withDelays([...otherSide(failure, events, row), ...stepsOf(failure)], events, row);
  const logs = logsBeside(steps, events);
  return {
    symptom: clause(cause?.symptom ?? headlineOf({ ...failure, file: '' }), events.at(row)?.i),
    blame:
      blame === ''
        ? []
        : cause?.lines.length === 1
          ? [clause(blame, startOf(cause.lines[0].line))]
          : quoting(blame),
    facts: factsOf(failure).flatMap(([label, text]) =>
      clausesOf(label, text).map((clauses, at) => ({ label: at === 0 ? label : '', clauses })),
    ),
    steps: steps.map(({ event, tick, text }, at) => ({
      ...clause(text, event),
      tick,
      logs: logs[at].map((line) => clause(logText(line)).text),
    })),
    property,
    difference: difference.map(printable),
    line: file === path && !/^cluster of/i.test(failure.statement) ? span.line : 0,
    blamed: cause?.lines.filter((each) => each.file === path).map(({ line }) => line) ?? [],
    row,
    accused: {
      indexes: property === undefined || about?.index === undefined ? [] : [about.index],
      nodes: about?.nodes ?? [],
      culprit: culpritOf(events, row),
    },
  };
}

/** An event, its cause, the cause of that, and so on. */
function chainOf(events: readonly TraceEvent[], row: number): TraceEvent[] {
  const chain: TraceEvent[] = [];
  for (let at = row; at >= 0; at = Math.min(at - 1, events[at].cause - events[0].i))
    chain.push(events[at]);
  return chain;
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
    return end === row
      ? [late]
      : [
          late,
          {
            event: result.i,
            tick: result.tick,
            text: sentenceOf(result),
          },
        ];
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
  return event === undefined ? [] : [{ event: event.i, tick: event.tick, text: sentenceOf(event) }];
}
