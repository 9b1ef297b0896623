// Log entries. An entry never changes, so nodes, messages, disks and copies of a simulation share
// it.

import type { Configuration } from './configuration.ts';
import { mix, mixText } from './mix.ts';
import { copyOfRequest, type LogIndex, type RequestId, type Term } from './types.ts';

/**
 * What an entry is for. `no-op` begins a leader's term (paper section 8), `command` goes to the
 * state machine, and `configuration` changes the members (thesis chapter 4).
 */
export type EntryKind = 'no-op' | 'command' | 'configuration';

/** All kinds. */
export const ENTRY_KINDS: readonly EntryKind[] = ['no-op', 'command', 'configuration'];

/** One log entry. Immutable. */
export interface Entry {
  /** Position in the log, from 1. */
  readonly index: LogIndex;
  /** Term of the leader that made it; never 0. */
  readonly term: Term;
  readonly kind: EntryKind;
  /** Opaque to the core. Empty in other kinds, except for a `Host`'s note in a no-op. */
  readonly command: string;
  /** The members from this entry on. Null unless `kind` is `configuration`. */
  readonly configuration: Configuration | null;
  /** The client request it carries out. `NO_REQUEST` for the leader's own entries. */
  readonly request: RequestId;
  /**
   * Cumulative 32-bit checksum. It covers this entry and, through the previous entry's checksum,
   * the whole log before it. Two logs with the same checksum at an index hold the same entries up
   * to there.
   */
  readonly checksum: number;
}

/** An entry's content, without its position and checksum. */
export type EntryContent = Pick<Entry, 'kind' | 'command' | 'configuration' | 'request'>;

/** The content of an entry that changes the members. */
export function configurationContent(
  configuration: Configuration,
  request: RequestId,
): EntryContent {
  return { kind: 'configuration', command: '', configuration, request };
}

/** Makes the entry that follows an entry with checksum `previous` (0 for the first entry). */
export function makeEntry(
  previous: number,
  index: LogIndex,
  term: Term,
  content: EntryContent,
): Entry {
  const { kind, command, configuration } = content;
  const request = copyOfRequest(content.request);
  const checksum = checksumOf(previous, index, term, content);
  return { index, term, kind, command, configuration, request, checksum };
}

/** The checksum that `entry` must have if it follows an entry with checksum `previous`. */
export function checksumAfter(previous: number, entry: Entry): number {
  return checksumOf(previous, entry.index, entry.term, entry);
}

function checksumOf(
  previous: number,
  index: LogIndex,
  term: Term,
  { kind, command, configuration, request }: EntryContent,
): number {
  let sum = mix(previous, index);
  sum = mix(sum, term);
  sum = mix(sum, kind === 'command' ? 1 : kind === 'no-op' ? 0 : 2);
  sum = mix(sum, request.client);
  sum = mix(sum, request.sequence);
  sum = mixText(sum, command);
  return configuration === null ? sum : mixConfiguration(sum, configuration);
}

/** The size for `batchSizeMax`: the command's UTF-16 code units, plus one for the entry. */
export function entrySize(entry: Entry): number {
  return entry.command.length + 1;
}

/** Folds the members into a running checksum. */
export function mixConfiguration(sum: number, configuration: Configuration): number {
  let mixed = sum;
  const { voters, outgoing, learners, staged } = configuration;
  for (const members of [voters, outgoing, learners, staged]) {
    mixed = mix(mixed, members.length);
    for (const member of members) mixed = mix(mixed, member);
  }
  return configuration.staysJoint === true ? mix(mixed, 1) : mixed;
}
