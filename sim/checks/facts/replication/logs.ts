// Follows every change of a log: updates its chained hashes, and detects removed entries and diverging logs.

import type { Entry, LogIndex, Snapshot, Term } from '../../../../core/index.ts';
import { entryText } from '../../../common/text/describe-entry.ts';
import { positionName } from '../../../common/endpoint.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../node/before.ts';
import type { SafetyChecker } from '../checker.ts';
import { noteConfiguration } from './configurations.ts';
import { deferDivergence } from './kept-entries.ts';
import type { Ledger } from '../ledger.ts';
import { chainedHashAfter, type FirstSeenEntry } from './seen-entries.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

export interface RemovedEntry {
  readonly index: LogIndex;
  /** The entry that replaces the removed one; undefined if the log was only truncated. */
  readonly entry: Entry | undefined;
  /** Whether the entry is committed, and no leader that the node may follow can lack it. */
  readonly isCommitted: boolean;
  /**
   * Whether the entry is committed, but in a term that the node has not reached, and an earlier leader had
   * another entry there.
   */
  readonly isCommittedLater: boolean;
  /** Whether the node has acknowledged the entry to the leader of its current term. */
  readonly isAcknowledged: boolean;
  readonly how: 'commit-known' | 'commit-unknown' | 'by-snapshot';
}

export interface LogDivergence {
  /** The entry whose index and term another log had before. `first` describes that log's entry. */
  readonly entry: Entry;
  readonly first: FirstSeenEntry;
  /** This log's entry at the first index where the two logs differ. `other` is the other log's. */
  readonly own: Entry;
  readonly other: Entry;
}

/** Checks and records a change of a node's log from index `from` on. */
export function noteLogChange(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
  from: LogIndex,
): void {
  if (from <= before.lastIndex) {
    checker.rules.overwriting(host, node, before, from);
    findRemoval(checker, host, node, before, from);
    checker.rules.overwritten(host, node, before, from);
  }
  noteEntries(checker, host, node, from);
}

/**
 * Raises `entryRemoved` for the first entry that a call has removed. An entry that was rewritten unchanged
 * does not count.
 */
function findRemoval(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
  from: LogIndex,
): void {
  let chain = host.observed.chain[from - 1];
  for (let index = from; index <= before.lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry !== undefined) chain = chainedHashAfter(chain, entry);
    if (entry !== undefined && chain === host.observed.chain[index]) continue;
    const isKnown = index <= before.commitIndex;
    const isBelieved =
      checker.claim.isTrusted || checker.committed.at(index)?.chain === host.observed.chain[index];
    const isCommitted = (isKnown && isBelieved) || wasCommitted(checker, host, node, index);
    const how = isKnown ? 'commit-known' : 'commit-unknown';
    return noteRemoval(checker, host, node, { index, isCommitted, how });
  }
}

/**
 * Raises `entryRemoved` if installing a snapshot has dropped any of the entries `from` to `to`, which it does
 * not cover.
 */
export function noteSnapshotInstalled(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  from: LogIndex,
  to: LogIndex,
): void {
  const how = 'by-snapshot';
  const { log } = node;
  for (let index = from; index <= to; index++) {
    if (!wasCommitted(checker, host, node, index)) {
      if (log.lastIndex < to)
        noteRemoval(checker, host, node, { index: log.lastIndex + 1, isCommitted: false, how });
      return;
    }
    if (!log.holds(index, checker.committed.term[index]))
      return noteRemoval(checker, host, node, { index, isCommitted: true, how });
  }
}

function noteRemoval(
  { promisedTerm, promisedIndex, rules, committed }: SafetyChecker,
  host: HostView,
  node: NodeView,
  removal: Pick<RemovedEntry, 'index' | 'isCommitted' | 'how'>,
): void {
  const { id } = host;
  const { index } = removal;
  const isAcknowledged = promisedTerm[id] === node.currentTerm && index <= promisedIndex[id];
  const isCommittedLater =
    !removal.isCommitted &&
    index < committed.length &&
    committed.chain[index] === host.observed.chain[index];
  const entry = node.log.entryAt(index);
  rules.entryRemoved(host, node, { ...removal, entry, isAcknowledged, isCommittedLater });
  if (isAcknowledged && !removal.isCommitted) promisedIndex[id] = index - 1;
}

/** Whether the node's entry at `index` was committed, and no leader that it may follow has another there. */
function wasCommitted(
  { committed, seen }: Ledger,
  host: HostView,
  node: NodeView,
  index: LogIndex,
): boolean {
  const known = committed.at(index);
  if (known === undefined || known.chain !== host.observed.chain[index]) return false;
  if (known.inTerm <= Math.max(node.currentTerm, host.disk.term)) return true;
  return !seen.hasTermAt(index, (term) => term !== known.term && term < known.inTerm);
}

/** Updates the hashes and configurations of a log, and compares it with all earlier logs. */
export function noteEntries(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  from: LogIndex,
): void {
  const { lastIndex } = node.log;
  const { configurations } = host.observed;
  if (host.observed.chain.length > lastIndex + 1)
    host.observed.chain = host.observed.chain.slice(0, lastIndex + 1);
  while (configurations.length > 1 && configurations[configurations.length - 1].index >= from) {
    configurations.pop();
  }
  let differs = false;
  for (let index = from; index <= lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry === undefined) continue;
    const previous = host.observed.chain[index - 1];
    const known = checker.seen.sharedChain(previous, entry);
    const chain = known ?? chainedHashAfter(previous, entry);
    host.observed.chain[index] = chain;
    const first = known ?? checker.seen.chainFirstSeen(previous, entry, chain, host.id);
    if (first !== undefined && first !== chain && !differs) {
      differs = true;
      noteDivergence(checker, host, node, entry);
    }
    if (entry.kind === 'configuration')
      noteConfiguration(checker, host, node, entry, first === undefined);
  }
}

function noteDivergence(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  entry: Entry,
): void {
  const { seen, rules } = checker;
  const first = seen.at(entry.index, entry.term);
  if (first === undefined) return;
  // Walk back to the first index at which the two logs differ.
  let own = entry;
  let other = first;
  while (other.previous !== host.observed.chain[own.index - 1]) {
    const ownBefore = node.log.entryAt(own.index - 1);
    const otherBefore = seen.withChain(own.index - 1, other.previous);
    if (ownBefore === undefined || otherBefore === undefined) break;
    own = ownBefore;
    other = otherBefore;
  }
  const divergence = { entry, first, own, other: other.entry };
  if (!deferDivergence(checker, host, divergence)) rules.logsDiverge(host, node, divergence);
}

/**
 * Forgets the entries that a crashing node has created, but not stored, sent or committed. They leave no
 * trace, so the node may reuse their index and term if it resumes leading the same term.
 */
export function forgetUnsent(
  { seen, sentEarly, committed, world }: Ledger,
  { id, disk }: HostView,
): void {
  for (const { index, term } of disk.pending.flatMap(({ entries }) => entries)) {
    const hasLeft =
      index <= (sentEarly.get(term) ?? 0) ||
      committed.at(index)?.term === term ||
      world.nodes.some((one) => one.disk.writtenAt(index)?.term === term);
    if (!hasLeft && seen.at(index, term)?.by === id) seen.forget(index, term);
  }
}

/** Describes, for a report, what a log has at an index where an entry of the term `expected` should be. */
export function logText({ core }: HostView, index: LogIndex, expected?: Term): string {
  const entry = core?.log.entryAt(index);
  if (entry === undefined) return `its log ends at index ${core?.log.lastIndex ?? 0}`;
  if (entry.term === expected) return `its log has another entry there, ${entryText(entry)}`;
  return `its log has ${positionName(index, entry.term)} there`;
}

export function isCommittedSnapshot({ committed }: Ledger, { index, term }: Snapshot): boolean {
  return committed.at(index)?.term === term;
}

/** The fact that says whether a node has a snapshot. */
export function snapshotFact({ core }: HostView): string {
  return (core?.snapshot ?? null) === null ? 'without-snapshot' : 'with-snapshot';
}
