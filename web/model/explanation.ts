// The report of a failure, with each clause linked to the event that it speaks of.

import type { Failure } from '../../dsl/index.ts';
import {
  endpointName,
  isClient,
  requestName,
  type Step,
  type TraceEvent,
} from '../../sim/index.ts';
import { factsOf, headlineOf, printable, stepsOf } from '../../view/index.ts';

/** A part of a sentence, and the row of its event; -1 for none. */
export interface Clause {
  readonly text: string;
  readonly row: number;
}

export interface Explanation {
  readonly headline: readonly Clause[];
  readonly facts: readonly { readonly label: string; readonly clauses: readonly Clause[] }[];
  readonly steps: readonly (Clause & { readonly tick: number })[];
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

/** Words, and the events that they describe. */
const TOPICS: readonly (readonly [RegExp, (event: TraceEvent) => boolean])[] = [
  [
    /\b(leads?|led|leader|elected|won)\b/,
    ({ change }) => change?.kind === 'role' && change.to === 'leader',
  ],
  [
    /candidate|campaign|votes it needs/,
    ({ change }) => change?.kind === 'role' && change.to.endsWith('candidate'),
  ],
  [/follow|step(s|ped) down/, ({ change }) => change?.kind === 'role' && change.to === 'follower'],
  [/commit/, ({ kind }) => kind === 'commit'],
  [/\bappl/, ({ kind }) => kind === 'apply'],
  [/\bvote[sd] for|\bgrant/, ({ kind }) => kind === 'vote'],
  [/refus/, ({ kind }) => kind === 'refuse'],
  [/overwr|truncat|\bcuts\b|\bremove/, ({ kind }) => kind === 'truncate'],
  [/\bdown\b|crash/, ({ text }) => text.startsWith('crashes')],
  [/\b(re)?start/, ({ change }) => change?.kind === 'start'],
  [/paused/, ({ text }) => text === 'is paused'],
  [
    /\bcut\b|partition|reach/,
    ({ kind, text }) => kind === 'fault' && /\bcut\b|partition/.test(text),
  ],
  [/disk|damaged|wiped/, ({ kind, text }) => kind === 'fault' && /disk|damaged/.test(text)],
  [/snapshot/, ({ kind, text }) => kind === 'note' && text.includes('snapshot')],
  [/\b(members|voters?|learners?)\b/, ({ text }) => text.startsWith('uses the members')],
  [/\blost\b|\bdrop/, ({ kind }) => kind === 'lose'],
  [/\b(reads?|wr[io]tes?|got|answer(ed)?)\b/, ({ kind }) => kind === 'client'],
];

/** Where a clause ends, unless that is inside backticks. */
const BREAK =
  /((?:[;:] |, (?:which|but|and|so|while|although) | (?:although|because|but) | without (?=entry))(?=[^`]*(?:`[^`]*`[^`]*)*$))/;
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
  const { message, property, request, cause, file, span, difference = [] } = failure;
  const skipped = events.at(0)?.i ?? 0;
  const linked = (sentence: string): Clause[] =>
    printable(sentence.slice(0, SENTENCE_MAX))
      .split(BREAK)
      .map((text, at) => {
        const line = cause?.lines.find((each) => text.includes(`\`${each.text}\``))?.line;
        return { text, row: at % 2 === 0 ? rowOf(text, events, line) : -1 };
      });
  const answer =
    request === undefined
      ? -1
      : events.findLastIndex(
          ({ kind, text }) => kind === 'client' && text.startsWith(`${requestName(request)} `),
        );
  const row = answer >= 0 ? answer : events.findIndex(({ kind }) => kind === 'violation');
  const [symptom, ...reasons] = linked(headlineOf({ ...failure, file: '' }));
  const clausesOf = (label: string, text: string): Clause[] => {
    if (label.startsWith('line ')) return [{ text: `\`${printable(text)}\``, row: -1 }];
    if (label === 'violates') return [{ text, row: -1 }];
    const divergence =
      label === 'diverges' &&
      ((cause?.reference?.passes === true && cause.reference.divergence) || cause?.divergence);
    return divergence ? [{ text: printable(text), row: divergence.event - skipped }] : linked(text);
  };
  return {
    // The first clause says what went wrong, so without an event of its own it leads to the failure.
    headline: [
      symptom.row >= 0 ? symptom : { ...symptom, row: row >= 0 ? row : events.length - 1 },
      ...reasons,
    ],
    facts: factsOf(failure).flatMap(([label, text]) =>
      text.split('\n').map((line, at) => ({
        label: at === 0 ? label : '',
        clauses: clausesOf(label, line.replace(/^> /, '✕ ')),
      })),
    ),
    steps: withDelays(stepsOf(failure), events, row).map(({ event, tick, text }) => ({
      tick,
      text: printable(text),
      row: Math.max(-1, event - skipped),
    })),
    property,
    difference: difference.map(printable),
    line: file === path && !/^cluster of/i.test(failure.statement) ? span.line : 0,
    blamed: cause?.lines.filter((each) => each.file === path).map(({ line }) => line) ?? [],
    row,
    accused: {
      indexes: numbersIn(message, /(?:entry |index |\b(?=\d+@))(\d+)/g),
      nodes: numbersIn(message, /\bn(\d+)\b/g),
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
            text: `${endpointName(result.node)} ${result.text}`,
          },
        ];
  });
  return [...new Map([...added, ...steps].map((step) => [step.event, step])).values()].sort(
    (one, other) => one.event - other.event,
  );
}

function numbersIn(text: string, pattern: RegExp): number[] {
  return [...text.matchAll(pattern)].map(([, digits]) => Number(digits.replaceAll(',', '')));
}

/** The row of the last event that agrees best with a clause; -1 if the clause names nothing that happened. */
function rowOf(
  clause: string,
  events: readonly TraceEvent[],
  quotedLine: number | undefined,
): number {
  const line = quotedLine ?? numbersIn(clause, /\blines? (\d+)/g).at(0);
  const ofLine = events.findIndex((event) => event.line === line);
  if (ofLine >= 0) return ofLine;
  const names: readonly string[] = clause.match(/\b[nc]\d+\b/g) ?? [];
  const details = clause.match(/\d+@\d+|\bterm \d+|\b\w+\.\d+\b/g) ?? [];
  const ticks = numbersIn(clause, /\bticks? (\d[\d,]*)/g);
  if (names.length + details.length + ticks.length === 0) return -1;
  const patterns = details.map((detail) => new RegExp(`\\b${detail}\\b`));
  const topics = TOPICS.filter(([words]) => words.test(clause)).map(([, describes]) => describes);
  const [namedTerms, indexes] = [numbersIn(clause, /\bterm (\d+)/g), numbersIn(clause, /(\d+)@/g)];
  const terms = new Map<number, number>();
  let best = { row: -1, score: 3 };
  for (const [row, event] of events.entries()) {
    const { node, kind, tick, text, change } = event;
    if (change?.kind === 'term') terms.set(node, change.to);
    const subject = names.indexOf(endpointName(node));
    if (kind === 'violation' || (names.length > 0 && subject < 0 && node >= 0)) continue;
    const commitsIt =
      change?.kind === 'commit' &&
      indexes.some((index) => index > change.from && index <= change.to);
    const score =
      (clause.includes(text.replace(/ (is sent|arrives)$/, '')) ? 8 : 0) +
      (ticks.includes(tick) ? 5 : 0) +
      (topics.some((describes) => describes(event)) ? 4 : 0) +
      2 * (patterns.filter((pattern) => pattern.test(text)).length + Number(commitsIt)) +
      Number(namedTerms.includes(terms.get(node) ?? -1)) +
      Number(subject === 0) +
      Number(kind === 'append' || kind === 'client');
    if (score >= best.score) best = { row, score };
  }
  return best.row;
}
