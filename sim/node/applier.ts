// Controls when a host applies committed entries. It applies them at once, unless a test makes the state
// machine lag or pause. Then only the entries up to a limit are applied, and the others wait.

import type { Entry, LogIndex } from '../../core/index.ts';
import { NEVER, type Range } from '../common/latency.ts';
import type { Sealed } from './sealed.ts';

/**
 * The apply queue of one node. `limit` is `NEVER` exactly when there is neither a lag nor a pause. `waiting`
 * is in log order, and `dueAt` never decreases, so entries are applied in order. Lists are replaced and never
 * changed, so copies share them.
 */
class WritableApplier {
  /** Ticks from the commit of an entry until it is applied; null for none. */
  lag: Range | null = null;
  /** The tick in which applying was paused; -1 if it is not paused. */
  pausedSince = -1;
  /** The last index that may be applied. `NEVER` unless the state machine lags or pauses. */
  limit: LogIndex = NEVER;
  /** Committed entries that wait to be applied, because they are beyond `limit`. */
  waiting: readonly Entry[] = [];
  /** The tick in which each committed entry after the limit is due, in order. */
  dueAt: readonly number[] = [];
  /** Whether the limit has changed while the node was paused. */
  isUntold = false;

  get isSlow(): boolean {
    return this.limit !== NEVER;
  }

  /**
   * Empties the queue after a crash, a start or a snapshot install, which leaves the state machine at
   * `index`.
   */
  beginAt(index: LogIndex): void {
    this.waiting = [];
    this.dueAt = [];
    this.isUntold = false;
    if (this.isSlow) this.limit = index;
  }

  setLag(lag: Range | null): void {
    this.lag = lag;
  }

  pause(now: number): void {
    this.pausedSince = now;
  }

  resume(): void {
    this.pausedSince = -1;
  }

  /** Gives the next entries their due ticks. No entry is due before its predecessor. */
  schedule(ticks: readonly number[]): void {
    const dueAt = [...this.dueAt];
    for (const tick of ticks) dueAt.push(Math.max(tick, dueAt.at(-1) ?? 0));
    this.dueAt = dueAt;
  }

  /** `isUntold`: whether the node is paused, and so acts on the limit only later. */
  setLimit(limit: LogIndex, isUntold: boolean): void {
    this.dueAt = limit === NEVER ? [] : this.dueAt.slice(Math.max(0, limit - this.limit));
    this.limit = limit;
    this.isUntold ||= isUntold;
  }

  noteTold(): void {
    this.isUntold = false;
  }

  enqueue(committed: Iterable<Entry>): void {
    this.waiting = [...this.waiting, ...committed];
  }

  /** Removes the waiting entries up to the limit, and returns them. */
  takeAllowed(): readonly Entry[] {
    const count = this.waiting.findLastIndex(({ index }) => index <= this.limit) + 1;
    const allowed = this.waiting.slice(0, count);
    if (count > 0) this.waiting = this.waiting.slice(count);
    return allowed;
  }

  copy(): Applier {
    return Object.assign(new WritableApplier(), this);
  }
}

export type Applier = Sealed<WritableApplier>;
export const Applier: new () => Applier = WritableApplier;
