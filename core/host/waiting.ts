// Requests that wait for their one answer, oldest first.

import type { Answer } from '../client/index.ts';

/** Gets null if the outcome is unknown. */
export type Reply = (answer: Answer | null) => void;

/** Reports an error of the user's code after which the host goes on. */
export type OnError = (error: unknown) => void;

interface Waiter<Wait> {
  readonly wait: Wait;
  readonly reply: Reply;
  readonly since: number;
  /** Those of later copies of the request. */
  readonly others: Reply[];
}

export class Waiting<Wait> {
  private readonly waiters = new Map<Wait, Waiter<Wait>>();
  private copies = 0;
  private ticks = 0;

  get size(): number {
    return this.waiters.size + this.copies;
  }

  [Symbol.iterator](): Iterator<Waiter<Wait>> {
    return this.waiters.values();
  }

  has(wait: Wait): boolean {
    return this.waiters.has(wait);
  }

  /** For how many ticks a request has waited. */
  ageOf({ since }: Waiter<Wait>): number {
    return this.ticks - since;
  }

  add(wait: Wait, reply: Reply): void {
    this.waiters.set(wait, { wait, reply, since: this.ticks, others: [] });
  }

  /** Gives a copy of a waiting request the same answer. */
  join(wait: Wait, reply: Reply): void {
    this.waiters.get(wait)?.others.push(reply);
    this.copies += 1;
  }

  /** Removes a request without an answer, because it now waits elsewhere. */
  forget(wait: Wait): void {
    this.waiters.delete(wait);
  }

  /** Ends a request, unless the answer is undefined. */
  end(wait: Wait, answer: Answer | null | undefined): void {
    if (answer === undefined) return;
    const waiter = this.waiters.get(wait);
    if (waiter === undefined) return;
    this.forget(wait);
    this.copies -= waiter.others.length;
    waiter.reply(answer);
    for (const reply of waiter.others) reply(answer);
  }

  /** Ends each request, unless `decide` returns undefined for it. */
  answer(decide: (wait: Wait) => Answer | null | undefined): void {
    for (const wait of this.waiters.keys()) this.end(wait, decide(wait));
  }

  tick(): void {
    this.ticks += 1;
  }

  /** Gives up on the requests that are at least `ticks` old. */
  expire(ticks: number): void {
    for (const { wait, since } of this) {
      if (this.ticks - since < ticks) return;
      this.end(wait, null);
    }
  }
}

/** A new leader cannot decide before it has applied the entries of earlier terms. */
export const NOT_YET: Answer = { ok: false, reason: 'no-commit-in-term' };

/** A refusal after which the client should ask again. */
export function refused(why: string): Answer {
  return { ok: false, reason: 'refused', why };
}

/** A refusal after which it is useless to ask again. */
export function rejected(why: string): Answer {
  return { ok: false, reason: 'refused', why, isFinal: true };
}

/** What a client is told if a method of the state machine throws on its request. */
export function failureOf(method: 'read' | 'rejects' | 'snapshot', error: unknown): string {
  return `machine.${method} has failed: ${error instanceof Error ? error.message : String(error)}`;
}
