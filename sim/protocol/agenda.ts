// The events that the look-ahead has predicted for a node, and that have not happened yet. This agenda
// decides when reads get their names, which can change a run. So it depends only on the world, and not on how
// many of the calls were really made ahead of time.

import type { Message, RequestId } from '../../core/index.ts';
import type { OtherMessage } from '../index.ts';

/** An event that causes a call of a node: a message, a client's request, a completed write, or a tick. */
export type CallTrigger = Message | OtherMessage | RequestId | 'written' | 'tick';

export class PredictedEvents {
  private turns: CallTrigger[] = [];
  /** How many of the predicted events have happened. */
  private reached = 0;
  private look: object | null = null;

  /**
   * Adds an event that the look-ahead `look` predicts, unless an earlier look-ahead's are pending. Returns
   * whether it did.
   */
  list(turn: CallTrigger, look: object): boolean {
    if (this.reached === this.turns.length) {
      this.turns = [turn];
      this.reached = 0;
      this.look = look;
    } else if (look === this.look) this.turns.push(turn);
    return look === this.look;
  }

  /**
   * Records that an event has happened. Completed writes are ignored. Any other event that was not predicted
   * next discards the rest of the agenda.
   */
  reach(turn: CallTrigger | undefined): void {
    const { turns, reached } = this;
    if (reached === turns.length || turn === 'written') return;
    this.reached = turns[reached] === turn ? reached + 1 : turns.length;
  }
}
