// Snapshots (paper section 7, thesis chapter 5). A snapshot replaces the start of a log. To the
// core, the state in it is opaque text. It includes the client sessions.

import type { Configuration } from './configuration.ts';
import { mixConfiguration } from './entry.ts';
import { mixText } from './mix.ts';
import type { LogIndex, Term } from './types.ts';

/** The state after applying an entry, and what a node needs to continue from there. Immutable. */
export interface Snapshot {
  /** The last index it covers. All entries up to there are committed. */
  readonly index: LogIndex;
  /** Term of the entry at `index`. */
  readonly term: Term;
  /** Cumulative checksum of the log at `index`. */
  readonly checksum: number;
  /** The newest configuration at or before `index`, and its index. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The state of the state machine. */
  readonly data: string;
  /** Checksum of `data`, so that damage is found before the snapshot is installed. */
  readonly dataChecksum: number;
  /** Checksum of all fields but `data`. Snapshots of releases before 1.1 have none. */
  readonly headerChecksum?: number;
}

/** A snapshot that is arriving in pieces, in order. */
export interface PartialSnapshot {
  /** Identifies the snapshot. Pieces belong together if these three are equal. */
  readonly index: LogIndex;
  readonly term: Term;
  readonly dataChecksum: number;
  /** What has arrived, from the start. */
  received: string;
}

/** The checksum of a snapshot's data. */
export function dataChecksumOf(data: string): number {
  return mixText(0, data);
}

/** The snapshot with its `headerChecksum`. */
export function sealed(snapshot: Snapshot): Snapshot {
  const { index, term, checksum, configuration, configurationIndex, data, dataChecksum } = snapshot;
  const headerChecksum = headerChecksumOf(snapshot);
  return {
    index,
    term,
    checksum,
    configuration,
    configurationIndex,
    data,
    dataChecksum,
    headerChecksum,
  };
}

function headerChecksumOf(snapshot: Snapshot): number {
  const { index, term, checksum, configuration, configurationIndex, dataChecksum } = snapshot;
  // As text, because `mix` takes only the low 32 bits of a number.
  const numbers = `${index} ${term} ${checksum} ${configurationIndex} ${dataChecksum}`;
  return mixConfiguration(mixText(1, numbers), configuration);
}

/** Whether a snapshot matches its checksums. Zeros would, but no snapshot ends at index 0. */
export function isIntact(snapshot: Snapshot): boolean {
  const { headerChecksum } = snapshot;
  if (headerChecksum !== undefined && headerChecksum !== headerChecksumOf(snapshot)) return false;
  return snapshot.index > 0 && dataChecksumOf(snapshot.data) === snapshot.dataChecksum;
}
