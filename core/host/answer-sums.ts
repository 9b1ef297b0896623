// A running checksum of the answers that the state machine has given. It depends only on the log and on where the
// sum begins, so two nodes that answer alike have the same sum at each index.

import { dataChecksumOf, type LogIndex } from '../index.ts';

/** The sum of the answers after the index `since`, up to `index`. */
export type AnswerSum = readonly [since: LogIndex, index: LogIndex, sum: number];

/** A peer's report may be this many entries old. */
const KEPT = 50_000;

export class AnswerSums {
  /** Above 0 if earlier answers are unknown, as after a durable machine's restart, or a snapshot of 2.0. */
  readonly since: LogIndex;
  private first: LogIndex;
  private sums: number[];

  constructor([since, index, sum]: AnswerSum) {
    this.since = since;
    this.first = index;
    this.sums = [sum];
  }

  get last(): AnswerSum {
    const { since, first, sums } = this;
    return [since, first + sums.length - 1, sums[sums.length - 1]];
  }

  /** Undefined if the index is too old, or not applied yet. */
  at(index: LogIndex): number | undefined {
    return index < this.first ? undefined : this.sums.at(index - this.first);
  }

  /** Adds the next entry. `response` is undefined if the state machine did not get it. */
  add(response: string | undefined): void {
    const [, last, sum] = this.last;
    const part = response === undefined ? 0 : Math.imul(dataChecksumOf(response), 2 * last + 1);
    if (this.sums.push((sum + part) | 0) < 2 * KEPT) return;
    this.sums = this.sums.slice(KEPT);
    this.first += KEPT;
  }
}
