// Notes in the ledger how logs change: their chained hashes, and what they lose.

import type { Entry, LogIndex, Snapshot, Term } from '../../../../core/index.ts';
import { entryText } from '../../../common/text/describe-entry.ts';
import { positionName } from '../../../common/endpoint.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Before } from '../../../server/before.ts';
import type { Server } from '../../../server/server.ts';
import type { SafetyChecker } from '../checker.ts';
import { noteConfiguration } from './configurations.ts';
import { deferDivergence } from './kept-entries.ts';
import type { Ledger } from '../ledger.ts';
import { chainAfter, type Seen } from './seen-entries.ts';

export interface Removal {
  readonly index: LogIndex;
  /** What the log has there now. */
  readonly entry: Entry | undefined;
  /** Whether the entry is committed, and no leader that the node may follow can lack it. */
  readonly isCommitted: boolean;
  /** Whether it is committed, but the node may follow an earlier leader that had another entry there. */
  readonly isCommittedLater: boolean;
  /** Whether the node has acknowledged it to the leader of its present term. */
  readonly isAcknowledged: boolean;
  readonly how: 'commit-known' | 'commit-unknown' | 'by-snapshot';
}

export interface Divergence {
  /** The entry whose index and term the `first` log with that position had. */
  readonly entry: Entry;
  readonly first: Seen;
  /** The entries of the two logs where they part. */
  readonly own: Entry;
  readonly other: Entry;
}

/** A log changed from `from` on. */
export function noteLogChange(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  before: Before,
  from: LogIndex,
): void {
  if (from <= before.lastIndex) {
    checker.rules.overwriting(server, node, before, from);
    findRemoval(checker, server, node, before, from);
    checker.rules.overwritten(server, node, before, from);
  }
  noteEntries(checker, server, node, from);
}

/** Entries that were replaced by equal ones are not removed. */
function findRemoval(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  before: Before,
  from: LogIndex,
): void {
  let chain = server.chain[from - 1];
  for (let index = from; index <= before.lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry !== undefined) chain = chainAfter(chain, entry);
    if (entry !== undefined && chain === server.chain[index]) continue;
    const isKnown = index <= before.commitIndex;
    const isBelieved =
      checker.claim.isTrusted || checker.committed.at(index)?.chain === server.chain[index];
    const isCommitted = (isKnown && isBelieved) || wasCommitted(checker, server, node, index);
    const how = isKnown ? 'commit-known' : 'commit-unknown';
    return noteRemoval(checker, server, node, { index, isCommitted, how });
  }
}

/** A snapshot has replaced a log that went on from `from` to `to`. */
export function noteInstalled(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  from: LogIndex,
  to: LogIndex,
): void {
  const how = 'by-snapshot';
  const { log } = node;
  for (let index = from; index <= to; index++) {
    if (!wasCommitted(checker, server, node, index)) {
      if (log.lastIndex < to)
        noteRemoval(checker, server, node, { index: log.lastIndex + 1, isCommitted: false, how });
      return;
    }
    if (!log.holds(index, checker.committed.term[index]))
      return noteRemoval(checker, server, node, { index, isCommitted: true, how });
  }
}

function noteRemoval(
  { promisedTerm, promisedIndex, rules, committed }: SafetyChecker,
  server: Server,
  node: NodeView,
  removal: Pick<Removal, 'index' | 'isCommitted' | 'how'>,
): void {
  const { id } = server;
  const { index } = removal;
  const isAcknowledged = promisedTerm[id] === node.currentTerm && index <= promisedIndex[id];
  const isCommittedLater =
    !removal.isCommitted &&
    index < committed.length &&
    committed.chain[index] === server.chain[index];
  const entry = node.log.entryAt(index);
  rules.entryRemoved(server, node, { ...removal, entry, isAcknowledged, isCommittedLater });
  if (isAcknowledged && !removal.isCommitted) promisedIndex[id] = index - 1;
}

/** Whether the node's entry at `index` was committed, and no leader that it may follow has another there. */
function wasCommitted(
  { committed, seen }: Ledger,
  server: Server,
  node: NodeView,
  index: LogIndex,
): boolean {
  const known = committed.at(index);
  if (known === undefined || known.chain !== server.chain[index]) return false;
  if (known.inTerm <= Math.max(node.currentTerm, server.disk.term)) return true;
  return !seen.hasTermAt(index, (term) => term !== known.term && term < known.inTerm);
}

/** Updates the hashes and configurations of a log, and compares it with all earlier logs. */
export function noteEntries(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  from: LogIndex,
): void {
  const { lastIndex } = node.log;
  const { configurations } = server;
  if (server.chain.length > lastIndex + 1) server.chain = server.chain.slice(0, lastIndex + 1);
  while (configurations.length > 1 && configurations[configurations.length - 1].index >= from) {
    configurations.pop();
  }
  let differs = false;
  for (let index = from; index <= lastIndex; index++) {
    const entry = node.log.entryAt(index);
    if (entry === undefined) continue;
    const previous = server.chain[index - 1];
    const known = checker.seen.sharedChain(previous, entry);
    const chain = known ?? chainAfter(previous, entry);
    server.chain[index] = chain;
    const first = known ?? checker.seen.chainFirstSeen(previous, entry, chain, server.id);
    if (first !== undefined && first !== chain && !differs) {
      differs = true;
      noteDivergence(checker, server, node, entry);
    }
    if (entry.kind === 'configuration')
      noteConfiguration(checker, server, node, entry, first === undefined);
  }
}

function noteDivergence(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  entry: Entry,
): void {
  const { seen, rules } = checker;
  const first = seen.at(entry.index, entry.term);
  if (first === undefined) return;
  // Go back to where the two logs part.
  let own = entry;
  let other = first;
  while (other.previous !== server.chain[own.index - 1]) {
    const ownBefore = node.log.entryAt(own.index - 1);
    const otherBefore = seen.withChain(own.index - 1, other.previous);
    if (ownBefore === undefined || otherBefore === undefined) break;
    [own, other] = [ownBefore, otherBefore];
  }
  const divergence = { entry, first, own, other: other.entry };
  if (!deferDivergence(checker, server, divergence)) rules.logsDiverge(server, node, divergence);
}

/**
 * A node crashes. Its own entries that were not durable, sent or committed leave no trace, so it may
 * use their positions again if it leads the same term once more.
 */
export function forgetUnsent(
  { seen, sentEarly, committed, world }: Ledger,
  { id, disk }: Server,
): void {
  for (const { index, term } of disk.pending.flatMap(({ entries }) => entries)) {
    const hasLeft =
      index <= (sentEarly.get(term) ?? 0) ||
      committed.at(index)?.term === term ||
      world.nodes.some((one) => one.disk.writtenAt(index)?.term === term);
    if (!hasLeft && seen.at(index, term)?.by === id) seen.forget(index, term);
  }
}

/** What a log has at an index, where it should have another entry, of the term `expected`. */
export function logText({ core }: Server, index: LogIndex, expected?: Term): string {
  const entry = core?.log.entryAt(index);
  if (entry === undefined) return `its log ends at index ${core?.log.lastIndex ?? 0}`;
  if (entry.term === expected) return `its log has another entry there, ${entryText(entry)}`;
  return `its log has ${positionName(index, entry.term)} there`;
}

export function isCommittedSnapshot({ committed }: Ledger, { index, term }: Snapshot): boolean {
  return committed.at(index)?.term === term;
}

/** Where a node's state comes from, as a fact. */
export function originOf({ core }: Server): string {
  return (core?.snapshot ?? null) === null ? 'without-snapshot' : 'with-snapshot';
}
