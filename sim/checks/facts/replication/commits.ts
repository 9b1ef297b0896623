// Records commits in the ledger, and raises the events by which the rules check each new commit.

import type { Configuration, Entry, LogIndex, NodeId } from '../../../../core/index.ts';
import { isJoint, isMember, commitQuorumTestOf } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { writtenMembersOf } from '../../../common/written-members.ts';
import type { Before } from '../../../node/before.ts';
import type { SafetyChecker } from '../checker.ts';
import { commitConfigurationsFor } from './commit-quorums.ts';
import { hasStoredEntry } from './disks.ts';
import type { Ledger } from '../ledger.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

export interface CommitToVerify {
  readonly entry: Entry;
  /** The configurations whose quorum the leader may have used. The most likely is first. */
  readonly configurations: readonly Configuration[];
  readonly isStored: (id: NodeId) => boolean;
  /** Whether a quorum of one of those configurations has the entry on disk. */
  readonly isDurable: boolean;
  /** False if a follower applies the entry, although no leader is known to have committed it. */
  readonly byLeader: boolean;
}

/** Checks and records a change of the commitIndex in a node's status. */
export function noteCommit(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
): void {
  checker.rules.commitIndexChanged(host, node, before);
  const { commitIndex } = node;
  if (commitIndex >= before.commitIndex && commitIndex > checker.committedIndex)
    noteNewCommit(checker, host, node, before);
}

/** Checks and records a commit that the ledger first learns of from a node's status. */
function noteNewCommit(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  before: ReadOnly<Before>,
): void {
  const { claim, rules } = checker;
  const { commitIndex, role, log } = node;
  if (!claim.isTrusted && !containsCommittedLog(checker, host)) return;
  const to = Math.min(commitIndex, log.lastIndex);
  const entry = log.entryAt(to);
  if (entry === undefined) return recordCommitted(checker, host, node, to);
  if (isBootstrapEntry(checker, node, entry)) {
    rules.exempt('no-leader-committed/first-entries');
    return recordCommitted(checker, host, node, to);
  }
  // A leader may have stepped down in the same call, or before its write let the commit show.
  const asLeader =
    role.kind === 'leader' || before.role === 'leader' || checker.wasElected(host.id, entry.term);
  claim.begin(host, to);
  rules.committing(host, node, entry, asLeader);
  if (asLeader) verifyCommitQuorum(checker, host, node, entry, before.lastIndex);
  if (claim.end() || claim.isTrusted) return recordCommitted(checker, host, node, to);
  const by = commitConfigurationsFor(checker, host, node, to, before.lastIndex);
  checker.doubtedCommit[host.id] = { index: to, lastIndex: before.lastIndex, by };
}

/** Checks and records a commit that the ledger first learns of from the leaderCommit of an AppendEntries. */
export function noteAnnouncedCommit(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  index: LogIndex,
): void {
  const entry = node.log.entryAt(index);
  if (entry === undefined || !containsCommittedLog(checker, host)) return;
  if (index > checker.givenIndex) {
    checker.rules.committing(host, node, entry, true);
    if (checker.claim.isTrusted) verifyCommitQuorum(checker, host, node, entry, node.log.lastIndex);
    else verifyActedOnCommit(checker, host, node, entry, true);
  }
  recordCommitted(checker, host, node, index);
}

/** Checks and records a commit that the ledger first learns of because a node applies the entry. */
export function noteApplied(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  entry: Entry,
): void {
  const { index, term } = entry;
  if (!containsCommittedLog(checker, host)) return;
  const byLeader = node.role.kind === 'leader' || checker.wasElected(host.id, term);
  if (!isBootstrapEntry(checker, node, entry))
    verifyActedOnCommit(checker, host, node, entry, byLeader);
  if (node.log.termAt(index) === term) recordCommitted(checker, host, node, index);
}

/**
 * Whether a node's log contains the whole committed log. Other rules report a node that commits or applies a
 * different entry.
 */
function containsCommittedLog(
  { committedIndex, committed }: Ledger,
  { observed: { chain } }: HostView,
): boolean {
  return chain[committedIndex] === committed.chain[committedIndex];
}

/**
 * Whether an entry is part of the bootstrap log, which needs no leader. A library may write one such
 * configuration for each initial member.
 */
function isBootstrapEntry(
  ledger: Ledger,
  { isMirror, role, log }: NodeView,
  entry: Entry,
): boolean {
  const { index, kind } = entry;
  if (index <= ledger.givenIndex) return true;
  if (
    isMirror !== true ||
    kind !== 'configuration' ||
    role.kind === 'leader' ||
    ledger.elections > 0
  )
    return false;
  // The statement `recover` writes its configuration at the end of the log.
  if (ledger.generation > 0) return true;
  const first = ledger.world.nodes[0].identity.initialConfiguration;
  const voters = votersIn(entry);
  if (voters === undefined)
    return index <= ledger.givenIndex + first.voters.length + first.learners.length;
  const earlier = votersIn(log.entryAt(index - 1)) ?? [];
  return voters.every((id) => isMember(first, id)) && earlier.every((id) => voters.includes(id));
}

function votersIn(entry: Entry | undefined): readonly NodeId[] | undefined {
  return entry && (entry.configuration ?? writtenMembersOf(entry))?.voters;
}

/** Adds a node's entries up to `to` to those that are committed. */
function recordCommitted(
  checker: SafetyChecker,
  host: HostView,
  { log, currentTerm }: NodeView,
  to: LogIndex,
): void {
  for (let index = checker.committedIndex + 1; index <= to; index++) {
    const entry = log.entryAt(index);
    checker.committed.push({
      term: entry?.term ?? 0,
      chain: host.observed.chain[index],
      by: host.id,
      inTerm: currentTerm,
      tick: checker.world.now,
    });
    const configuration = entry?.configuration ?? null;
    if (configuration !== null) checker.configurations.push({ index, configuration });
  }
  checker.rules.committed(to, currentTerm);
}

/**
 * Raises `commitInDoubt`, unless a simple majority has stored and acknowledged the entry in the leader's
 * term. `lastIndex` is the end of the leader's log before the call.
 */
function verifyCommitQuorum(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  entry: Entry,
  lastIndex: LogIndex,
): void {
  const newest = host.observed.configurations.at(-1);
  const isPlain =
    newest !== undefined && newest.index <= lastIndex && !isJoint(newest.configuration);
  if (
    isPlain &&
    isStoredAndAckedByMajority(checker.world, node, newest.configuration.voters, entry)
  )
    return;
  const configurations = commitConfigurationsFor(checker, host, node, entry.index, lastIndex);
  checker.rules.commitInDoubt(host, node, commitToVerify(checker, entry, configurations, true));
}

/**
 * Raises `commitInDoubt` when a node announces or applies an entry. The node may have committed it earlier,
 * so its configurations of that time count too.
 */
function verifyActedOnCommit(
  checker: SafetyChecker,
  host: HostView,
  node: NodeView,
  entry: Entry,
  byLeader: boolean,
): void {
  const doubted = checker.doubtedCommit[host.id];
  const { index } = entry;
  const isDoubted = doubted !== undefined && index <= doubted.index;
  const lastIndex = isDoubted ? doubted.lastIndex : node.log.lastIndex;
  const configurations = [
    ...(isDoubted ? doubted.by : []),
    ...commitConfigurationsFor(checker, host, node, index, lastIndex),
  ];
  // No leader's status shows when the commit happened. The entry may itself be a membership change, so the
  // configuration before it counts too.
  if (!byLeader || index > node.commitIndex)
    configurations.push(...commitConfigurationsFor(checker, host, node, index, index - 1));
  checker.rules.commitInDoubt(host, node, commitToVerify(checker, entry, configurations, byLeader));
}

/**
 * Whether a majority has stored and acknowledged an entry of the leader's term. A plain loop, because it runs
 * for every commit.
 */
function isStoredAndAckedByMajority(
  { nodes, evidence }: Ledger['world'],
  leader: NodeView,
  voters: readonly NodeId[],
  entry: Entry,
): boolean {
  if (entry.term !== leader.currentTerm || evidence === undefined) return false;
  let count = 0;
  for (const id of voters) {
    if (id !== leader.id && evidence.acknowledged(leader, id) < entry.index) continue;
    if (hasStoredEntry(nodes[id], entry) && !nodes[id].disk.wiped && 2 * ++count > voters.length)
      return true;
  }
  return false;
}

function commitToVerify(
  { world: { nodes, raft } }: Ledger,
  entry: Entry,
  configurations: readonly Configuration[],
  byLeader: boolean,
): CommitToVerify {
  const isStored = (id: NodeId): boolean => hasStoredEntry(nodes[id], entry);
  const isDurable = configurations.some((one) => commitQuorumTestOf(raft.about)(one, isStored));
  return { entry, configurations, isStored, isDurable, byLeader };
}

/**
 * Facts on why a leader may have mistaken `ids` for a quorum: its configuration is joint, or it counted
 * non-voters.
 */
export function quorumFacts(configuration: Configuration, ids: readonly NodeId[]): string[] {
  if (isJoint(configuration)) return ['joint'];
  return 2 * ids.length > configuration.voters.length ? ['enough-with-non-voters'] : [];
}
