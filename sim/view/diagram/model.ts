// The content of a diagram, independent of its format: lanes for clients and nodes, and items in
// the order of the trace. A text diagram draws each item as it comes, so it needs no more memory
// for a long trace.

import type { Endpoint, Packet } from '../../index.ts';
import type { NoteFact } from './facts.ts';
import type { LaneStates } from './lane-states.ts';

/** The ticks to show, including both ends. */
export interface DiagramWindow {
  readonly from: number;
  /** Infinity for the end of the trace. */
  readonly to: number;
}

/** What happened to a message. `open`: it had not arrived when the window closed. */
export type ArrowOutcome = 'arrives' | 'lost' | 'held' | 'open';

/** A message, at the moment when its fate is known. */
export interface MessageItem {
  readonly kind: 'message';
  /** Increases from item to item, from 0. Some numbers may be missing. */
  readonly id: number;
  readonly tick: number;
  readonly sentTick: number;
  /** The scenario line that was running when the message arrived, was lost or was held. 0 for none. */
  readonly line: number;
  /**
   * The `id` of the last item before the message was sent. -1 if there is none, or it was sent before the
   * window.
   */
  readonly sentAfter: number;
  /** The `id` of the earlier item in which this message was held back. -1 if it was never held. */
  readonly heldAt: number;
  readonly fate: ArrowOutcome;
  /** Why the message was lost, is held or is still open. Empty if it arrived. */
  readonly why: string;
  /** 1, or 2 for the second copy of a duplicated message. */
  readonly copy: number;
  readonly packet: Packet;
}

/** What happens at one endpoint at one moment. At `WORLD`, it concerns all nodes. */
export interface NoteItem {
  readonly kind: 'note';
  readonly id: number;
  readonly tick: number;
  /** The line of the statement that ran. 0 for none. */
  readonly line: number;
  readonly node: Endpoint;
  readonly facts: readonly NoteFact[];
}

/** Heartbeats, their responses, and repeated losses, folded into one item. */
export interface FoldItem {
  readonly kind: 'fold';
  readonly id: number;
  /** The tick of the last folded message. */
  readonly tick: number;
  readonly firstTick: number;
  /** Heartbeats that arrived or were lost. 0 if only responses are folded. */
  readonly count: number;
  /** Heartbeats and responses that were lost. */
  readonly lost: number;
  readonly responses: number;
  /** The number of messages that were lost in the same way as the previous one on their link. */
  readonly again: number;
}

export type DiagramItem = MessageItem | NoteItem | FoldItem;

/** How many rows of the diagram fall before and after the shown window of ticks. */
export interface RowsOutsideWindow {
  readonly before: number;
  readonly after: number;
  /** The last tick of the trace. */
  readonly lastTick: number;
}

/**
 * A whole diagram. `items` are in trace order: renderers get the lanes' state at any row by applying them to a
 * copy of `start`, so `start` itself must not change.
 */
export interface Diagram {
  readonly title: string;
  readonly lanes: readonly Endpoint[];
  readonly window: DiagramWindow;
  /** The state of the lanes when the window opens. */
  readonly start: LaneStates;
  readonly items: readonly DiagramItem[];
  readonly leftOut: RowsOutsideWindow;
}
