// Callbacks for the code that drives a world, such as the interpreter of a test.

import type { Message, NodeId } from '../../core/index.ts';
import type { Packet } from '../common/packet.ts';
import type { NodeEventKind } from '../node/event-counts.ts';

/** A copy of a world has none of them, because they belong to the driver of the original. */
export class Hooks {
  /** Runs before each event. `packet` is null except for a delivery, which returning false drops. */
  beforeEvent: ((ordinal: number, packet: Packet | null) => boolean) | null = null;
  afterEvent: (() => void) | null = null;
  /**
   * Whether look-ahead may treat `afterEvent` as an observer, because it runs no `when` statements. The hook
   * may still end the run, or inject one of the rare faults that a random run aims at an event.
   */
  isOnlyWatched = false;
  /** Gets the events of nodes. It runs in the middle of a call, so it must not change the world. */
  onEvent: ((event: NodeEvent) => void) | null = null;
  /** Gets each message that reaches a node. If it returns true, the node does not get it. */
  onArrival: ((message: Message) => boolean) | null = null;

  set(hooks: Partial<Omit<Hooks, 'set'>>): void {
    Object.assign(this, hooks);
  }
}

export interface NodeEvent {
  readonly kind: NodeEventKind;
  readonly node: NodeId;
  /** The receiver of the message that the event is about; `NOBODY` if there is none. */
  readonly peer: NodeId;
  /** Whether only the node's state shows the event, and the node did not report it. */
  readonly isDerived?: boolean;
}
