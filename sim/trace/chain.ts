// The few events that explain a failure. They are chosen from those that happened before it in
// Lamport's sense, with a preference for those that a passing run does not have.

import type { RequestId } from '../../core/index.ts';
import { endpointName, endpointNames, requestName, WORLD } from '../common/endpoint.ts';
import { grouped } from '../common/grouped.ts';
import { isHeartbeat, packetBody } from './describe.ts';
import type { TraceEvent, TraceKind } from './trace.ts';

/** One step on the way to a failure. */
export interface Step {
  /** The `i` of its first event. */
  readonly event: number;
  readonly tick: number;
  /** A sentence that also counts its repetitions. */
  readonly text: string;
}

/** A failure, as far as its steps depend on it. */
export interface Ending {
  /** All events up to the failure, in order. */
  readonly events: readonly TraceEvent[];
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** The request whose answer was wrong. The steps then end with that answer. */
  readonly request?: RequestId;
}

/** What a search for the cause has learned. */
export interface Contrast {
  /** The events of a similar run that passes. */
  readonly passing?: readonly TraceEvent[] | undefined;
  /** The lines that are responsible. */
  readonly lines?: readonly number[] | undefined;
  /** The `i` of the event in which the run diverges from the passing one. */
  readonly divergence?: number | undefined;
  /** The `i` of the first event that can be a step. */
  readonly from?: number | undefined;
}

const STEPS_MAX = 5;

/** The way to a failure in at most five steps, in order. */
export function stepsTo(ending: Ending, contrast: Contrast = {}): readonly Step[] {
  const { events } = ending;
  const { passing = [], lines = [], from = 0 } = contrast;
  const last = lastEventOf(ending);
  const isViolation = last?.kind === 'violation';
  const past = last === undefined ? events : pastOf(last, events);
  const usual = new Set(passing.map(sentenceOf));
  const named = namesIn(`${ending.message} ${ending.expected} ${ending.observed}`);
  const scoreOf = (event: TraceEvent): number => {
    if (event.change?.kind === 'fault' && lines.includes(event.line)) return 20;
    const weight = weightOf(event);
    if (weight === 0) return 0;
    if (event.i === contrast.divergence && weight > 2) return 15;
    const sentence = sentenceOf(event);
    const mentions = [...namesIn(sentence)].filter((name) => named.has(name)).length;
    return weight + Math.min(mentions, 3) + (usual.has(sentence) ? 0 : 3);
  };
  const final = isViolation ? reactionBefore(last, events) : [];
  const until = final[0]?.i ?? Infinity;
  const series = new Map<string, { readonly events: TraceEvent[]; score: number }>();
  for (const event of past) {
    const score = event.i < from || event.i >= until ? 0 : scoreOf(event);
    if (score === 0) continue;
    const key = seriesKey(event, named);
    const known = series.get(key) ?? { events: [], score };
    known.events.push(event);
    known.score = Math.max(known.score, score);
    series.set(key, known);
  }
  const ranked = [...series.values()].reverse().sort((one, other) => other.score - one.score);
  // Five steps of one kind would leave the rest of the story out.
  const seen = new Map<TraceKind, number>();
  for (const each of ranked) {
    const { kind } = each.events[0];
    const before = seen.get(kind) ?? 0;
    each.score -= before * (kind === 'fault' ? 5 : kind === 'role' || kind === 'note' ? 2 : 4);
    seen.set(kind, before + 1);
  }
  const end = final.length === 0 ? [] : [reactionStep(final)];
  const chosen = ranked
    .sort((one, other) => other.score - one.score)
    .slice(0, STEPS_MAX - end.length)
    .map((each) => seriesStep(each.events));
  return [...chosen.sort((one, other) => one.event - other.event), ...end];
}

/** The event in which things went wrong; undefined if the failure is that something did not happen. */
function lastEventOf({ events, request }: Ending): TraceEvent | undefined {
  if (request === undefined) {
    const at = events.findIndex(({ kind }) => kind === 'violation');
    if (at < 1) return undefined;
    // An assertion does not know its node, which is the one that acted last.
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
 * The events that happened before one. Faults, losses, elections and what clients were promised count even if its node
 * has not heard of them, because that is often the problem. Source: L. Lamport, Time, Clocks, and the Ordering of Events, 1978.
 */
function pastOf(last: TraceEvent, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const nodes = new Set([last.node]);
  const causes = new Set<number>();
  const past: TraceEvent[] = [];
  for (const event of events.toReversed()) {
    if (event.i > last.i) continue;
    if (causes.has(event.i)) nodes.add(event.node);
    if (nodes.has(event.node)) causes.add(event.cause);
    if (nodes.has(event.node) || weightOf(event) >= 4) past.push(event);
  }
  return past.reverse();
}

/** How much an event tends to explain, from 0 for one that only carries or repeats another. */
function weightOf({ kind, change, message, text, line }: TraceEvent): number {
  if (message !== null) {
    if (kind === 'lose' || kind === 'hold') return isHeartbeat(message) ? 3 : 4;
    if (kind === 'duplicate') return 2;
    if (kind !== 'send' || message.kind !== 'client-response') return 0;
    return message.answer.ok || message.answer.reason !== 'not-leader' ? 4 : 0;
  }
  switch (change?.kind) {
    case 'role':
      return change.to === 'leader' ? 6 : change.from === 'leader' ? 4 : 0;
    case 'truncate':
    case 'stop':
      return 7;
    case 'fault':
      // An order or a restart is followed by its effect.
      return line === 0 || /^is (instructed|restarted)/.test(text) ? 0 : 5;
    case 'start':
    case 'install':
      return 5;
    case 'core':
      return change.event.kind === 'stepped-down' ? 6 : kind === 'refuse' ? 5 : 4;
    case 'ended':
      return change.status === 'unknown' ? 5 : 0;
    case 'append':
      return !change.proposed ? 1 : text.endsWith('no-op') ? 1 : 4;
    case 'vote':
      return text.includes('itself') ? 1 : 3;
    case 'commit':
      return 3;
    case 'apply':
    case 'write':
      return 1;
    default:
      return 0;
  }
}

/** The nodes, requests, entries and terms that a text mentions. */
function namesIn(text: string): ReadonlySet<string> {
  return new Set(text.match(/\b(?:n\d+|c\d+(?:\.\d+)?|\d+@\d+|term \d+)\b/g));
}

/** The same for events that make one step: repetitions, and the same event at several nodes. */
function seriesKey(event: TraceEvent, named: ReadonlySet<string>): string {
  const { kind, text, message, line, change } = event;
  if (change?.kind === 'fault') return `line ${line} ${change.code}`;
  if (message !== null && kind !== 'send')
    return `${message.from} ${message.kind} ${fateOf(event)}`;
  const isDecision = kind === 'role' || kind === 'vote' || kind === 'append' || kind === 'commit';
  const isNamed = [...namesIn(text)].some((name) => name.includes('@') && named.has(name));
  const isAnswer = message?.kind === 'client-response' && message.answer.ok;
  return isDecision || isNamed || isAnswer ? text : text.replace(/\b\d+/g, '');
}

function seriesStep(events: readonly TraceEvent[]): Step {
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
    first.change?.kind === 'fault' && first.line > 0 ? `line ${first.line}` : [],
  ].flat();
  const sentence = sentenceOf(first);
  const text = remarks.length === 0 ? sentence : `${sentence} (${remarks.join('; ')})`;
  return { event: first.i, tick: first.tick, text };
}

/** What a node received and did in the call that ended with an event. */
function reactionBefore(last: TraceEvent, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const reaction: TraceEvent[] = [];
  for (let at = events.findIndex(({ i }) => i === last.i) - 1; at >= 0; at -= 1) {
    const event = events[at];
    const isOwn = event.node === last.node && event.tick === last.tick;
    if (!isOwn || event.change?.kind === 'fault') break;
    reaction.unshift(event);
    if (event.kind === 'deliver' || event.kind === 'timer') break;
  }
  return reaction;
}

/** `n1 receives …, then votes for n2 in term 3`: the trigger and the last two things that matter. */
function reactionStep([first, ...rest]: readonly TraceEvent[]): Step {
  const deeds = rest.filter((event) => weightOf(event) > 0 || event === rest.at(-1)).slice(-2);
  const then = deeds.length === 0 ? '' : `, then ${deeds.map(deedOf).join(' and ')}`;
  return { event: first.i, tick: first.tick, text: `${sentenceOf(first)}${then}` };
}

/** An event as a sentence with a subject. */
function sentenceOf(event: TraceEvent): string {
  const { node, kind, text, message } = event;
  if (message !== null && kind !== 'send' && kind !== 'deliver') {
    const what = isHeartbeat(message) ? 'heartbeat' : message.kind;
    return `${endpointName(message.from)}’s ${what} to ${endpointName(message.to)} ${fateOf(event)}`;
  }
  if (node === WORLD || kind === 'client' || /^(the|messages)\b/.test(text)) return text;
  const name = endpointName(node);
  if (kind === 'timer') return `${name} times out`;
  if (text.startsWith('its ')) return `${name}’s ${text.slice('its '.length)}`;
  return `${name}${text.startsWith('term ') ? ':' : ''} ${deedOf(event)}`;
}

/** What the node of an event does. */
function deedOf(event: TraceEvent): string {
  const { kind, message, text } = event;
  if (message === null) return text;
  const body = packetBody(message);
  if (kind === 'deliver')
    return `receives ${endpointName(message.from)}’s ${message.kind} (${body})`;
  if (kind !== 'send') return sentenceOf(event);
  if (message.kind === 'client-response') return `answers ${body.replace(' ', ': ')}`;
  return `sends ${endpointName(message.to)} its ${message.kind} (${body})`;
}

/** `is lost: the link is cut`. */
function fateOf({ message, text }: TraceEvent): string {
  const body = message === null ? '' : packetBody(message);
  return text.slice(text.indexOf(body) + body.length + 1);
}

/** Where a failing run first differs from a passing one. */
export interface Divergence {
  /** The `i` of the first event of the failing run that is not the same. */
  readonly event: number;
  readonly tick: number;
  /** The event of both runs to which they react differently; null if there is none. */
  readonly after: string | null;
  /** The first thing that happens only in the failing run, and only in the passing run, in that tick. One may be null. */
  readonly failing: string | null;
  readonly passing: string | null;
}

/** The first difference in what the cluster does, apart from the faults themselves; null if there is none. */
export function divergenceOf(
  failingRun: readonly TraceEvent[],
  passingRun: readonly TraceEvent[],
): Divergence | null {
  const isEffect = ({ kind, change, node }: TraceEvent): boolean =>
    node !== WORLD && kind !== 'violation' && change?.kind !== 'fault';
  const keyOf = (event?: TraceEvent): string => `${event?.tick} ${event?.node} ${event?.text}`;
  const [ours, theirs] = [failingRun.filter(isEffect), passingRun.filter(isEffect)];
  let at = 0;
  while (at < ours.length && keyOf(ours[at]) === keyOf(theirs.at(at))) at += 1;
  const tick = Math.min(ours.at(at)?.tick ?? Infinity, theirs.at(at)?.tick ?? Infinity);
  // A run that only ends earlier has not done anything else.
  const isCutShort =
    at === ours.length ? failingRun.at(-1)?.kind === 'violation' : at === theirs.length;
  if (tick === Infinity || isCutShort) return null;
  /** The rest of the call in which a run differs. */
  const callOf = (events: readonly TraceEvent[]): readonly TraceEvent[] => {
    const rest = events.slice(at).filter((event) => event.tick === tick);
    const end = rest.findIndex((event, place) => place > 0 && event.kind === 'deliver');
    return end < 0 ? rest : rest.slice(0, end);
  };
  const onlyIn = (events: typeof ours, others: typeof ours): readonly TraceEvent[] => {
    const shared = new Set(others.slice(at).map(keyOf));
    const call = callOf(events);
    return shared.has(keyOf(call.at(0))) && call[0].kind === 'deliver'
      ? []
      : call.filter((event) => event.node === call[0].node && !shared.has(keyOf(event)));
  };
  let [failing, passing] = [onlyIn(ours, theirs), onlyIn(theirs, ours)];
  // The same events in another order.
  if (failing.length + passing.length === 0) [failing, passing] = [callOf(ours), callOf(theirs)];
  const triggerOf = ([first]: readonly TraceEvent[], run: readonly TraceEvent[]): TraceEvent[] =>
    run.filter(({ i, kind }) => i === first?.cause && kind === 'deliver');
  const trigger = [...triggerOf(failing, failingRun), ...triggerOf(passing, passingRun)].at(0);
  const told = (events: readonly TraceEvent[]): string | null => {
    const [first, ...rest] = events;
    // The next delivery is not a reaction to the trigger.
    if (events.length === 0 || (trigger !== undefined && first.kind === 'deliver')) return null;
    const isMain = (event: TraceEvent): boolean => weightOf(event) > 3 && event.kind !== 'lose';
    return reactionStep([first, ...(isMain(first) ? [] : rest.filter(isMain).slice(0, 1))]).text;
  };
  // That a lost message otherwise arrives goes without saying.
  const isUndelivered =
    ['lose', 'hold'].includes(failing.at(0)?.kind ?? '') && passing.at(0)?.kind === 'deliver';
  return {
    event: (ours.at(at) ?? failingRun.at(-1))?.i ?? 0,
    tick,
    after: trigger === undefined ? null : sentenceOf(trigger),
    failing: told(failing),
    passing: isUndelivered ? null : told(passing),
  };
}
