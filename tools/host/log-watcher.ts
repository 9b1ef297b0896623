// Describes how a log, in memory or on disk, has changed since it was last reported.

import { type DurableState, Log, type Snapshot } from '../../core/index.ts';
import type { AdapterOutput } from '../../sim/protocol/index.ts';
import { entryTo, snapshotTo } from './translate.ts';

export type LogChange = NonNullable<AdapterOutput['memory']>[number];

export class LogWatcher {
  readonly log: Log;

  constructor({ entries, base }: DurableState) {
    this.log = new Log(entries, base);
  }

  /**
   * `installed` is a snapshot that has replaced the log since the last call. A compaction beyond
   * `covered` is left to a later call.
   */
  changeTo(now: Log, installed: Snapshot | null, covered = Infinity): LogChange {
    const { log } = this;
    const change: LogChange = {};
    if (installed !== null) {
      change.snapshot = snapshotTo(installed);
      log.resetTo(installed);
    }
    let same = Math.min(log.lastIndex, now.lastIndex);
    const base = Math.max(log.baseIndex, now.baseIndex);
    while (same > base && log.checksumAt(same) !== now.checksumAt(same)) same--;
    if (same < log.lastIndex) {
      change.truncate = same + 1;
      log.truncateFrom(same + 1);
    }
    if (same < now.lastIndex) {
      const entries = now.entriesFrom(same + 1);
      change.entries = entries.map(entryTo);
      for (const entry of entries) log.append(entry);
    }
    if (now.baseIndex > log.baseIndex && now.baseIndex <= covered) {
      change.compact = now.baseIndex;
      log.compactTo(now.baseIndex);
    }
    return change;
  }
}
