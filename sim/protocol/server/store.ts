// What a server's key-value store must hold after some entries. It differs from the simulator's state
// machine in that a server without sessions applies every copy of a request.

import { operationOf } from './values.ts';

export class Store {
  /** By key: the values that it may have. The empty text stands for a missing key. */
  readonly values: Map<string, readonly string[]>;
  /** By client: its highest sequence number. Empty without sessions. */
  private readonly sequences: Map<number, number>;

  /** `text` is from `toText`. */
  constructor(text = '[[],[]]') {
    const [values, sequences] = JSON.parse(text) as [[string, string[]][], [number, number][]];
    this.values = new Map(values);
    this.sequences = new Map(sequences);
  }

  /**
   * Sessions leave the effect of two kinds of entries open. A delete may be a repeat, which its entry does
   * not show. And a put that comes after a later request of its client is dropped by a server that keeps the
   * highest sequence number, but may be applied by one that keeps each.
   */
  apply(data: string, hasSessions: boolean): void {
    const operation = operationOf(data);
    if (operation.op === 'get') return;
    const { key, client, sequence } = operation;
    const value = operation.op === 'put' ? operation.value : '';
    let isCertain = !hasSessions || operation.op === 'put';
    if (hasSessions && sequence > 0) {
      const highest = this.sequences.get(client) ?? 0;
      if (sequence === highest) return;
      isCertain = sequence > highest;
      if (isCertain) this.sequences.set(client, sequence);
    }
    this.values.set(key, isCertain ? [value] : [...(this.values.get(key) ?? ['']), value]);
  }

  toText(): string {
    return JSON.stringify([[...this.values], [...this.sequences]]);
  }
}
