// Steers an election to one node, for the statement `elect`. It uses only legal faults: messages are lost,
// and the clocks of nodes that do not lead are stopped. No clock runs fast and no leader's clock stops, so
// leases stay valid, and no check needs an exemption. A leader is restarted only if nothing else makes it
// step down.

import { type Node, NOBODY, type NodeId } from '../../core/index.ts';
import { hasMajority, mayVote } from '../common/majority.ts';
import type { PacketFilter } from '../network/packet-filter.ts';
import { isRunning, type RunningHost, type SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { isReported } from '../common/declared/model.ts';
import { excludesFault } from '../common/declared/stage.ts';
import { stepDown } from './node-commands.ts';
import { crash, restart } from './nodes.ts';
import { dropsAgainstCandidates } from '../world/favour.ts';

/** Ticks in which an undisturbed node times out and is elected, with room to spare. */
export function electionRound({ nodes }: World): number {
  return 3 * Math.max(...nodes.map(({ options }) => options.electionTimeoutTicksMax));
}

/**
 * Sets the faults that help the node `id` win an election during the next tick. `ticks` have passed since the
 * steering began. A leader that blocks the election is deposed in every second round.
 */
export function favour(world: World, id: NodeId, ticks: number): void {
  const { network, nodes, now } = world;
  const round = Math.trunc(ticks / electionRound(world));
  if (ticks > 0 && ticks % (2 * electionRound(world)) === 0)
    for (const leader of blockingLeaders(world, id)) depose(world, leader);
  const rivals = nodes.filter((host) => host.id !== id);
  const to = rivals.map((host) => host.id);
  // Drop only the responses to rivals. Their vote requests still arrive, so the favoured node learns the term
  // to beat.
  const lost: PacketFilter[] = isReported(world.raft.about, 'messages')
    ? [
        { kind: 'pre-vote-response', to },
        { kind: 'vote-response', to },
      ]
    : dropsAgainstCandidates(world, id, rivals);
  for (const rival of rivals.filter(isRunning)) {
    if (rival.state === 'leader') lost.push(...dropsAgainstLeader(world, id, rival.core, round));
    else if (shouldStopRivalClock(rival, round)) {
      rival.clock.stopUntil(Math.max(rival.clock.stoppedUntil, now + 1));
    }
  }
  const rule = { action: 'drop', remaining: Infinity, since: now - ticks, caught: 0 } as const;
  network.rules = [
    ...network.rules.filter(({ isOfElection }) => isOfElection !== true),
    ...lost.map((filter) => ({ ...rule, filter, isOfElection: true })),
  ];
  nodes[id].clock.setFavoured(true);
  world.noteDisturbance();
}

/** Ends what `favour` began. The faults of the scenario stay. */
export function endFavour({ network, nodes, now }: World): void {
  network.rules = network.rules.filter(({ isOfElection }) => isOfElection !== true);
  for (const host of nodes) host.clock.setFavoured(false);
  for (const { clock } of nodes)
    if (now > 0 && clock.stoppedUntil === now) clock.stopUntil(now - 1);
}

/**
 * The packets to drop so that a rival leader loses its followers: client requests to it, and its own messages
 * once the favoured node has caught up.
 */
function dropsAgainstLeader(world: World, id: NodeId, leader: Node, round: number): PacketFilter[] {
  const requests = { kind: 'client-request', to: [leader.id] } as const;
  const { core } = world.node(id);
  if (core === null || !mayVote(core.configuration, id)) return [requests];
  const { hasOpaqueDisk, diagnostics } = world.node(leader.id);
  // If logs are not reported, allow one election timeout for the favoured node to catch up.
  const hasAll = hasOpaqueDisk
    ? core.leaderId === leader.id &&
      core.lastApplied >= leader.lastApplied &&
      world.now - diagnostics.roleSince > leader.options.electionTimeoutTicksMin
    : !isAhead(leader, core) && core.commitIndex >= leader.configurationIndex;
  const mayWin =
    round > 0 &&
    (hasOpaqueDisk
      ? round % 2 === 0 || (core.currentTerm >= leader.currentTerm && core.leaderId !== leader.id)
      : hasLogToWin(world, core));
  if (!hasAll && !mayWin) return [requests];
  // The leader has outlasted an election, so it ignores the term of a vote request (thesis 4.2.3). It learns that term
  // when the node rejects its heartbeat.
  const isSticky = core.currentTerm > leader.currentTerm + 1;
  const others = world.nodes.map((host) => host.id).filter((other) => other !== id);
  const link = { from: [leader.id], ...(isSticky && { to: others }) };
  if (!isReported(world.raft.about, 'messages')) return [requests, link];
  const kinds = ['append-request', 'snapshot-request'] as const;
  return [requests, ...kinds.map((kind) => ({ kind, ...link }))];
}

/** The rival leaders whose votes the node `id` needs: it can win with them, and cannot without them. */
export function blockingLeaders({ network, nodes }: World, id: NodeId): readonly RunningHost[] {
  const { core, isLive } = nodes[id];
  if (core === null || !isLive || !mayVote(core.configuration, id)) return [];
  const voters = nodes
    .filter(isRunning)
    .filter((voter) => voter.isLive && !isAhead(voter.core, core))
    .filter((voter) => !network.isCut(id, voter.id) && !network.isCut(voter.id, id));
  const leaders = voters.filter((voter) => voter.id !== id && voter.state === 'leader');
  const winsWith = (hosts: readonly SimulatedHost[]): boolean =>
    hasMajority(core.configuration, (voter) => hosts.includes(nodes[voter]));
  const isBlocked = winsWith(voters) && !winsWith(voters.filter((one) => !leaders.includes(one)));
  return isBlocked ? leaders : [];
}

/**
 * Makes a leader step down, or else restarts it. With pre-vote no term rises, and without
 * check-quorum no loss of messages makes a leader step down.
 */
function depose(world: World, { id, core }: RunningHost): void {
  const { about } = world.raft;
  if (core.options.checkQuorum) return;
  if (about.can.has('step-down')) stepDown(world, id);
  else if (!excludesFault(about, 'crashes')) {
    crash(world, id, '`elect` needs its vote, which it rejects while it leads');
    restart(world, id);
  }
}

/**
 * Whether a rival's clock stops, so that its term does not rise. A follower needs time to give up its
 * leader. Other nodes may need time too, for instance after a start, so later rounds stop fewer clocks.
 */
function shouldStopRivalClock({ core, state, disk }: RunningHost, round: number): boolean {
  // A candidate may need only this write to become the leader.
  if (round % 3 === 2 || disk.pending.length > 0) return false;
  return state === 'candidate' || (round % 3 === 0 && core.leaderId === NOBODY);
}

/** Whether the logs of a majority of running nodes allow them to vote for a node. */
export function hasLogToWin({ nodes }: World, node: Node): boolean {
  return hasMajority(node.configuration, (id) => {
    const voter = nodes.at(id)?.core ?? null;
    return voter !== null && !isAhead(voter, node);
  });
}

/** Whether one log is more up to date than another (5.4.1). */
export function isAhead({ log }: Node, { log: other }: Node): boolean {
  return (log.lastTerm - other.lastTerm || log.lastIndex - other.lastIndex) > 0;
}
