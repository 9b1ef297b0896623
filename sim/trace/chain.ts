// Picks the few trace events that explain a failure. They are chosen from those that happened before it in
// Lamport's sense, with a preference for those that a passing run does not have.

import type { CoreEvent, RequestId } from '../../core/index.ts';
import { endpointNames, requestName, WORLD } from '../common/endpoint.ts';
import { grouped } from '../common/text/grouped.ts';
import { isSameRequest } from '../common/packet.ts';
import type { Subjects } from '../common/findings/violation.ts';
import { isHeartbeat } from './describe.ts';
import { concernsEntry, concernsTerm, faultVerb, participantsOf } from './find-event.ts';
import { contextStepsOfCall, inputText } from './inputs.ts';
import { actionPhraseOf, sentenceOf } from './sentence.ts';
import type { TraceEvent, TraceKind } from './trace.ts';

/** One line in the timeline of a failure report: an event, or a series of repeated events. */
export interface Step {
  /** The trace index of the step's first event. */
  readonly event: number;
  readonly tick: number;
  /** The event as a sentence, with the number of its repetitions. */
  readonly text: string;
}

/** The parts of a failure from which its timeline is built. */
export interface Ending {
  /** All events up to the failure, in order. */
  readonly events: readonly TraceEvent[];
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  readonly why: readonly string[];
  /** The nodes, entry and term that the failure is about. The timeline prefers events that involve them. */
  readonly about?: Subjects;
  /** The request whose answer was wrong. The steps then end with that answer. */
  readonly request?: RequestId;
}

/** What the search for a failure's cause has found out, used to rank the events for the timeline. */
export interface CauseHints {
  /** The events of a similar run that passes. */
  readonly passing?: readonly TraceEvent[] | undefined;
  /** The numbers of the scenario lines that cause the failure. */
  readonly lines?: readonly number[] | undefined;
  /** The trace index of the event at which the run diverges from the passing one. */
  readonly divergence?: number | undefined;
  /** The trace index before which events are left out of the timeline. */
  readonly from?: number | undefined;
}

const TIMELINE_STEPS_MAX = 5;

/**
 * The timeline of a failure, in at most five steps.
 *
 * Each event is scored by its kind, by how many of the failure's subjects it involves, and by whether the
 * passing run lacks it. Faults from the lines that cause the failure score highest. Repetitions are merged into
 * one step. For a violation, the call that broke the rule and its inputs are always shown; the best scores fill
 * the rest.
 */
export function stepsTo(ending: Ending, contrast: CauseHints = {}): readonly Step[] {
  const events = ending.events.filter(({ said }) => said === undefined);
  const { passing = [], lines = [], from = 0 } = contrast;
  const last = failingEventOf({ ...ending, events });
  const isViolation = last?.kind === 'violation';
  const past = new Set(last === undefined ? events : causalPastOf(last, events));
  const usual = new Set(passing.map((event) => sentenceOf(event)));
  const causePlaces = new Set(
    events
      .filter((event) => lines.includes(event.line))
      .flatMap((event) => pausePlaceOf(event) ?? []),
  );
  const scoreOf = (event: TraceEvent): number => {
    const { change } = event;
    if (change?.kind === 'goroutine' && causePlaces.has(change.place)) return 20;
    if (change?.kind === 'fault' && lines.includes(event.line) && pausePlaceOf(event) === undefined)
      return 20;
    const weight = explanatoryWeightOf(event);
    if (weight === 0) return 0;
    if (event.i === contrast.divergence && weight > 2 && last === undefined) return 15;
    const sentence = sentenceOf(event);
    const mentions = countSharedSubjects(event, ending);
    return weight + Math.min(mentions, 3) + (usual.has(sentence) ? 0 : 3);
  };
  const final = isViolation ? eventsOfCallBefore(last, events) : [];
  const until = final[0]?.i ?? (last?.i ?? Infinity) + 1;
  const inputs = contextStepsOfCall(final, events, ending.about?.requests);
  const series = new Map<string, { readonly events: TraceEvent[]; score: number }>();
  for (const event of events) {
    const score = event.i < from || event.i >= until ? 0 : scoreOf(event);
    if (score === 0 || inputs.some((step) => step.event === event.i)) continue;
    const keys = repetitionKeysOf(event);
    const known = keys.map((key) => series.get(key)).find(Boolean) ?? { events: [], score };
    // An event outside the failure's causal past cannot start a step, but it counts as a repetition.
    if (known.events.length === 0 && !past.has(event)) continue;
    known.events.push(event);
    known.score = Math.max(known.score, score);
    for (const key of keys) series.set(key, known);
  }
  const ranked = [...new Set(series.values())]
    .reverse()
    .sort((one, other) => other.score - one.score);
  // Lower the score of each further step of the same kind, so that one kind does not fill the whole timeline.
  const seen = new Map<TraceKind, number>();
  for (const each of ranked) {
    const { kind } = each.events[0];
    const before = seen.get(kind) ?? 0;
    each.score -= before * (kind === 'lose' || kind === 'refuse' || each.score >= 20 ? 4 : 2);
    seen.set(kind, before + 1);
  }
  const end = final.length === 0 ? [] : [stepForCall(final, events)];
  const chosen = ranked
    .sort((one, other) => other.score - one.score)
    .slice(0, TIMELINE_STEPS_MAX - end.length - inputs.length)
    .map((each) => stepForRepeatedEvents(each.events));
  return [...[...chosen, ...inputs].sort((one, other) => one.event - other.event), ...end];
}

/** The event in which things went wrong; undefined if the failure is that something did not happen. */
function failingEventOf({ events, request }: Ending): TraceEvent | undefined {
  if (request === undefined) {
    const at = events.findIndex(({ kind }) => kind === 'violation');
    if (at < 1) return undefined;
    // A failed assertion names no node, so blame the node that acted last.
    return events[at].node === WORLD ? { ...events[at], node: events[at - 1].node } : events[at];
  }
  return events.findLast(
    (event) =>
      event.change?.kind === 'ended' &&
      event.request !== null &&
      requestName(event.request) === requestName(request),
  );
}

/**
 * The causal past of `last`. Also includes earlier faults, losses, elections and answers to clients that its
 * node never heard of, because not hearing of them is often the problem.
 * Source: L. Lamport, Time, Clocks, and the Ordering of Events, 1978.
 */
function causalPastOf(last: TraceEvent, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const nodes = new Set([last.node]);
  const causes = new Set<number>();
  const past: TraceEvent[] = [];
  for (const event of events.toReversed()) {
    if (event.i > last.i) continue;
    if (causes.has(event.i)) nodes.add(event.node);
    if (nodes.has(event.node)) causes.add(event.cause);
    if (nodes.has(event.node) || explanatoryWeightOf(event) >= 3) past.push(event);
  }
  return past.reverse();
}

/** The place, if an event begins or ends a pause of goroutines. The timeline shows those that wait. */
function pausePlaceOf(event: TraceEvent): string | undefined {
  const { change } = event;
  if (change?.kind !== 'fault' || faultVerb(event) !== 'goroutines') return undefined;
  return change.code.split(' ').at(-1);
}

/** Faults that the timeline omits, because the event of their effect follows and says more. */
const FAULTS_SHOWN_BY_EFFECT = [
  'attach',
  'campaign',
  'compact',
  'forget-leader',
  'goroutines',
  'restart',
  'snapshot',
  'step-down',
];

const NODE_EVENT_WEIGHTS: Partial<Record<CoreEvent['kind'], number>> = {
  'stepped-down': 6,
  'transfer-aborted': 7,
  'configuration-rolled-back': 7,
  'configuration-adopted': 5,
  'vote-refused': 5,
  'append-refused': 3,
  'learner-caught-up': 2,
};

/** How useful an event usually is for explaining a failure. 0 keeps it out of the timeline. */
function explanatoryWeightOf(event: TraceEvent): number {
  const { kind, node, change, message, line } = event;
  if (message !== null) {
    if (kind === 'lose' || kind === 'hold') return isHeartbeat(message) ? 2 : 3;
    if (kind === 'duplicate') return 2;
    if (kind !== 'send' || message.kind !== 'client-response') return 0;
    return message.answer.ok || message.answer.reason !== 'not-leader' ? 4 : 0;
  }
  switch (change?.kind) {
    case 'role':
      if (change.to === 'leader') return 6;
      return change.from === 'leader' ? 4 : 0;
    case 'truncate':
      return 7;
    case 'fault':
      return line === 0 || FAULTS_SHOWN_BY_EFFECT.includes(faultVerb(event)) ? 0 : 5;
    case 'start':
      // The first start of a black-box node is traced only to record what its adapter does not report.
      return kind === 'note' && change.unreported !== undefined ? 0 : 5;
    case 'stop':
    case 'goroutine':
    case 'install':
      return 5;
    case 'core':
      return NODE_EVENT_WEIGHTS[change.event.kind] ?? 4;
    case 'ended':
      return change.status === 'unknown' ? 5 : 0;
    case 'append':
      return change.proposed && change.entry !== 'no-op' ? 4 : 1;
    case 'vote':
      return change.candidate === node ? 1 : 3;
    case 'commit':
      return 3;
    case 'apply':
    case 'write':
      return 1;
    default:
      return 0;
  }
}

/** Counts how many of a failure's subjects (nodes, entry, term and request) an event involves. */
function countSharedSubjects(event: TraceEvent, { about = {}, request }: Ending): number {
  const { nodes = [], index, term } = about;
  const requests = [...(about.requests ?? []), ...(request === undefined ? [] : [request])];
  const isExchange = event.kind === 'client' || event.message?.kind === 'client-response';
  return [
    ...participantsOf(event).map((party) => nodes.includes(party)),
    index !== undefined && concernsEntry(event, index),
    term !== undefined && concernsTerm(event, term),
    isExchange &&
      requests.some((each) => event.request !== null && isSameRequest(each, event.request)),
  ].filter(Boolean).length;
}

/**
 * The keys by which events are merged into one step: the same event at several nodes, or repetitions at one
 * node.
 */
function repetitionKeysOf(event: TraceEvent): readonly string[] {
  const { kind, node, text, message, change, line, fate } = event;
  if (isInjectedByStatement(event)) return [`${line} ${text}`, `${line} ${node} ${event.tick}`];
  if (message !== null && kind !== 'send')
    return [`${message.from} ${message.kind} ${kind} ${fate ?? ''}`];
  const answer = message?.kind === 'client-response' ? message.answer : undefined;
  const attempt = change?.kind === 'core' ? change.event : answer;
  if (attempt === undefined || !('reason' in attempt)) return [text];
  // Rejections of the same peer for the same reason count as repetitions, whatever their term or index.
  const what = 'kind' in attempt ? [attempt.kind, 'pre' in attempt && attempt.pre] : [];
  return [text, [...participantsOf(event), ...what, attempt.reason].join()];
}

function stepForRepeatedEvents(events: readonly TraceEvent[]): Step {
  const [first] = events;
  const { tick } = events.at(-1) ?? first;
  const placeOf = ({ message, node }: TraceEvent): number => message?.to ?? node;
  const others = [...new Set(events.map(placeOf))].slice(1);
  const times = `${grouped(events.length)} times${tick === first.tick ? '' : ` until tick ${tick}`}`;
  const remarks = [
    others.length === 0
      ? []
      : `also ${first.message === null ? '' : 'to '}${endpointNames(others)}`,
    events.length > others.length + 1 && (tick > first.tick || first.kind !== 'fault') ? times : [],
    isInjectedByStatement(first) && first.line > 0 ? `line ${first.line}` : [],
  ].flat();
  // A series is not called heartbeats if one of its messages has entries.
  const sentence = sentenceOf(
    first,
    events.every(({ message }) => message && isHeartbeat(message)),
  );
  const text = remarks.length === 0 ? sentence : `${sentence} (${remarks.join('; ')})`;
  return { event: first.i, tick: first.tick, text };
}

/** What a node received and did in the call that ended with an event. */
function eventsOfCallBefore(
  last: TraceEvent,
  events: readonly TraceEvent[],
): readonly TraceEvent[] {
  const reaction: TraceEvent[] = [];
  for (let at = events.findIndex(({ i }) => i === last.i) - 1; at >= 0; at -= 1) {
    const event = events[at];
    const isOwn = event.node === last.node && event.tick === last.tick;
    if (!isOwn || event.change?.kind === 'fault') break;
    reaction.unshift(event);
    if (event.kind === 'deliver' || event.kind === 'timer') break;
    // The completion of a slow disk write also begins a call.
    if (event.kind === 'sync' && event.i === last.cause) break;
  }
  return reaction;
}

/**
 * Describes a call by its input and its last two notable effects: `n1 receives …, then votes for n2 in term 3`.
 */
function stepForCall(
  [first, ...rest]: readonly TraceEvent[],
  events: readonly TraceEvent[] = [],
): Step {
  const effects = rest
    .filter((event) => explanatoryWeightOf(event) > 0 || event === rest.at(-1))
    .slice(-2);
  const then = effects.length === 0 ? '' : `, then ${effects.map(actionPhraseOf).join(' and ')}`;
  return { event: first.i, tick: first.tick, text: `${inputText(first, events)}${then}` };
}

/** Where a failing run first differs from a passing one. */
export interface Divergence {
  /** The trace index of the first event in the failing run that differs. */
  readonly event: number;
  readonly tick: number;
  /** Describes the delivery to which the two runs react differently; null if there is none. */
  readonly after: string | null;
  /**
   * What happens at that point only in the failing run and, below, only in the passing run. One of them may be
   * null.
   */
  readonly failing: string | null;
  readonly passing: string | null;
}

/**
 * The first difference in the cluster's behaviour between two runs, ignoring the injected faults. Null if there
 * is none.
 */
export function divergenceOf(
  failingRun: readonly TraceEvent[],
  passingRun: readonly TraceEvent[],
): Divergence | null {
  const ours = failingRun.filter(isClusterBehaviour);
  const theirs = passingRun.filter(isClusterBehaviour);
  let at = 0;
  while (at < ours.length && keyOf(ours[at]) === keyOf(theirs.at(at))) at += 1;
  const next = [ours.at(at) ?? [], theirs.at(at) ?? []].flat();
  const tick = Math.min(...next.map((event) => event.tick));
  const due = next.filter((event) => event.tick === tick);
  // Prefer the event that continues the last shared call. The other run's next event may be unrelated.
  const first = due.find((event) => isSameCall(ours[at - 1], event)) ?? due.at(0);
  // A run that merely stops earlier, at its violation, has not diverged.
  const isHalted = at === ours.length && failingRun.at(-1)?.kind === 'violation';
  if (first === undefined || isHalted) return null;
  const isReaction = isSameCall(ours[at - 1], first);
  if (at === theirs.length && !isReaction) return null;
  const callOf = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
    let end = events.at(at) === first ? at + 1 : at;
    while (end < events.length && isSameCall(first, events[end])) end += 1;
    return events.slice(at, end);
  };
  const failing = callOf(ours);
  const passing = callOf(theirs);
  const differences = [callDifferenceText(failing, passing), callDifferenceText(passing, failing)];
  const isReordered = differences.every((text) => text === null);
  let start = at - 1;
  while (start > 0 && isSameCall(ours[start - 1], ours[start])) start -= 1;
  return {
    event: (ours.at(at) ?? failingRun.at(-1))?.i ?? 0,
    tick,
    after: isReaction && ours[start].kind === 'deliver' ? sentenceOf(ours[start]) : null,
    failing: isReordered ? callDifferenceText(failing, []) : differences[0],
    passing: isReordered ? callDifferenceText(passing, []) : differences[1],
  };
}

function isClusterBehaviour(event: TraceEvent): boolean {
  const { node, kind, said } = event;
  return (
    node !== WORLD && kind !== 'violation' && said === undefined && !isInjectedByStatement(event)
  );
}

/** Whether an event is a fault that a statement injected directly, and not the effect of another event. */
function isInjectedByStatement({ change, cause }: TraceEvent): boolean {
  return change?.kind === 'fault' && cause < 0;
}

function keyOf(event: TraceEvent | undefined): string {
  return event === undefined ? '' : `${event.tick} ${event.node} ${event.text}`;
}

/** Whether an event belongs to the same call into a node as an earlier event. */
function isSameCall(
  earlier: TraceEvent | undefined,
  { node, tick, kind, message, change }: TraceEvent,
): boolean {
  return (
    earlier?.node === node &&
    earlier.tick === tick &&
    kind !== 'timer' &&
    change?.kind !== 'start' &&
    message?.to !== node
  );
}

/** Describes what happens in `call` but not in `other`: the first such event, and the first important one. */
function callDifferenceText(
  call: readonly TraceEvent[],
  other: readonly TraceEvent[],
): string | null {
  const shared = new Set(other.map(keyOf));
  const own = call.filter((event) => !shared.has(keyOf(event)));
  const main = own.find((event) => explanatoryWeightOf(event) >= 3 && event.kind !== 'lose');
  return own.length === 0 ? null : stepForCall([...new Set([own[0], main ?? own[0]])]).text;
}
