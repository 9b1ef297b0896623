// A run as the page holds it: plain data, in which any moment is a binary search away. A row is the
// position of an event among those that the page keeps.

import type { Configuration } from '../../../core/index.ts';
import type { PacketKind, TraceKind } from '../../../sim/index.ts';

/** The events, as one array per field, because a worker hands those over much faster than objects. */
export interface Events {
  readonly tick: Int32Array;
  readonly node: Int32Array;
  /** The row of the event that triggered it; -1 for none. */
  readonly cause: Int32Array;
  readonly line: Int32Array;
  /** 1 for heartbeats and their answers. */
  readonly isHeartbeat: Uint8Array;
  /** How many events a row stands for in a list without repetitions; 0 if it is not in that list. */
  readonly times: Int32Array;
  /** `log`, `view` and `own` are the library's own text. */
  readonly kind: readonly (TraceKind | 'log' | 'view' | 'own')[];
  /** What stands between the node and the text in a sentence, as a position in `JOINTS`. */
  readonly joint: Uint8Array;
  readonly text: readonly string[];
}

/** Null if the text is a sentence without the node. */
export const JOINTS = [null, ' ', ': ', ' gets ', ' sends '] as const;

/** A log entry. Logs are linked lists in one array, so all states of a node share their entries. */
export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
  readonly isConfiguration: boolean;
  /** The place of the entry before it in `Timeline.entries`; -1 for none. */
  readonly previous: number;
  /** The row that appended it; -1 if that is left out. */
  readonly row: number;
}

/** An entry that a node has lost. `row` is where. */
export type LostEntry = Pick<LogEntry, 'row' | 'term' | 'isConfiguration'>;

/** A node from the event in `row` until its next change. */
export interface NodeState {
  readonly row: number;
  /** Its role, or why it does not run. A follower without a vote is a `learner`. */
  readonly state: string;
  /** What its adapter does not report, if that includes its writes. */
  readonly unreported?: readonly string[] | undefined;
  readonly isPaused: boolean;
  readonly isApplyPaused: boolean;
  /** How many of its goroutines wait at a place. */
  readonly pausedGoroutines: number;
  /** The number of writes that its disk has not made durable, and the first index in them (Infinity for none). */
  readonly pending: number;
  readonly pendingFrom: number;
  readonly term: number;
  /** -1 for none. */
  readonly vote: number;
  /** The nodes that have granted its current campaign, including itself. */
  readonly ballots: readonly number[];
  readonly commit: number;
  /** The last index that a snapshot has replaced. */
  readonly base: number;
  /** The place of its last entry in `Timeline.entries`; -1 for none. */
  readonly head: number;
  readonly members: Configuration | null;
  /** Whether others have added it as a learner, and it has not heard of that. */
  readonly isAddedAsLearner: boolean;
  /** The index of the entry with these members. */
  readonly membersIndex: number;
  /** How its library describes it; empty if it does not. */
  readonly view: string;
  /** The values that it reports, by name. */
  readonly own: ReadonlyMap<string, string>;
  readonly service?: ServiceState | undefined;
}

/** The state of a node's service, as its snapshot. */
export interface ServiceState {
  readonly text: string;
  /** The row that has changed it, and the snapshot before that. The first state has none. */
  readonly row: number;
  readonly before: string | undefined;
}

/** A stretch in which a node keeps its state and term. It lasts until the next one. */
export type Stretch = Pick<NodeState, 'state' | 'isPaused' | 'term'> & { readonly x: number };

/** A part of the time axis. */
export interface Span {
  readonly x0: number;
  readonly x1: number;
}

/** The links from a row on. */
export interface Cuts {
  readonly row: number;
  /** Those that are cut, see `linkKey`. */
  readonly links: ReadonlySet<number>;
  /** The groups of nodes between which no message passes. Empty if the network is in one piece. */
  readonly groups: readonly (readonly number[])[];
}

/** The ticks that a message takes on a slow link. */
export interface Slowness {
  readonly min: number;
  readonly max: number;
}

/** The delays and clogs from a row on. */
export interface SlowLinks {
  readonly row: number;
  /** The links with a fault of their own, see `linkKey`. Undefined if it leaves the link fast. */
  readonly links: ReadonlyMap<number, Slowness | 'clogged' | undefined>;
  /** The delay of all other links. */
  readonly others: Slowness | undefined;
}

/** A client's request, from the row that first sends it to the row in which it ends (Infinity for none). */
export interface ClientRequest {
  /** Such as `c1.2`. */
  readonly name: string;
  readonly client: number;
  readonly row: number;
  endRow: number;
  /** The rows of all its attempts and answers. */
  readonly rows: number[];
  readonly text: string;
  /** `unknown` also if it never ends. */
  status: 'ok' | 'error' | 'unknown';
  /** The value that it has read or that a service has answered, or why it failed. Empty if there is neither. */
  result: string;
}

/** Everything that happened to one node. */
export interface Lane {
  readonly states: readonly NodeState[];
  readonly stretches: readonly Stretch[];
  /** When it has pending writes. */
  readonly writing: readonly Span[];
  /** By index: the entries that it lost there, each with the row that removed it. */
  readonly lost: ReadonlyMap<number, readonly LostEntry[]>;
}

/** A step of the animation. A tick is one beat, or more if `settle` or several faults happen in it. */
export interface Beat {
  readonly tick: number;
  /** Its place on the time axis. Beats are 1 apart, except in folds. */
  x: number;
  /** The last row that has happened at its end. */
  row: number;
  isBusy: boolean;
}

/** A quiet stretch that takes little room on the time axis. */
export interface Fold extends Span {
  readonly ticks: number;
}

/** A message, from the row that sends it to the row in which it arrives or is lost. */
export interface Flight {
  readonly row: number;
  /** Infinity if it is still under way at the end. */
  endRow: number;
  /** The row that holds it back; Infinity for none. */
  heldRow: number;
  readonly x0: number;
  x1: number;
  isLost: boolean;
  readonly kind: PacketKind;
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly isRefusal: boolean;
  /** The terms of its first entries; absent if it has none. */
  readonly carries?: readonly number[] | undefined;
}

/** An event to jump to. A `repair` ends a fault. */
export interface Mark {
  readonly kind: 'election' | 'commit' | 'fault' | 'repair';
  readonly row: number;
  readonly x: number;
}

/** A point in a run: a place on the time axis, and the last row that has happened (-1 for none). */
export interface Moment {
  readonly x: number;
  readonly row: number;
}

/** The start of a line of the scenario. Line 0 is the final recovery. */
export interface LineStart extends Moment {
  readonly line: number;
  readonly tick: number;
}

export interface Timeline {
  /** The number of events that are left out before row 0. */
  readonly skipped: number;
  /** The number of nodes, which can be larger than that of the lanes. */
  readonly nodes: number;
  readonly events: Events;
  readonly lanes: readonly Lane[];
  readonly entries: readonly LogEntry[];
  /** The highest index in any log. */
  readonly longestLog: number;
  readonly cuts: readonly Cuts[];
  readonly slowLinks: readonly SlowLinks[];
  readonly partitions: readonly (Span & Pick<Cuts, 'groups'>)[];
  readonly requests: readonly ClientRequest[];
  readonly beats: readonly Beat[];
  readonly folds: readonly Fold[];
  readonly flights: readonly Flight[];
  readonly marks: readonly Mark[];
  readonly lines: readonly LineStart[];
  /** By tick and node: the percentage of its election timeout that has passed. Empty for recorded runs. */
  readonly timers: ReadonlyMap<number, readonly number[]>;
  readonly end: Moment;
}

/** The most nodes that are drawn, and the most clients. The list of events has all. */
export const LANES_MAX = 25;

/** One number for a direction of a link between nodes that are drawn. */
export function linkKey(from: number, to: number): number {
  return from * LANES_MAX + to;
}
