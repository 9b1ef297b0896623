// What the world has listed for a node, and not come to yet. It decides when reads get their names, which
// can change a run. So it follows from the world alone, and not from how much of it was guessed.

import type { Message, RequestId } from '../../core/index.ts';
import type { OtherMessage } from '../index.ts';

/** What the world comes to: a message, the request of a client, the end of a write, or a tick. */
export type Turn = Message | OtherMessage | RequestId | 'written' | 'tick';

export class Agenda {
  private turns: Turn[] = [];
  /** How many of them the world has come to. */
  private reached = 0;
  private look: object | null = null;

  /** Adds a turn, unless some are left from an earlier look ahead. Returns whether it did. */
  list(turn: Turn, look: object): boolean {
    if (this.reached === this.turns.length) {
      this.turns = [turn];
      this.reached = 0;
      this.look = look;
    } else if (look === this.look) this.turns.push(turn);
    return look === this.look;
  }

  /** The world has come to a turn, or to another call. One that is not the next ends the agenda. */
  reach(turn: Turn | undefined): void {
    const { turns, reached } = this;
    if (reached === turns.length || turn === 'written') return;
    this.reached = turns[reached] === turn ? reached + 1 : turns.length;
  }
}
