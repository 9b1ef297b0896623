// Compares the key-value store in a node's views with the entries that the node has applied.

import { harmless } from '../../index.ts';
import type { Memory } from './memory.ts';
import { addFault, type DerivedOutput } from './output.ts';
import { Store } from './store.ts';
import { PLAIN_KEY, scenarioValue, unescaped } from './values.ts';
import type { View } from './views.ts';

export class StoreWatch {
  private readonly memory: Memory;
  private readonly electionTicks: number;
  /** A store on disk can be this far ahead after a restart. */
  private readonly lastIndexAtStart: number;
  /** The last view that had a correct store. */
  private correct: View | undefined;
  private wrong:
    { readonly key: string; readonly value: string; readonly since: number } | undefined;
  private hasFailed = false;

  constructor(memory: Memory, electionTicks: number) {
    this.memory = memory;
    this.electionTicks = electionTicks;
    this.lastIndexAtStart = memory.log.last.index;
  }

  /** Another thread may apply entries a little later than the view says, so a wrong value must last. */
  check(view: View, tick: number, out: DerivedOutput): void {
    const { store } = view;
    if (store === undefined || view === this.correct || this.hasFailed) return;
    const valueOf = (key: string): string => (Object.hasOwn(store, key) ? store[key] : '');
    const found = [...this.memory.store.values].find(
      ([key, allowed]) => !allowed.includes(valueOf(key)) && !this.isAhead(view, key, valueOf(key)),
    );
    if (found === undefined) {
      [this.correct, this.wrong] = [view, undefined];
      return;
    }
    const [key, [expected]] = found;
    const value = valueOf(key);
    if (this.wrong?.key !== key || this.wrong.value !== value)
      this.wrong = { key, value, since: tick };
    const patience = this.electionTicks * (view.applied === undefined ? 2 : 0.25);
    if (tick - this.wrong.since < patience) return;
    this.hasFailed = true;
    const shown = (stored: string): string =>
      harmless(scenarioValue(key, stored), 100) || 'missing';
    const applied = shown(expected);
    const stored = shown(value);
    const difference = key.startsWith(PLAIN_KEY)
      ? `including ${applied === 'converged' ? 'the final check’s write' : `the command ${applied}`}, but in its store that value is ${stored}`
      : `after which ${unescaped(key)} is ${applied}, but in its store that is ${stored}`;
    addFault(out, {
      rule: 'store-differs',
      fact: value === '' ? 'missing' : 'other-value',
      message: `has applied its log up to index ${this.memory.applied}, ${difference}`,
      expected: `${JSON.stringify(harmless(expected, 100))} under the key "${key}"`,
      observed: JSON.stringify(harmless(value, 100)),
    });
  }

  /** Whether an entry after the applied index explains a value. */
  private isAhead({ commit }: View, key: string, value: string): boolean {
    const { log, applied } = this.memory;
    const later = new Store();
    return log.last.after(applied).some((history) => {
      if (history.index > Math.max(commit, this.lastIndexAtStart)) return false;
      history.applyTo(later);
      return later.values.get(key)?.at(-1) === value;
    });
  }
}
