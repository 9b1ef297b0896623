// What a server's key-value store must hold after some entries. It differs from the simulator's state
// machine in that a server without sessions applies every copy of a request.

import { keyValueOperationOf, namesItsRequest } from './values.ts';

/** The adapter's declarations that decide what a command does to the store. */
export interface ValueSemantics {
  readonly hasSessions: boolean;
  readonly anyValues?: boolean;
}

export class ExpectedStore {
  /** The legal values of each key. The empty string means that the key is absent. */
  readonly values: Map<string, readonly string[]>;
  /** Each client's highest applied sequence number. Empty if the server has no sessions. */
  private readonly sequences: Map<number, number>;

  /** Restores a store that `toText` has serialized. Default: an empty store. */
  constructor(text = '[[],[]]') {
    const [values, sequences] = JSON.parse(text) as [[string, string[]][], [number, number][]];
    this.values = new Map(values);
    this.sequences = new Map(sequences);
  }

  /**
   * Applies a command. With client sessions, two kinds of commands may or may not take effect, so both the old
   * and the new value become legal:
   *
   * - A delete may be a duplicate, because its entry does not identify its request. So may a put
   * whose value is sent as written.
   * - A put may follow a later request of its client. A server that remembers only the highest sequence number
   * drops that put, but a server that remembers every number may apply it.
   */
  apply(data: string, { hasSessions, anyValues }: ValueSemantics): void {
    const operation = keyValueOperationOf(data, anyValues);
    if (operation.op === 'get') return;
    const { key, client, sequence } = operation;
    const value = operation.op === 'put' ? operation.value : '';
    let isCertain = !hasSessions || (operation.op === 'put' && namesItsRequest(value));
    if (hasSessions && sequence > 0) {
      const highest = this.sequences.get(client) ?? 0;
      if (sequence === highest) return;
      isCertain = sequence > highest;
      if (isCertain) this.sequences.set(client, sequence);
    }
    this.values.set(key, isCertain ? [value] : [...(this.values.get(key) ?? ['']), value]);
  }

  /** The text is part of a snapshot. After a batch, it also keeps the server's own index of that snapshot. */
  toText(serverIndex?: number): string {
    const parts = [[...this.values], [...this.sequences]];
    return JSON.stringify(serverIndex === undefined ? parts : [...parts, serverIndex]);
  }

  static serverIndexIn(text = '[]'): number | undefined {
    return (JSON.parse(text) as [unknown?, unknown?, number?])[2];
  }
}
