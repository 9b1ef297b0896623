// Explains why a leader does not commit, and why other nodes lack its entries.

import { majorityOf, type NodeId } from '../../core/index.ts';
import { designOf } from '../common/declared/design.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isRunning } from '../node/simulated-host.ts';
import { recentStepDownClause } from './elections.ts';
import { explainLagFromMessages } from './lag.ts';
import { type RpcExchange, linkObstacle, unreliableLinkClause, nodeObstacle } from './links.ts';
import { voterGroupsOf, whyNoQuorum } from './quorum.ts';
import { type Clause, clause, type Reason, oneReasonPerClause } from './reason.ts';
import { commitEventOf, knownMatchIndex, roleEvent, type RunningHostView } from './seen.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** What keeps a leader from bringing its log to all members. */
export function whyUnreplicated(world: CheckedWorld, leader: RunningHostView): readonly Reason[] {
  const { core } = leader;
  const running: readonly RunningHostView[] = world.nodes.filter(isRunning);
  const leading = (code: 'leads' | 'still-leads', host: RunningHostView): Clause =>
    clause(code, [host.id], { term: host.core.currentTerm }, roleEvent(host));
  const own = nodeObstacle(leader);
  const role = internalStateOf(core)?.role;
  // List the members here: a planted bug may drop one from the leader's targets, or from `membersOf`.
  const targets = role?.kind === 'leader' ? role.targets : [];
  const { voters, outgoing, learners } = core.configuration;
  const members = [...voters, ...outgoing, ...learners].sort((one, other) => one - other);
  const peers = [...new Set([...targets, ...members])];
  return [
    own && [leading('leads', leader), own],
    whyLeaderCannotCommit(world, leader),
    whyUncommitted(world, leader),
    ...peers.map((id) => whyBehind(world, leader, id)),
    ...oneReasonPerClause(...running.map((host) => recentStepDownClause(world, host))),
    ...running
      .filter((rival) => rival !== leader && rival.core.role.kind === 'leader')
      .map((rival) => [leading('still-leads', rival), leading('leads', leader)]),
  ].filter((reason) => reason !== undefined);
}

/** Explains why a leader cannot commit at all: another node has a higher term, or no quorum is running. */
export function whyLeaderCannotCommit(
  world: CheckedWorld,
  { id, core, identity }: RunningHostView,
): Reason | undefined {
  const peers = world.nodes.filter((each) => each.identity.generation === identity.generation);
  const termOf = (host: HostView): number => host.core?.currentTerm ?? host.disk.term;
  const term = Math.max(...peers.map(termOf));
  if (term <= core.currentTerm) {
    return whyNoQuorum(world, core.configuration, (voters) => commitQuorumSize(world, voters));
  }
  const ahead = peers.filter((each) => termOf(each) === term).map((each) => each.id);
  return [
    clause(
      'stale-leader',
      [id, ...ahead],
      { ahead, term, own: core.currentTerm },
      { kind: 'term', node: ahead[0] },
    ),
  ];
}

function commitQuorumSize(world: CheckedWorld, voters: readonly NodeId[]): number {
  const isHalf = designOf(world.raft.about).commitQuorum === 'half';
  return isHalf ? Math.ceil(voters.length / 2) : majorityOf(voters);
}

function whyUncommitted(world: CheckedWorld, leader: RunningHostView): Reason | undefined {
  const { id, core } = leader;
  const { log, currentTerm: own } = core;
  const index = core.commitIndex + 1;
  const term = log.termAt(index);
  if (term === undefined) return undefined;
  const entry = {
    index,
    term,
    own,
    isCommitted: commitEventOf(world, { index, term }) !== undefined,
  };
  const event = { kind: 'append', node: id, index } as const;
  const halves = voterGroupsOf(core.configuration);
  for (const { voters, half } of halves) {
    const holders = voters.filter((voter) => knownMatchIndex(world, core, voter) >= index);
    const needed = commitQuorumSize(world, voters);
    if (holders.length >= needed) continue;
    const details = voters
      .filter((voter) => !holders.includes(voter))
      .map((voter) =>
        voter === id
          ? (nodeObstacle(leader) ?? clause('not-durable', [id]))
          : (followerObstacle(world, core, voter) ?? clause('unacknowledged', [voter])),
      );
    return [
      clause('few-copies', [id], { ...entry, voters, half, holders, needed }, event),
      ...details,
    ];
  }
  const hasOwn = (voter: NodeId): boolean =>
    log.termAt(knownMatchIndex(world, core, voter)) === own;
  if (
    halves.every(({ voters }) => voters.filter(hasOwn).length >= commitQuorumSize(world, voters))
  ) {
    return [clause('commit-overdue', [id], entry, event)];
  }
  return [clause(log.lastTerm < own ? 'no-own-entry' : 'own-entry-open', [id], entry, event)];
}

/** What keeps a node from taking a leader's entries; undefined if nothing is known to. */
export function followerObstacle(
  world: CheckedWorld,
  leader: NodeView,
  id: NodeId,
): Clause | undefined {
  const exchange: RpcExchange = {
    from: leader.id,
    to: id,
    term: leader.currentTerm,
    topics: ['append', 'snapshot'],
  };
  const obstacle = linkObstacle(world, exchange);
  if (obstacle !== undefined) return obstacle;
  const { core, options, diagnostics } = world.nodes[id];
  const nodes = [id, leader.id];
  const refused =
    diagnostics.appendRefused?.leader === leader.id ? diagnostics.appendRefused : undefined;
  const event = { kind: 'refuse', node: id, tick: refused?.tick } as const;
  if (refused?.reason === 'checksum-mismatch') return clause('bad-checksum', nodes, refused, event);
  if ((core?.currentTerm ?? 0) > leader.currentTerm)
    return clause('left-term', nodes, undefined, { kind: 'term', node: id });
  const index = Math.min(
    knownMatchIndex(world, leader, id),
    world.evidence.acknowledged(leader, id),
  );
  if (index > (core?.log.lastIndex ?? 0)) {
    return clause(
      'lost-entries',
      nodes,
      { index },
      { kind: 'fault', node: id, verbs: ['wipe', 'disk-loses', 'crash'] },
    );
  }
  const isRecent =
    refused !== undefined && world.now - refused.tick <= options.electionTimeoutTicksMin;
  return (
    unreliableLinkClause(world, exchange) ??
    (isRecent ? clause('append-refused', nodes, refused, event) : undefined)
  );
}

function whyBehind(world: CheckedWorld, leading: RunningHostView, id: NodeId): Reason | undefined {
  const leader = leading.core;
  const host = world.nodes.at(id);
  if (host === undefined) return [clause('absent', [id])];
  const node: NodeView | null = host.core;
  const isEqual =
    node?.log.lastIndex === leader.log.lastIndex &&
    node.log.lastTerm === leader.log.lastTerm &&
    node.commitIndex === leader.commitIndex &&
    node.currentTerm === leader.currentTerm;
  if (isEqual) {
    const { lastApplied: applied, commitIndex: index } = node;
    return applied < index ? [clause('apply-lags', [id], { applied, index })] : undefined;
  }
  const last = node?.log.lastIndex ?? host.disk.readableIndex;
  const head = clause('behind', [id, leader.id], {
    last,
    commit: node?.commitIndex,
    leaderLast: leader.log.lastIndex,
    leaderCommit: leader.commitIndex,
  });
  const obstacle = followerObstacle(world, leader, id);
  const next = (leader.role.kind === 'leader' ? leader.role.nextIndex[id] : undefined) ?? 0;
  if (obstacle?.code === 'lost-entries' && next > last + 1)
    return [head, obstacle, clause('not-sent-again', [], { next })];
  const isUpToThem = obstacle === undefined || obstacle.code === 'append-refused';
  return [
    head,
    ...(obstacle === undefined ? [] : [obstacle]),
    ...(isUpToThem && node !== null ? explainLagFromMessages(world, leading, node) : []),
    ...replicationModeReason(leader, id),
  ];
}

function replicationModeReason(leader: NodeView, id: NodeId): Reason {
  const role = internalStateOf(leader)?.role;
  if (role?.kind !== 'leader') return [];
  const progress = role.peers[id];
  switch (progress?.flow) {
    case undefined:
      return [];
    case 'snapshot': {
      const { snapshot, offset } = progress;
      return [
        clause('sending-snapshot', [], {
          index: snapshot.index,
          offset,
          size: snapshot.data.length,
        }),
      ];
    }
    case 'probe':
      return [clause('probing', [], { next: role.nextIndex[id] ?? 1 })];
    case 'replicate': {
      const count = progress.inflight.length;
      return count === 0 ? [] : [clause('in-flight', [], { count })];
    }
  }
}
