// Notes in the ledger what is committed, and works out by which quorums a leader may have counted.

import type {
  Configuration,
  ConfigurationAt,
  Entry,
  LogIndex,
  NodeId,
} from '../../../core/index.ts';
import { hasMajority, isJoint, quorumOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import type { SafetyChecker } from './checker.ts';
import { stores } from './disks.ts';
import type { Ledger } from './ledger.ts';

export interface DoubtfulCommit {
  readonly entry: Entry;
  /** By any of which the leader may have counted. The first is the most likely one. */
  readonly configurations: readonly Configuration[];
  readonly isStored: (id: NodeId) => boolean;
  /** Whether a quorum of one of them has the entry on disk. */
  readonly isDurable: boolean;
}

/** A status shows another commitIndex. */
export function noteCommit(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  before: Before,
): void {
  checker.rules.commitIndexChanged(server, node, before);
  const { commitIndex, role, log } = node;
  if (commitIndex < before.commitIndex || commitIndex <= checker.committedIndex) return;
  const to = Math.min(commitIndex, log.lastIndex);
  const entry = log.entryAt(to);
  if (entry !== undefined && to > checker.givenIndex) {
    // A leader may have stepped down in the same call, or before its write let the commit show.
    const asLeader =
      role.kind === 'leader' ||
      before.role === 'leader' ||
      checker.wasElected(server.id, entry.term);
    checker.rules.committing(server, node, entry, asLeader);
    if (asLeader) weigh(checker, server, node, entry, before.lastIndex);
  }
  record(checker, server, node, to);
}

/** A leader tells a peer of a commit that its status does not show yet. */
export function noteAnnounced(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  index: LogIndex,
): void {
  const entry = node.log.entryAt(index);
  const known = checker.committedIndex;
  // A log that differs from the committed one is reported when a status shows its commit.
  if (entry === undefined || server.chain[known] !== checker.committed.chain[known]) return;
  if (index > checker.givenIndex) {
    checker.rules.committing(server, node, entry, true);
    weigh(checker, server, node, entry, node.log.lastIndex);
  }
  record(checker, server, node, index);
}

/** Adds a node's entries up to `to` to those that are committed. */
function record(
  checker: SafetyChecker,
  server: Server,
  { log, currentTerm }: NodeView,
  to: LogIndex,
): void {
  for (let index = checker.committedIndex + 1; index <= to; index++) {
    const entry = log.entryAt(index);
    checker.committed.push({
      term: entry?.term ?? 0,
      chain: server.chain[index],
      by: server.id,
      inTerm: currentTerm,
      tick: checker.world.now,
    });
    const configuration = entry?.configuration ?? null;
    if (configuration !== null) checker.configurations.push({ index, configuration });
  }
  checker.rules.committed(to, currentTerm);
}

/** `lastIndex`: the end of the leader's log before the call. */
function weigh(
  checker: SafetyChecker,
  server: Server,
  node: NodeView,
  entry: Entry,
  lastIndex: LogIndex,
): void {
  const newest = server.configurations.at(-1);
  const isPlain =
    newest !== undefined && newest.index <= lastIndex && !isJoint(newest.configuration);
  if (isPlain && isConfirmedByMost(checker.world, node, newest.configuration.voters, entry)) return;
  checker.rules.commitInDoubt(
    server,
    node,
    doubtfulCommit(checker, server, node, entry, lastIndex),
  );
}

/** The usual case, in a plain loop, because it runs for every commit. */
function isConfirmedByMost(
  { nodes, evidence }: Ledger['world'],
  leader: NodeView,
  voters: readonly NodeId[],
  entry: Entry,
): boolean {
  if (entry.term !== leader.currentTerm || evidence === undefined) return false;
  let count = 0;
  for (const id of voters) {
    if (id !== leader.id && evidence.acknowledged(leader, id) < entry.index) continue;
    if (stores(nodes[id], entry) && 2 * ++count > voters.length) return true;
  }
  return false;
}

function doubtfulCommit(
  ledger: Ledger,
  server: Server,
  node: NodeView,
  entry: Entry,
  lastIndex: LogIndex,
): DoubtfulCommit {
  const { nodes, raft } = ledger.world;
  const isStored = (id: NodeId): boolean => stores(nodes[id], entry);
  // The commit may have created the next configuration, so the one from before the call counts.
  const offset = server.configurations.findLastIndex((at) => at.index <= lastIndex);
  const configurations = [
    server.configurations[offset]?.configuration ?? node.configuration,
    ...neighbours(ledger, server, node, offset, entry.index),
  ];
  const isDurable = configurations.some((one) => quorumOf(raft.about)(one, isStored));
  return { entry, configurations, isStored, isDurable };
}

/** The configurations next to the one at `offset` by which the leader may have counted `index`. */
function neighbours(
  ledger: Ledger,
  { configurations }: Server,
  node: NodeView,
  offset: number,
  index: LogIndex,
): Configuration[] {
  // Applied in the same call, the next one may already have counted.
  if (ledger.world.raft.about.membersCountOn === 'apply') return [node.configuration];
  if (offset < 0) return [];
  const own = configurations[offset];
  const previous = configurations[offset - 1] as ConfigurationAt | undefined;
  // The same call may have appended others. What follows a joint one counts once a quorum has that.
  const found: Configuration[] = [];
  for (let at = offset; at + 1 < configurations.length; at++) {
    if (isOpenJoint(ledger, node, configurations[at])) break;
    found.push(configurations[at + 1].configuration);
  }
  if (previous === undefined || index > own.index) return found;
  // The old members may commit what precedes a change. If only one voter changes, they may also commit
  // the change itself, because each of their majorities meets each new one (thesis 4.1).
  const isSingle = !isJoint(own.configuration) && !isJoint(previous.configuration);
  return index < own.index || isSingle ? [...found, previous.configuration] : found;
}

function isOpenJoint(
  ledger: Ledger,
  { log }: NodeView,
  { index, configuration }: ConfigurationAt,
): boolean {
  const entry = log.entryAt(index);
  if (entry === undefined || index <= ledger.committedIndex || !isJoint(configuration))
    return false;
  return !hasMajority(configuration, (id) => stores(ledger.world.nodes[id], entry));
}

/** What may have misled a leader for which these nodes were enough. */
export function quorumFacts(configuration: Configuration, ids: readonly NodeId[]): string[] {
  if (isJoint(configuration)) return ['joint'];
  return 2 * ids.length > configuration.voters.length ? ['enough-with-non-voters'] : [];
}
