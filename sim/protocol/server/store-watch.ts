// Compares the key-value store in a node's views with the entries that the node has applied.

import { sanitizedLine } from '../../index.ts';
import type { ServerMemoryTracker } from './memory.ts';
import { addViewViolation, type DerivedOutput } from './output.ts';
import { ExpectedStore } from './store.ts';
import { KEYLESS_COMMAND_PREFIX, decodeStoredValue, unescapeFromServer } from './values.ts';
import type { ServerView } from './views.ts';

export class KeyValueStoreChecker {
  private readonly memory: ServerMemoryTracker;
  private readonly electionTicks: number;
  /** The log's last index at the node's start. A durable store may already reflect the entries up to here. */
  private readonly lastIndexAtStart: number;
  /** The last view that had a correct store. */
  private lastCorrectView: ServerView | undefined;
  private mismatch:
    { readonly key: string; readonly value: string; readonly since: number } | undefined;
  private hasFailed = false;

  constructor(memory: ServerMemoryTracker, electionTicks: number) {
    this.memory = memory;
    this.electionTicks = electionTicks;
    this.lastIndexAtStart = memory.log.last.index;
  }

  /**
   * Reports a violation if a key keeps the same wrong value for some time. A brief mismatch is legal, because
   * another thread may apply entries a little later than the view says.
   */
  check(view: ServerView, tick: number, out: DerivedOutput): void {
    const { store } = view;
    if (store === undefined || view === this.lastCorrectView || this.hasFailed) return;
    const valueOf = (key: string): string => (Object.hasOwn(store, key) ? store[key] : '');
    const found = [...this.memory.store.values].find(
      ([key, allowed]) => !allowed.includes(valueOf(key)) && !this.isAhead(view, key, valueOf(key)),
    );
    if (found === undefined) {
      this.lastCorrectView = view;
      this.mismatch = undefined;
      return;
    }
    const [key, [expected]] = found;
    const value = valueOf(key);
    if (this.mismatch?.key !== key || this.mismatch.value !== value)
      this.mismatch = { key, value, since: tick };
    const graceTicks = this.electionTicks * (view.applied === undefined ? 2 : 0.25);
    if (tick - this.mismatch.since < graceTicks) return;
    this.hasFailed = true;
    const shown = (stored: string): string =>
      sanitizedLine(decodeStoredValue(key, stored), 100) || 'missing';
    const applied = shown(expected);
    // Two requests can write the same text.
    const stored = shown(value) === applied ? 'that of another write of it' : shown(value);
    const difference = key.startsWith(KEYLESS_COMMAND_PREFIX)
      ? `including ${applied === 'converged' ? 'the final check’s write' : `the command ${applied}`}, but in its store that value is ${stored}`
      : `after which ${unescapeFromServer(key)} is ${applied}, but in its store that is ${stored}`;
    addViewViolation(out, {
      rule: 'store-differs',
      fact: value === '' ? 'missing' : 'other-value',
      message: `has applied its log up to index ${this.memory.applied}, ${difference}`,
      expected: `${JSON.stringify(sanitizedLine(expected, 100))} under the key "${key}"`,
      observed: JSON.stringify(sanitizedLine(value, 100)),
    });
  }

  /** Forgets a mismatch, because a paused goroutine may be about to change the store. */
  restartGrace(): void {
    this.mismatch = undefined;
  }

  /** Whether the store is merely ahead: a committed or recovered entry after the applied index writes `value`. */
  private isAhead({ commit }: ServerView, key: string, value: string): boolean {
    const { log, applied } = this.memory;
    const later = new ExpectedStore();
    return log.last.after(applied).some((history) => {
      if (history.index > Math.max(commit, this.lastIndexAtStart)) return false;
      history.applyTo(later);
      return later.values.get(key)?.at(-1) === value;
    });
  }
}
