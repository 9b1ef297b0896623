// A goroutine that waits right after it has got a message, or right before it sends one, only makes that message late. That is
// no locking bug, so a scenario loses each pause for which a late message shows the same bug.

import { isClient, type Packet, type TraceEvent } from '../../../sim/index.ts';
import { beginningOfCall } from './pauses.ts';

export interface Runner {
  /** The trace of a scenario. */
  traceOf(text: string): readonly TraceEvent[];
  shows(text: string): boolean;
}

/** A pause as the shrinker writes it. */
const PAUSE = /pause (?:next goroutine|goroutines) at "([^"]+)" on .*?( for .*)?$/;
/** Of the messages that a pause has kept back, so many are tried. */
const UNSENT_MAX = 3;

/** A message that a pause has delayed, and the tick in which it was sent or would have been. */
interface Late {
  readonly message: Packet;
  readonly tick: number;
}

/** Returns the same text if the bug needs all of its pauses. */
export function withLateMessages(text: string, runner: Runner): string {
  let lines = text.split('\n');
  // A replacement moves no later line.
  for (const [at, line] of [...lines.entries()]) {
    if (line.startsWith('#') || !PAUSE.test(line)) continue;
    lines = replacements(lines, at, runner).find((one) => runner.shows(one.join('\n'))) ?? lines;
  }
  return lines.join('\n');
}

/** The scenario with something else for the pause at an offset, the plainest first. */
function replacements(lines: readonly string[], at: number, runner: Runner): string[][] {
  const [pause, place, duration = ''] = PAUSE.exec(lines[at]) ?? [''];
  const without = lines.with(at, '');
  const events = runner.traceOf(lines.join('\n'));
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
    ...receivedBefore(first, events),
    ...unsentAt(first, events, runner.traceOf(without.join('\n'))),
  ];
  return lates.flatMap(({ message, tick }) => {
    const filter = filterOf(message);
    const delay = `delay next ${filter} by ${ticks}`;
    return [
      instead(delay),
      instead(`hold ${filter}${duration}`),
      instead(`hold ${filterOf(message, first.node)}${duration}`),
      // The message may have been on its way when the pause was ordered.
      planned(without, tick - 1, delay),
      // Its link may be cut meanwhile, which stops every message but one that `deliver` hands over.
      planned(instead(`hold ${filter}`), first.tick + ticks, `deliver next ${filter}`),
    ];
  });
}

/** The message that the server was handling when its goroutine began to wait. */
function receivedBefore(first: TraceEvent, events: readonly TraceEvent[]): Late[] {
  const { kind, message, cause, tick } = beginningOfCall(first, events) ?? first;
  if (kind !== 'deliver' || message === null) return [];
  return [{ message, tick: events.find(({ i }) => i === cause)?.tick ?? tick }];
}

/** What the server sends in that tick only if its goroutine does not wait. */
function unsentAt(
  { node, tick }: TraceEvent,
  paused: readonly TraceEvent[],
  unpaused: readonly TraceEvent[],
): Late[] {
  const [sent, usual] = [paused, unpaused].map((events) =>
    events.flatMap((one) =>
      one.kind === 'send' && one.node === node && one.tick === tick ? (one.message ?? []) : [],
    ),
  );
  const countIn = (messages: readonly Packet[], like: Packet): number =>
    messages.filter((one) => filterOf(one) === filterOf(like)).length;
  return usual
    .filter((message) => countIn(usual, message) > countIn(sent, message))
    .slice(0, UNSENT_MAX)
    .map((message) => ({ message, tick }));
}

/** With `server`, the other end can be any. */
function filterOf({ kind, from, to }: Packet, server?: number): string {
  const isNamed = (end: number): boolean => !isClient(end) && end === (server ?? end);
  return [kind !== 'other' && kind, isNamed(from) && `from ${from}`, isNamed(to) && `to ${to}`]
    .filter(Boolean)
    .join(' ');
}
