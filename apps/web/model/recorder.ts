// Builds a timeline from the events of a run.

import type { Configuration } from '../../../core/index.ts';
import { eventText, grammaticalSubjectOf, type TraceEvent } from '../../../sim/index.ts';
import { HeartbeatFilter, inStandardRaftTerms, printable } from '../../../sim/view/index.ts';
import { EVENTS_MAX } from '../../page-data/index.ts';
import { axisOf } from './beats.ts';
import { ClusterHistory } from './cluster-history.ts';
import { faultKindOf } from './faults.ts';
import { flightsOf } from './flights.ts';
import { momentOf } from './queries.ts';
import { timesOf } from './repetitions.ts';
import { requestsOf } from './requests.ts';
import {
  type Events,
  JOINTS,
  type Mark,
  type NodeState,
  type Span,
  type Stretch,
  type Timeline,
} from './timeline.ts';

/** The most characters of an event's text. */
const TEXT_MAX = 600;

/** A line starts in a tick, before the event with this number. */
interface Start {
  readonly line: number;
  readonly tick: number;
  readonly event: number;
}

export class Recorder {
  /** The events that are kept: the last ones, because a failure ends a run. */
  events: TraceEvent[] = [];
  private readonly history: ClusterHistory;
  private readonly limit: number;
  private readonly timers = new Map<number, readonly number[]>();
  private lines: Start[] = [];

  /** `members` is the first configuration, if it is known. */
  constructor(nodes: number, members: Configuration | null, limit = EVENTS_MAX) {
    this.history = new ClusterHistory(nodes, members);
    this.limit = limit;
  }

  add(events: readonly TraceEvent[]): void {
    for (const event of events) this.events.push(event);
    if (this.events.length > this.limit * 1.25) this.trim();
  }

  /** Notes that a line starts, when `event` is the number of the next event. */
  startLine(line: number, tick: number, event: number): void {
    if (this.lines.at(-1)?.line !== line && this.lines.length < this.limit)
      this.lines.push({ line, tick, event });
  }

  /** Notes the election timers in a tick, which no event reports. */
  setTimers(tick: number, percentages: readonly number[]): void {
    this.timers.set(tick, percentages);
    this.timers.delete(tick - this.limit / 4);
  }

  /** The timeline of a run that ended in tick `ticks`. Call it once. */
  finish(ticks: number): Timeline {
    this.trim();
    const { events, history, timers } = this;
    const skipped = events.at(0)?.i ?? 0;
    const axis = axisOf(events, ticks);
    const xOf = (row: number): number => momentOf(axis, row).x;
    const end = { x: axis.beats[axis.beats.length - 1].x, row: events.length - 1 };
    const marks: Mark[] = [];

    for (const [row, event] of events.entries()) {
      history.take(event, row);
      const kind = markOf(event, history);
      if (kind !== null) marks.push({ kind, row, x: xOf(row) });
    }
    const { nodes, entries, cuts } = history;
    return {
      ...axis,
      skipped,
      nodes,
      entries,
      cuts,
      slowLinks: history.slowLinks.states,
      partitions: spansOf(cuts, ({ groups }) => groups.join('|'), xOf, end.x),
      requests: requestsOf(events),
      marks,
      timers,
      end,
      events: columnsOf(events, skipped),
      longestLog: entries.reduce((most, { index }) => Math.max(most, index), 0),
      lanes: history.lanes.map((lane) => ({
        ...lane,
        stretches: stretchesOf(lane.states, xOf),
        writing: spansOf(
          lane.states,
          ({ pending }) => (pending > 0 ? 'writes' : ''),
          xOf,
          end.x,
        ).map(({ x0, x1 }) => ({ x0, x1 })),
      })),
      flights: flightsOf(events, axis),
      lines: lineStartsOf(this.lines, events).map(({ line, tick, event }) => ({
        line,
        tick,
        ...momentOf(axis, event - skipped - 1, tick),
      })),
    };
  }

  /** Forgets the oldest events, but not the state that they led to. */
  private trim(): void {
    const excess = this.events.length - this.limit;
    if (excess <= 0) return;
    for (const event of this.events.splice(0, excess)) this.history.take(event, -1);
    const running = this.lines.findLastIndex(({ event }) => event <= this.events[0].i);
    this.lines = this.lines.slice(Math.max(0, running));
  }
}

/** Adds what the events reveal: all lines of a recording, and a wait that continues after a `when`. */
function lineStartsOf(noted: readonly Start[], events: readonly TraceEvent[]): Start[] {
  const revealed = events
    .filter(({ line, kind }, row) =>
      line === 0 ? kind === 'phase' : line !== events[row - 1]?.line,
    )
    .map(({ line, tick, i }) => ({ line, tick, event: i }));
  return [...noted, ...revealed]
    .sort((one, other) => one.event - other.event)
    .filter(({ line }, at, all) => line !== all[at - 1]?.line);
}

function markOf(event: TraceEvent, history: ClusterHistory): Mark['kind'] | null {
  const { change, node } = event;
  if (change?.kind === 'role') return change.to === 'leader' ? 'election' : null;
  if (change?.kind === 'commit') return history.current(node).state === 'leader' ? 'commit' : null;
  return faultKindOf(event);
}

function columnsOf(events: readonly TraceEvent[], skipped: number): Events {
  const heartbeats = new HeartbeatFilter();
  const isHeartbeat = new Uint8Array(events.map((event) => Number(heartbeats.isFolded(event))));
  let trigger: TraceEvent | undefined;
  // The trace names no cause for what a node does right after its timer or an instruction.
  const causeOf = (event: TraceEvent): number => {
    if (event.node !== trigger?.node || event.tick !== trigger.tick) trigger = undefined;
    if (event.kind === 'timer' || event.kind === 'fault') trigger = event;
    const cause = event.cause < 0 ? (trigger?.i ?? -1) : event.cause;
    return cause < skipped || cause >= event.i ? -1 : cause - skipped;
  };
  const textOf = (event: TraceEvent): string => {
    const text =
      event.said === undefined ? inStandardRaftTerms(eventText(event)) : eventText(event);
    return printable(text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text);
  };
  return {
    tick: new Int32Array(events.map(({ tick }) => tick)),
    node: new Int32Array(events.map(({ node }) => node)),
    cause: new Int32Array(events.map(causeOf)),
    line: new Int32Array(events.map(({ line }) => line)),
    isHeartbeat,
    times: timesOf(events, isHeartbeat),
    kind: events.map(({ kind, said }) => said ?? kind),
    joint: new Uint8Array(events.map((event) => JOINTS.indexOf(jointOf(event)))),
    text: events.map(textOf),
  };
}

function jointOf(event: TraceEvent): (typeof JOINTS)[number] {
  const { node, kind, message, said } = event;
  // A fault of a link names both of its ends.
  if (node < 0 || (kind === 'fault' && grammaticalSubjectOf(event) === 'other')) return null;
  if (message === null)
    return said === 'log' || grammaticalSubjectOf(event) === 'node' ? ' ' : ': ';
  if (kind === 'deliver') return ' gets ';
  return (kind === 'send' || kind === 'lose') && node === message.from ? ' sends ' : null;
}

/** The longest stretches in which `keyOf` gives the same text, except the empty one. Each has the item that began it. */
function spansOf<Item extends { readonly row: number }>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  xOf: (row: number) => number,
  end: number,
): (Item & Span)[] {
  const starts = items.filter((item, at) => at === 0 || keyOf(item) !== keyOf(items[at - 1]));
  return starts.flatMap((item, at) => {
    const next = starts.at(at + 1);
    return keyOf(item) === '' ? [] : { ...item, x0: xOf(item.row), x1: next ? xOf(next.row) : end };
  });
}

function stretchesOf(states: readonly NodeState[], xOf: (row: number) => number): Stretch[] {
  const stretches: Stretch[] = [];
  for (const { row, state, term, isPaused } of states) {
    const last = stretches.at(-1);
    if (last?.state === state && last.term === term && last.isPaused === isPaused) continue;
    const x = xOf(row);
    if (last?.x === x) stretches.pop();
    stretches.push({ x, state, term, isPaused });
  }
  return stretches;
}
