// Replaces goroutine pauses with delayed messages where possible. A pause right after a receive, or
// right before a send, only delays that message and shows no locking bug. So a pause is replaced
// whenever a delayed message shows the same bug.

import { isClient, type Packet, type TraceEvent } from '../../../sim/index.ts';
import { beginningOfAdapterCall } from './pauses.ts';

export interface ScenarioTrials {
  /** Runs a scenario, and returns its trace events. */
  traceOf(text: string): readonly TraceEvent[];
  shows(text: string): boolean;
}

/**
 * Matches a statement that pauses goroutines, as the shrinker writes it. The groups capture the
 * code location and the duration.
 */
const GOROUTINE_PAUSE_PATTERN =
  /pause (?:next goroutine|goroutines) at "([^"]+)" on .*?( for .*)?$/;
/**
 * Of the messages that one goroutine pause held back, at most this many are tried as the message to
 * delay instead of pausing.
 */
const MAX_DELAY_CANDIDATES_PER_PAUSE = 3;

/** A message that a pause has delayed, and the tick in which it was sent or would have been. */
interface DelayedMessage {
  readonly message: Packet;
  readonly tick: number;
}

/**
 * Replaces each goroutine pause in a scenario with a message delay, if the bug still shows then.
 * Returns the same text if no pause can be replaced.
 */
export function replacePausesWithMessageDelays(text: string, trials: ScenarioTrials): string {
  let lines = text.split('\n');
  // A replacement keeps the array's length, so the offsets of later lines stay valid.
  for (const [at, line] of [...lines.entries()]) {
    if (line.startsWith('#') || !GOROUTINE_PAUSE_PATTERN.test(line)) continue;
    lines =
      scenariosReplacingPause(lines, at, trials).find((one) => trials.shows(one.join('\n'))) ??
      lines;
  }
  return lines.join('\n');
}

/**
 * Returns copies of the scenario, simplest first, in which the goroutine pause in `lines[at]` is
 * replaced by a delayed message.
 */
function scenariosReplacingPause(
  lines: readonly string[],
  at: number,
  trials: ScenarioTrials,
): string[][] {
  const [pause, place, duration = ''] = GOROUTINE_PAUSE_PATTERN.exec(lines[at]) ?? [''];
  const without = lines.with(at, '');
  const events = trials.traceOf(lines.join('\n'));
  const own = events.filter(({ change }) => change?.kind === 'goroutine' && change.place === place);
  const first = own.at(0);
  if (first === undefined) return [without];
  const end = own.find(
    ({ node, change }) => node === first.node && change?.kind === 'goroutine' && !change.waits,
  );
  const ticks = Math.max(1, (end ?? events[events.length - 1]).tick - first.tick);
  const instead = (line: string): string[] => lines.with(at, lines[at].replace(pause, line));
  const cluster = lines.findIndex((line) => line.startsWith('cluster of'));
  const planned = (all: readonly string[], tick: number, line: string): string[] =>
    all.with(cluster, `${all[cluster]}\nat tick ${Math.max(0, tick)}: ${line}`);
  const lates = [
    ...messageHandledAtPause(first, events),
    ...messagesHeldByPause(first, events, trials.traceOf(without.join('\n'))),
  ];
  return lates.flatMap(({ message, tick }) => {
    const filter = messageFilterOf(message);
    const delay = `delay next ${filter} by ${ticks}`;
    return [
      instead(delay),
      instead(`hold ${filter}${duration}`),
      instead(`hold ${messageFilterOf(message, first.node)}${duration}`),
      // Also start the delay one tick earlier, because the message may already have been in flight
      // when the pause statement ran.
      planned(without, tick - 1, delay),
      // The link may be cut in the meantime. Only `deliver` gets a message across a cut link.
      planned(instead(`hold ${filter}`), first.tick + ticks, `deliver next ${filter}`),
    ];
  });
}

/** The message that the server was handling when its goroutine began to wait. */
function messageHandledAtPause(first: TraceEvent, events: readonly TraceEvent[]): DelayedMessage[] {
  const { kind, message, cause, tick } = beginningOfAdapterCall(first, events) ?? first;
  if (kind !== 'deliver' || message === null) return [];
  return [{ message, tick: events.find(({ i }) => i === cause)?.tick ?? tick }];
}

/**
 * Returns the messages that a goroutine pause held back: those that the server sends in the pause's
 * first tick in the `unpaused` run, but not in the `paused` run.
 */
function messagesHeldByPause(
  { node, tick }: TraceEvent,
  paused: readonly TraceEvent[],
  unpaused: readonly TraceEvent[],
): DelayedMessage[] {
  const [sent, usual] = [paused, unpaused].map((events) =>
    events.flatMap((one) =>
      one.kind === 'send' && one.node === node && one.tick === tick ? (one.message ?? []) : [],
    ),
  );
  const countIn = (messages: readonly Packet[], like: Packet): number =>
    messages.filter((one) => messageFilterOf(one) === messageFilterOf(like)).length;
  return usual
    .filter((message) => countIn(usual, message) > countIn(sent, message))
    .slice(0, MAX_DELAY_CANDIDATES_PER_PAUSE)
    .map((message) => ({ message, tick }));
}

/**
 * Returns the scenario syntax that selects a message, such as `vote-request from 0 to 1`. With
 * `server`, the filter names only that node, and not the other end of the link.
 */
function messageFilterOf({ kind, from, to }: Packet, server?: number): string {
  const isNamed = (end: number): boolean => !isClient(end) && end === (server ?? end);
  return [kind !== 'other' && kind, isNamed(from) && `from ${from}`, isNamed(to) && `to ${to}`]
    .filter(Boolean)
    .join(' ');
}
