// The records in a store, and how a node's state is read back from them.

import {
  type Configuration,
  dataChecksumOf,
  type DurableState,
  type Entry,
  inspectDisk,
  LOG_START,
  type LogIndex,
  NOBODY,
  type NodeId,
  type Term,
} from '../index.ts';
import type { AnswerSum } from './answer-sums.ts';
import type { State } from './states.ts';

/** What a node must remember beside its log. */
export interface Facts {
  /** The cluster's id, once the node has learned it. */
  readonly cluster?: string;
  /** The checksum of the backup with which this founder began. */
  readonly backup?: string;
  /** By version: the state of a machine that is not durable at its first start, until there is a snapshot. */
  readonly initial?: Readonly<Partial<Record<number, string>>>;
  /** The last sum of this node's answers that a quorum has shared. */
  readonly answers?: AnswerSum;
  /** A small state, after the entry at `index`. */
  readonly state?: State & { readonly index: LogIndex };
}

/** A `checkpoint` is the whole state of a node, and an `append` is a change of it. */
export type StoredRecord = (
  | { readonly kind: 'checkpoint'; readonly state: DurableState }
  | {
      readonly kind: 'append';
      readonly term: Term;
      readonly votedFor: NodeId;
      /** `entries` replace the log from this index on. 0 if the log stays the same. */
      readonly fromIndex: LogIndex;
      readonly entries: readonly Entry[];
    }
) & {
  /** Since 3.0: all of them in a checkpoint, and otherwise those that have changed. */
  readonly facts?: Facts;
  /** The node and its founders. `FIRST_RECORD` and records from before 1.1 have neither field. */
  readonly owner?: string;
  /** Covers this record, and those before it back to the checkpoint. */
  readonly checksum?: number;
};

/**
 * Put this into a store once, when you create its node. A host refuses an empty store, because a
 * member that has lost its data would otherwise vote as if it were new.
 */
export const FIRST_RECORD: StoredRecord = {
  kind: 'checkpoint',
  state: { term: 0, votedFor: NOBODY, snapshot: null, base: LOG_START, entries: [] },
};

/** Stored checksums depend on this number, so it can never change. */
const COVERED_DATA_MAX = 100_000;

const REPLACE = 'remove this node from the cluster, and add one with a new id and a new store';

/** This text is stored, so it can never change. */
export function ownerOf(id: NodeId, { voters, learners }: Configuration): string {
  const rest = learners.length === 0 ? '' : ` and learners {${learners.join(' ')}}`;
  return `n${id} with founders {${voters.join(' ')}}${rest}`;
}

/** Adds the owner and the checksum. `previous` is the checksum of the record before. */
export function sealed(record: StoredRecord, owner: string, previous = 0): StoredRecord {
  return { ...record, owner, checksum: checksumOf(withoutLargeData(record), owner, previous) };
}

function checksumOf(record: StoredRecord, owner: string, previous = 0): number {
  const content = { ...record, owner, checksum: record.kind === 'checkpoint' ? 0 : previous };
  return dataChecksumOf(JSON.stringify(withSortedKeys(content)));
}

/** A snapshot's data has a checksum already, and a second pass would hold up heartbeats. */
function withoutLargeData(record: StoredRecord): StoredRecord {
  if (record.kind !== 'checkpoint') return record;
  const { snapshot } = record.state;
  if (snapshot === null || snapshot.data.length <= COVERED_DATA_MAX) return record;
  return { ...record, state: { ...record.state, snapshot: { ...snapshot, data: '' } } };
}

/** In a record of 1.1, the checksum covers a snapshot's data of any size. */
function isIntact(record: StoredRecord, previous: number | undefined): boolean {
  const { owner = '', checksum } = record;
  const matches = (form: StoredRecord): boolean => checksum === checksumOf(form, owner, previous);
  return matches(withoutLargeData(record)) || matches(record);
}

/** A database may return the fields of a record in another order. */
function withSortedKeys(value: unknown): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  const sorted: Record<string, unknown> = {};
  for (const key of sortedKeysOf(value))
    sorted[key] = withSortedKeys((value as Record<string, unknown>)[key]);
  return sorted;
}

/** By their count: the last keys that were sorted. All entries have the same, and sorting costs the most. */
const lastKeys: (readonly [given: string[], sorted: string[]] | undefined)[] = [];

function sortedKeysOf(value: object): readonly string[] {
  const keys = Object.keys(value);
  const last = lastKeys[keys.length];
  if (last?.[0].every((key, at) => key === keys[at]) === true) return last[1];
  return (lastKeys[keys.length] = [keys, keys.toSorted()])[1];
}

export function factsIn(records: readonly StoredRecord[]): Facts {
  const start = records.findLastIndex(({ kind }) => kind === 'checkpoint');
  return records.slice(start).reduce<Facts>((all, { facts }) => Object.assign(all, facts), {});
}

/** The state after the records. Errors: throws if they are damaged, or are not those of `owner`. */
export function stateIn(records: readonly StoredRecord[], owner?: string): DurableState {
  if (records.length === 0) {
    throw new Error(
      `the store is empty. If this node has never run, put FIRST_RECORD into its store. Otherwise, ${REPLACE}`,
    );
  }
  let state: DurableState;
  try {
    state = inspected(replayed(records));
  } catch (cause) {
    const problem = cause instanceof Damage ? cause.message : 'a record is malformed';
    throw new Error(`the store is damaged: ${problem}. To recover, ${REPLACE}`, { cause });
  }
  const stored = records.at(-1)?.owner;
  if (owner === undefined || stored === undefined || stored === owner) return state;
  throw new Error(
    `the store belongs to ${stored}, but this is ${owner}. Start each store with the id and the founders of its first start. To grow a cluster, keep its founders, and add nodes by a membership change`,
  );
}

class Damage extends Error {}

function replayed(records: readonly StoredRecord[]): DurableState {
  const start = records.findLastIndex(({ kind }) => kind === 'checkpoint');
  const checkpoint = records.at(start);
  if (checkpoint?.kind !== 'checkpoint') throw new Damage('it has no checkpoint');
  const { snapshot, base } = checkpoint.state;
  const entries = [...checkpoint.state.entries];
  let { term, votedFor } = checkpoint.state;
  let previous: number | undefined;
  for (let offset = start; offset < records.length; offset++) {
    const record = records[offset];
    const isSealed = (record.owner ?? record.checksum ?? previous) !== undefined;
    if (isSealed && !isIntact(record, previous))
      throw new Damage(`record ${offset + 1} has changed, or the record before it is missing`);
    previous = record.checksum;
    if (record.kind === 'checkpoint') continue;
    ({ term, votedFor } = record);
    if (record.fromIndex === 0) continue;
    const kept = record.fromIndex - 1 - base.index;
    if (kept < 0 || kept > entries.length)
      throw new Damage(`record ${offset + 1} does not continue the log`);
    entries.length = kept;
    for (const entry of record.entries) entries.push(entry);
  }
  return { term, votedFor, snapshot, base, entries };
}

/** Records are stored whole or not at all, so no damage counts as a torn write. */
function inspected(state: DurableState): DurableState {
  const verdict = inspectDisk(state, state.base.index + state.entries.length);
  if (verdict.ok) return verdict.state;
  throw new Damage(verdict.reason + ('index' in verdict ? ` at index ${verdict.index}` : ''));
}
