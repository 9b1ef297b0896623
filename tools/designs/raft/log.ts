// The log in memory, with the configurations that it has held.

import type { Call } from '../../../sim/protocol/index.ts';
import type { Members } from './members.ts';

export type Entry = Call<'start'>['entries'][number];
export type Snapshot = Call<'snapshot'>['snapshot'];

export interface Position {
  readonly index: number;
  readonly term: number;
}

export interface Configuration {
  readonly index: number;
  readonly members: Members;
  /** The ids of all nodes that were removed up to here. */
  readonly retired: readonly number[];
}

export class Log {
  /** The last entry that was removed from the start. */
  base: Position;
  /** Oldest first. Never empty. */
  configurations: Configuration[];
  private entries: Entry[] = [];

  constructor({ index, term, members, extra }: Omit<Snapshot, 'data'>) {
    this.base = { index, term };
    this.configurations = [{ index, members, retired: idsIn(extra) }];
  }

  get last(): Position {
    return this.entries.at(-1) ?? this.base;
  }

  /** -1 if the log does not reach there. */
  termAt(index: number): number {
    if (index < this.base.index || index > this.last.index) return -1;
    return (this.entries[index - this.base.index - 1] ?? this.base).term;
  }

  holds({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  after(index: number, upTo = this.last.index): Entry[] {
    return this.entries.slice(index - this.base.index, upTo - this.base.index);
  }

  configurationAt(index: number): Configuration {
    return this.configurations.findLast((one) => one.index <= index) ?? this.configurations[0];
  }

  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { index, members, data } = entry;
      this.entries.push(entry);
      if (members !== undefined) this.configurations.push({ index, members, retired: idsIn(data) });
    }
  }

  truncateFrom(index: number): void {
    this.entries = this.after(this.base.index, index - 1);
    this.configurations = this.configurations.filter((one) => one.index < index);
  }

  compactTo(index: number): void {
    const term = this.termAt(index);
    this.entries = this.after(index);
    this.base = { index, term };
  }
}

function idsIn(text = '[]'): number[] {
  return JSON.parse(text) as number[];
}
