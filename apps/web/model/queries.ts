// What a timeline says about a moment.

import { endpointName } from '../../../sim/index.ts';
import type { Explanation } from './explanation.ts';
import {
  type Beat,
  type ClientRequest,
  type Cuts,
  type Flight,
  JOINTS,
  type LogEntry,
  type Moment,
  type NodeState,
  type SlowLinks,
  type Timeline,
} from './timeline.ts';

export function clamp(low: number, value: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

/** The position of the last item for which `holds` is true, if it is true of a prefix; -1 for none. */
export function lastWhere<Item>(list: ArrayLike<Item>, holds: (item: Item) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle])) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

type Axis = Pick<Timeline, 'beats'>;

/** The position of the last beat at or before a place. */
export function beatNumber({ beats }: Axis, x: number): number {
  return Math.max(
    0,
    lastWhere(beats, (beat) => beat.x <= x),
  );
}

export function beatAt(axis: Axis, x: number): Beat {
  return axis.beats[beatNumber(axis, x)];
}

export function momentAt(timeline: Timeline, x: number): Moment {
  return { x: clamp(0, x, timeline.end.x), row: beatAt(timeline, x).row };
}

/** The moment just after an event. With a later `tick`, the start of that tick, unless other events come first. */
export function momentOf({ beats }: Axis, wanted: number, tick = 0): Moment {
  const row = clamp(-1, wanted, beats[beats.length - 1].row);
  const own = lastWhere(beats, (beat) => beat.row < row) + 1;
  const later = tick === 0 ? own : lastWhere(beats, (beat) => beat.row <= row && beat.tick <= tick);
  return { x: beats[Math.max(own, later)].x, row };
}

export function endOfTick({ beats }: Axis, tick: number): Moment {
  const { x, row } =
    beats[
      Math.max(
        0,
        lastWhere(beats, (beat) => beat.tick <= tick),
      )
    ];
  return { x, row };
}

/** All nodes after the event in a row. */
export function nodesAt({ lanes }: Timeline, row: number): NodeState[] {
  return lanes.map(
    ({ states }) =>
      states[
        Math.max(
          0,
          lastWhere(states, (state) => state.row <= row),
        )
      ],
  );
}

export function cutsAt({ cuts }: Timeline, row: number): Cuts {
  return cuts[lastWhere(cuts, (each) => each.row <= row)];
}

export function slowLinksAt({ slowLinks }: Timeline, row: number): SlowLinks {
  return slowLinks[lastWhere(slowLinks, (each) => each.row <= row)];
}

/** The requests for whose outcome a client waits after the event in a row. */
export function requestsAt({ requests }: Timeline, row: number): ClientRequest[] {
  return requests.filter((request) => request.row <= row && row < request.endRow);
}

export function lastIndexOf({ entries }: Timeline, { head, base }: NodeState): number {
  return Math.max(base, head < 0 ? 0 : entries[head].index);
}

/** A node's entries with indexes from `first` to `last`, in order. */
export function logOf(
  { entries }: Timeline,
  node: NodeState,
  first: number,
  last: number,
): LogEntry[] {
  const found: LogEntry[] = [];
  const lowest = Math.max(first, node.base + 1);
  for (let at = node.head; at >= 0 && entries[at].index >= lowest; at = entries[at].previous) {
    if (entries[at].index <= last) found.push(entries[at]);
  }
  return found.reverse();
}

/** The last `most` wanted messages that are under way at some time between two places. */
export function flightsBetween(
  { flights }: Timeline,
  from: number,
  to: number,
  most: number,
  isWanted: (flight: Flight) => boolean,
): Flight[] {
  const found: Flight[] = [];
  for (let at = lastWhere(flights, ({ x0 }) => x0 <= to); at >= 0 && found.length < most; at--) {
    if (flights[at].x1 >= from && isWanted(flights[at])) found.push(flights[at]);
  }
  return found.reverse();
}

/** The line that runs at a moment; 0 for none. */
export function lineAt({ lines }: Timeline, { x, row }: Moment): number {
  const at = lastWhere(lines, (start) => start.row < row || (start.row === row && start.x < x));
  return lines.at(Math.max(0, at))?.line ?? 0;
}

/** By line: the position in `lines` of its first start that has events, or else of its first start. */
export function mainStarts({ lines, end }: Timeline): Map<number, number> {
  const latestFirst = lines.map(({ line }, at) => [line, at] as const).reverse();
  const eventful = latestFirst.filter(([, at]) => (lines.at(at + 1) ?? end).row > lines[at].row);
  return new Map([...latestFirst, ...eventful]);
}

/** The last line that a run reached; Infinity if it reached the end of its text. */
export function lastLineOf({ lines }: Timeline, explanation: Explanation | null): number {
  // The answers are judged after the last line, which need not have an event.
  if (explanation === null || explanation.property?.name === 'linearizability') return Infinity;
  const last = lines.reduce((most, { line }) => Math.max(most, line || Infinity), explanation.line);
  return last || Infinity;
}

/**
 * By row: 1 for an event, the events that led to it, and those that it led to. The start of a
 * client's request stands for all its attempts and answers.
 */
export function relativesOf({ events, requests }: Timeline, row: number): Uint8Array {
  const { cause, kind } = events;
  const related = new Uint8Array(cause.length);
  // A change of a node is a part of its reaction to a message or timer, and shares the effects of that.
  const isChange = !['send', 'deliver', 'lose', 'hold', 'duplicate'].includes(kind[row]);
  const root = isChange && cause[row] >= 0 ? cause[row] : row;
  const request = requests.find((each) => each.row === row);
  const roots = request?.rows ?? [root];
  // The end of a request causes the client's next one, which is not a part of it.
  const end = Math.min(cause.length, request?.endRow ?? Infinity);
  for (const at of roots) related[at] = 1;
  for (let at = root + 1; at < end; at++) if (cause[at] >= 0) related[at] ||= related[cause[at]];
  for (const start of roots)
    for (let at = cause[start]; at >= 0 && related[at] === 0; at = cause[at]) related[at] = 1;
  return related;
}

/** Returns the test whether a text has a word of the filter. A number in it matches only whole. */
export function matcherOf(word: string): (text: string) => boolean {
  const before = /^\d/.test(word) ? '(?<!\\d)' : '';
  const after = /\d$/.test(word) ? '(?!\\d)' : '';
  const pattern = new RegExp(before + RegExp.escape(word) + after, 'i');
  return (text) => pattern.test(text);
}

/** An event with its node: `n0 crashes`. */
export function sentenceOf({ events: { node, joint, text } }: Timeline, row: number): string {
  const between = JOINTS[joint[row]];
  return between === null ? text[row] : `${endpointName(node[row])}${between}${text[row]}`;
}

/**
 * The first rows in which the nodes of two runs differ. A fault counts only if it changes its node at once, as a crash
 * does. A row is -1 if that run has ended. Null if there is no difference, or the start of a run is left out.
 */
export function firstDifference(one: Timeline, other: Timeline): readonly [number, number] | null {
  if (one.skipped > 0 || other.skipped > 0) return null;
  const nextEffect = ({ events: { kind, node }, lanes }: Timeline, after: number): number => {
    const changesNode = (row: number): boolean => {
      const states = lanes.at(node[row])?.states ?? [];
      return states[lastWhere(states, (state) => state.row <= row)]?.row === row;
    };
    let row = after + 1;
    while (row < kind.length && (node[row] < 0 || (kind[row] === 'fault' && !changesNode(row))))
      row++;
    return row < kind.length ? row : -1;
  };
  const fields = ['tick', 'node', 'text'] as const;
  for (let [ours, theirs] = [-1, -1]; ;) {
    [ours, theirs] = [nextEffect(one, ours), nextEffect(other, theirs)];
    if (ours < 0 && theirs < 0) return null;
    if (fields.some((field) => one.events[field][ours] !== other.events[field][theirs]))
      return [ours, theirs];
  }
}

/** Whether a timeline has, from row `from` on, the event that `other` has in `row`. */
export function happensIn(
  { events }: Timeline,
  from: number,
  other: Timeline,
  row: number,
): boolean {
  const { tick, node, text } = other.events;
  for (let at = from; events.tick[at] <= tick[row]; at++) {
    if (
      events.tick[at] === tick[row] &&
      events.node[at] === node[row] &&
      events.text[at] === text[row]
    )
      return true;
  }
  return false;
}

/** The place on the axis of `to` for a place on the axis of `from`. After the end of `to`, the axis of `from` continues. */
export function translated(x: number, from: Timeline, to: Timeline): number {
  const { tick } = beatAt(from, x);
  const lastTick = beatAt(to, to.end.x).tick;
  if (tick > lastTick) return to.end.x + x - endOfTick(from, lastTick).x;
  const startIn = ({ beats }: Timeline): number =>
    beats[lastWhere(beats, (beat) => beat.tick < tick) + 1].x;
  return Math.min(startIn(to) + x - startIn(from), endOfTick(to, tick).x);
}
