// Compares the log that a node would recover from its files with the log in its memory.

import { commandText, sanitizedLine } from '../../index.ts';
import type { LogHistory } from './history.ts';
import type { ServerMemoryTracker } from './memory.ts';
import { addViewViolation, type DerivedOutput } from './output.ts';

/** How many logs from before a truncation are remembered. A disk lags by far fewer. */
const REPLACED_LOGS_MAX = 16;

/**
 * A disk may lag behind memory, or be ahead of it. So it may have an earlier log of the node, or the
 * log of a leader. Any other log that contradicts memory was stored or replayed wrongly:
 *
 * 1. A follower has the terms [1 1 2], and replaces the last entry, which makes [1 1 3].
 * 2. It appends a truncation and the new entry to its file.
 * 3. The code that reads the file skips the truncation, and recovers [1 1 2 3].
 */
export class StoredLogChecker {
  private readonly memory: ServerMemoryTracker;
  private current: LogHistory;
  /** The earlier logs in memory that `current` does not continue, newest first. */
  private replaced: readonly LogHistory[] = [];
  private checked: { readonly stored: LogHistory; readonly current: LogHistory } | undefined;
  private hasFailed = false;

  constructor(memory: ServerMemoryTracker) {
    this.memory = memory;
    this.current = memory.log.last;
  }

  /** Must follow each update of `memory`. */
  noteMemory(): void {
    const { last } = this.memory.log;
    if (last !== this.current && !last.startsWith(this.current))
      this.replaced = [this.current, ...this.replaced].slice(0, REPLACED_LOGS_MAX);
    this.current = last;
  }

  /** Call it while no write is pending. */
  check(stored: LogHistory, out: DerivedOutput): void {
    const { current, checked } = this;
    if (this.hasFailed || (checked?.stored === stored && checked.current === current)) return;
    this.checked = { stored, current };
    const index = stored.agreedIndex(current) + 1;
    const onDisk = stored.upTo(index);
    const inMemory = current.upTo(index);
    if (onDisk === undefined || inMemory === undefined) return;
    if ([...this.replaced, ...this.memory.histories].some((log) => log.startsWith(stored))) return;
    this.hasFailed = true;
    addViewViolation(out, {
      rule: 'cannot-recover',
      laterRule: 'disk-differs',
      fact: onDisk.term === inMemory.term ? 'other-content' : 'other-term',
      message: `has the entry ${entryText(inMemory)} in memory, but would read ${entryText(onDisk)} from its files after a restart`,
      expected: `the log in memory, which ends at ${current.index}@${current.term}, or an earlier one`,
      observed: `a copy of the node was started from those files, and has a log up to ${stored.index}@${stored.term} that the node never had`,
    });
  }
}

function entryText({ entry: { index, term, kind, data = '' } }: LogHistory): string {
  const content = kind ?? commandText(data.slice(data.indexOf(' ') + 1));
  return `${index}@${term} (${sanitizedLine(content, 60)})`;
}
