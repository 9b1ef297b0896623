// Explains why a member lags behind its leader, from the messages between the two.

import type { NodeId } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isRunning } from '../node/simulated-host.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import type { RunningHostView } from './seen.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** What a member needs from its leader, what it is sent, and whether it answers. */
export function explainLagFromMessages(
  world: CheckedWorld,
  leader: RunningHostView,
  member: NodeView,
): Reason {
  const { log } = leader.core;
  const needsSnapshot = needsCompactedEntries(member, leader.core);
  const nodes = [leader.id, member.id];
  const lack = needsSnapshot ? 'snapshot' : 'entries';
  const hasLog = member.log.holds(log.lastIndex, log.lastTerm);
  return [
    needsSnapshot ? clause('dropped', nodes, { index: log.baseIndex }) : undefined,
    hasLog
      ? sentCommitIndexClause(world, leader, member)
      : lastSentClause(world, leader, member.id, lack),
    silentFollowerClause(world, leader, member.id),
  ].filter((each) => each !== undefined);
}

function needsCompactedEntries(
  member: NodeView,
  { log: { baseIndex, baseTerm } }: NodeView,
): boolean {
  return member.commitIndex < baseIndex && !member.log.holds(baseIndex, baseTerm);
}

/** Whether more than a minimum election timeout has passed since `tick`. Shorter silences are normal. */
function isOverElectionTimeoutAgo(
  { now }: CheckedWorld,
  { options }: RunningHostView,
  tick: number,
): boolean {
  return now - tick > options.electionTimeoutTicksMin;
}

function lastSentClause(
  world: CheckedWorld,
  leader: RunningHostView,
  id: NodeId,
  lack: 'snapshot' | 'entries',
): Clause | undefined {
  const offer = world.checks.offers.of(leader.core, id);
  const nodes = [leader.id, id];
  const sentAt = lack === 'snapshot' ? offer.snapshotAt : offer.entriesAt;
  if (sentAt >= 0 && !isOverElectionTimeoutAgo(world, leader, sentAt)) {
    // For the built-in Raft, `replicationModeReason` gives a more precise explanation.
    if (internalStateOf(leader.core) !== undefined) return undefined;
    return clause('last-sent', nodes, { lack, tick: sentAt });
  }
  const since = Math.max(sentAt, leader.diagnostics.roleSince);
  if (!isOverElectionTimeoutAgo(world, leader, since)) return undefined;
  const isRecent = (tick: number): boolean => !isOverElectionTimeoutAgo(world, leader, tick);
  const other = isRecent(offer.snapshotAt) ? 'snapshots' : 'heartbeats';
  const sent = isRecent(offer.entriesAt) ? 'entries' : other;
  return (
    silentLeaderClause(world, leader, id) ?? clause('withholds', nodes, { lack, sent, tick: since })
  );
}

function silentLeaderClause(
  world: CheckedWorld,
  leader: RunningHostView,
  id: NodeId,
): Clause | undefined {
  const { appendAt, snapshotAt } = world.checks.offers.of(leader.core, id);
  const tick = Math.max(appendAt, snapshotAt, leader.diagnostics.roleSince);
  return isOverElectionTimeoutAgo(world, leader, tick)
    ? clause('sends-nothing', [leader.id, id], { tick })
    : undefined;
}

function sentCommitIndexClause(
  world: CheckedWorld,
  leader: RunningHostView,
  member: NodeView,
): Clause | undefined {
  if (member.commitIndex >= leader.core.commitIndex) return undefined;
  const { commitIndex: index, commitAt: tick } = world.checks.offers.of(leader.core, member.id);
  const dueAt = world.checker.commitOf(member.commitIndex + 1)?.tick ?? world.now;
  const isOverdue =
    index > 0 &&
    isOverElectionTimeoutAgo(world, leader, Math.max(dueAt, leader.diagnostics.roleSince));
  const isTold = index > member.commitIndex && !isOverElectionTimeoutAgo(world, leader, tick);
  const told = clause('told-commit', [leader.id, member.id], { index, tick, isTold });
  return silentLeaderClause(world, leader, member.id) ?? (isOverdue ? told : undefined);
}

function silentFollowerClause(
  world: CheckedWorld,
  leader: RunningHostView,
  id: NodeId,
): Clause | undefined {
  const tick = Math.max(leader.transport.answeredAt[id] ?? 0, leader.diagnostics.roleSince);
  const isSilent =
    isOverElectionTimeoutAgo(world, leader, tick) &&
    silentLeaderClause(world, leader, id) === undefined;
  return isSilent ? clause('no-response', [id, leader.id], { tick }) : undefined;
}

/**
 * Explains that a member installed no snapshot because it needed none. Empty if the member is still behind,
 * since the lag is then the better explanation.
 */
export function whyNoSnapshot(world: CheckedWorld, id: NodeId): readonly Reason[] {
  const leader = world.leader();
  const host = world.node(id);
  if (leader === undefined || !isRunning(host) || host.hasOpaqueDisk) return [];
  if (leader === host)
    return oneReasonPerClause(clause('leads', [id], { term: leader.core.currentTerm }));
  const { log, snapshot, commitIndex } = leader.core;
  if (needsCompactedEntries(host.core, leader.core) || host.core.commitIndex < commitIndex)
    return [];
  const { baseIndex: base } = log;
  const isInexact =
    leader.compaction.toldToDrop > base && !world.raft.about.can.has('exact-snapshots');
  const isFromLog =
    !host.events.counts.has('snapshot-installed') &&
    host.core.log.lastIndex > 0 &&
    log.holds(host.core.log.lastIndex, host.core.log.lastTerm);
  return [
    [
      isFromLog
        ? clause('caught-up-by-log', [id], { index: host.core.log.lastIndex })
        : clause('needs-no-snapshot', [id]),
      isInexact
        ? clause('compacts-inexactly', [leader.id, id], {
            base,
            index: leader.compaction.toldToDrop,
          })
        : clause('keeps-log', [leader.id, id], { base, covered: snapshot?.index ?? 0 }),
    ],
  ];
}
