// The timing requirement of paper section 5.6: messages and writes must be much faster than
// election timeouts. With other settings, a correct cluster may never make progress.

import { blocksOnWrites } from '../checks/design.ts';
import { designOf } from '../common/declared/design.ts';
import { type AppliedExemption, appliedExemption } from '../common/findings/gaps.ts';
import { hasMajority, isSoleVoter, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import {
  DECIDED_PERCENT_MIN,
  decidedElectionsPercent,
  longestTimeout,
  messageAndWriteTicks,
  usualRecoveryTicks,
} from './recovery-time.ts';
import { couldLead } from './electable.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';
import { isReported } from '../common/declared/model.ts';
import { isHeldUp } from '../checks/hold-ups.ts';

/**
 * Why the settings may keep a cluster without faults from recovering; undefined when they do not.
 * `candidates`: the nodes among `hosts` that may disturb each other's elections.
 */
export function timingExemption(
  world: CheckedWorld,
  hosts: readonly HostView[],
  candidates: readonly HostView[],
): AppliedExemption | undefined {
  if (hasNoElectionActivity(world, hosts)) return undefined;
  return (
    appliedExemption(
      'slow-messages',
      latencyReason(world, hosts) ??
        lateVotesReason(world, hosts) ??
        latePreVotesReason(world, hosts),
    ) ??
    appliedExemption('equal-timeouts', splitVoteReason(world, hosts, candidates)) ??
    appliedExemption(
      'short-terms',
      shortLeadershipReason(world, hosts) ?? slowSnapshotReason(hosts, world.network.latency.max),
    )
  );
}

/** Whether no node has led or campaigned for a long time, which no timing can explain. */
export function hasNoElectionActivity(world: CheckedWorld, hosts: readonly HostView[]): boolean {
  if (!isReported(world.raft.about, 'status')) return false;
  const since = world.now - RECENT_TIMEOUTS * longestTimeout(hosts);
  return hosts.every(
    (one) =>
      one.state === 'follower' &&
      one.diagnostics.roleSince < since &&
      !isHeldUp(world, one, ['write']),
  );
}

/** Whether one node has led for all the time that a recovery usually takes. */
export function hasSteadyLeader(world: CheckedWorld, hosts: readonly HostView[]): boolean {
  const leader = world.currentLeader();
  return (
    leader !== undefined &&
    world.now - leader.diagnostics.roleSince >= usualRecoveryTicks(world, hosts)
  );
}

/**
 * Explains how the slowest messages and writes break the timing requirement, or returns undefined if they
 * meet it. Unlike the hold-up `slow-messages`, this counts a whole election.
 */
export function latencyReason(world: CheckedWorld, hosts: readonly HostView[]): string | undefined {
  const message = world.network.latency.max;
  const write = world.settings.diskLatency.max;
  const least = Math.min(...hosts.map(({ options }) => options.electionTimeoutTicksMin));
  if (hosts.length === 1) {
    if (write < least) return undefined;
    return `a write may take ${write} ticks, and the shortest election timeout is ${least}: a candidate starts another election before its own vote is durable (paper section 5.6)`;
  }
  const election = 2 * message + 2 * write;
  if (election >= least) {
    return `an election may take ${election} ticks, two messages of up to ${message} and two writes of up to ${write}, and the shortest election timeout is ${least} (paper section 5.6)`;
  }
  const heartbeat = Math.max(...hosts.map(({ options }) => options.heartbeatTicks));
  const contact = heartbeat + 2 * message;
  if (contact > least) {
    return `a leader may wait ${contact} ticks for an answer, with a heartbeat every ${heartbeat} and messages of up to ${message}, and the shortest election timeout is ${least} (paper section 5.6)`;
  }
  return undefined;
}

/** How many of a candidate's latest terms are searched for votes that came too late. */
const RECENT_TERMS = 3;

/**
 * Explains a stall by votes that a quorum grants, but that may arrive after the candidate's RPC or longest
 * election timeout has expired. Otherwise undefined.
 *
 * A vote can take two messages and three writes. A candidate that blocks may start both timers before its own
 * write. A voter may store term and vote separately, if it blocks or handles the request as an RPC, even with
 * concurrent log writes. `rpcTimeout` is rounded, so the real limit may be half an election timeout less.
 */
function lateVotesReason(world: CheckedWorld, hosts: readonly HostView[]): string | undefined {
  const { rpcTimeout } = designOf(world.raft.about);
  const blocks = blocksOnWrites(world);
  if ((rpcTimeout === 0 && !blocks) || world.currentLeader() !== undefined) return undefined;
  const { votes, leaders } = world.checker;
  const ticks = 2 * world.network.latency.max + 3 * world.settings.diskLatency.max;
  for (const { id, name, core, options } of hosts) {
    const deadline = Math.floor(((2 * rpcTimeout - 1) * options.electionTimeoutTicksMin) / 2);
    const missesRpc = blocks && rpcTimeout > 0 && ticks > deadline;
    if (!missesRpc && ticks < options.electionTimeoutTicksMax) continue;
    const limit = missesRpc
      ? `with \`rpcTimeout\` ${rpcTimeout} it may wait only ${deadline}`
      : `its longest election timeout is ${options.electionTimeoutTicksMax}`;
    if (core === null || isSoleVoter(core.configuration, id)) continue;
    for (let term = core.currentTerm; term > core.currentTerm - RECENT_TERMS; term--) {
      const voted = (voter: number): boolean => voter === id || votes[voter]?.get(term) === id;
      if (leaders.has(term) || !hasMajority(core.configuration, voted)) continue;
      return `a quorum sent ${name} its votes of term ${term}, but a vote may take ${ticks} ticks, two messages and three writes, and ${limit}`;
    }
  }
  return undefined;
}

/**
 * Explains a stall by a node without pre-vote, which always begins its next term before an election with
 * pre-vote can reach it. Otherwise undefined.
 *
 * 1. n1 cannot win, has no pre-vote, and campaigns every 3 ticks. Each message takes a tick.
 * 2. n2 learns each term of n1 from its RequestVote, and needs two more messages for a pre-vote.
 * 3. The RequestVote of n2 is the fourth message. By then, n1 has voted for itself in that term.
 *
 * Every possible winner must keep trying, so a node whose timer is reset by each rejection still fails.
 */
function latePreVotesReason(world: CheckedWorld, hosts: readonly HostView[]): string | undefined {
  if (world.currentLeader() !== undefined) return undefined;
  const electable = hosts.filter((host) => couldLead(host, hosts));
  const isTrying = (host: HostView): boolean => recentCampaigns(host, world.now).length > 0;
  if (!electable.every((host) => host.options.preVote && isTrying(host))) return undefined;
  const ticks = 4 * world.network.latency.max + 2 * world.settings.diskLatency.max;
  const rival = hosts.find(
    (one) => !one.options.preVote && isTrying(one) && one.options.electionTimeoutTicksMax < ticks,
  );
  return (
    rival &&
    `${rival.name} runs without pre-vote, and its election timeout is ${timeoutRangeText(rival)}, but a node with pre-vote may need ${ticks} ticks, four messages and two writes, to learn that term and ask for a vote in the next`
  );
}

/**
 * Explains a stall by a `maxLeaderTicks` so short that leadership moves before a write reaches all members.
 * Otherwise undefined.
 */
function shortLeadershipReason(
  world: CheckedWorld,
  hosts: readonly HostView[],
): string | undefined {
  for (const { name, options } of hosts) {
    const { heartbeatTicks, maxLeaderTicks } = options;
    const ticks =
      heartbeatTicks + 2 * Math.max(1, world.network.latency.max) + messageAndWriteTicks(world);
    if (maxLeaderTicks === 0 || maxLeaderTicks > ticks) continue;
    return `${name} transfers leadership after ${maxLeaderTicks} tick${maxLeaderTicks === 1 ? '' : 's'} (maxLeaderTicks), but a write may take ${ticks} to reach all members`;
  }
  return undefined;
}

/** How long a campaign counts as recent, in maximum election timeouts. */
const RECENT_TIMEOUTS = 10;

/**
 * Explains a stall by repeated split votes, or returns undefined. Two candidates must have requested votes
 * before either received the other's request, and be likely to do so again: either few elections have a
 * winner, or the timeouts of both vary by no more than the time that a request takes.
 */
function splitVoteReason(
  world: CheckedWorld,
  hosts: readonly HostView[],
  candidates: readonly HostView[],
): string | undefined {
  if (hasSteadyLeader(world, hosts)) return undefined;
  const ticks = Math.max(1, messageAndWriteTicks(world));
  const isRarelyDecided = decidedElectionsPercent(world, hosts) < DECIDED_PERCENT_MIN;
  const tying = candidates.filter(
    ({ options }) =>
      isRarelyDecided || options.electionTimeoutTicksMax - options.electionTimeoutTicksMin <= ticks,
  );
  for (const one of tying) {
    const own = recentCampaigns(one, world.now);
    const other = tying.find((each) => {
      // A pre-vote's last answer can start an election in the very tick in which the rival's request arrives.
      const crossing = one.options.preVote || each.options.preVote ? ticks + 1 : ticks;
      const apart = areRacingWithoutAsking(one, each)
        ? one.options.electionTimeoutTicksMin
        : crossing;
      // The campaigns of a black box cannot be seen, so assume that they have coincided.
      const isUnseen = !isReported(world.raft.about, 'status');
      return (
        each.id > one.id &&
        (isUnseen || haveCoincided(own, recentCampaigns(each, world.now), apart))
      );
    });
    if (other === undefined) continue;
    return `the election timeouts of ${one.name} and ${other.name}, ${timeoutRangeText(one)} and ${timeoutRangeText(other)}, vary so little that the two tie again and again, because a vote request may take ${ticks === 1 ? '1 tick' : `${ticks} ticks`} (paper section 5.2)`;
  }
  return undefined;
}

/** Whether two nodes keep up with each other's terms, and one does not ask the other for its vote. */
function areRacingWithoutAsking({ core: one }: HostView, { core: other }: HostView): boolean {
  if (one === null || other === null) return false;
  const areKnown = mayVote(one.configuration, other.id) && mayVote(other.configuration, one.id);
  return !areKnown && Math.abs(one.currentTerm - other.currentTerm) <= 1;
}

function recentCampaigns({ options, diagnostics }: HostView, now: number): readonly number[] {
  return diagnostics.campaigns.filter(
    (tick) => now - tick <= RECENT_TIMEOUTS * options.electionTimeoutTicksMax,
  );
}

function haveCoincided(some: readonly number[], others: readonly number[], ticks: number): boolean {
  return some.some((tick) => others.some((other) => Math.abs(tick - other) < ticks));
}

/** The range of a node's election timeout, as a test writes it. */
export function timeoutRangeText({ options }: HostView): string {
  return `${options.electionTimeoutTicksMin}..${options.electionTimeoutTicksMax}`;
}

/**
 * Explains a stall by a snapshot that takes longer to send than `maxLeaderTicks`, so that each leader starts
 * over. Otherwise undefined. Leadership may just have changed, so every node that might send a snapshot
 * counts.
 */
function slowSnapshotReason(hosts: readonly HostView[], message: number): string | undefined {
  const cores = hosts.flatMap(({ core }) => (core === null ? [] : [core]));
  for (const { snapshot, log, options } of cores) {
    const { snapshotChunkSize: piece, maxLeaderTicks } = options;
    const size = snapshot?.data.length ?? 0;
    const ticks = Math.ceil(size / piece) * 2 * message;
    if (maxLeaderTicks === 0 || ticks < maxLeaderTicks) continue;
    const needsIt = (other: NodeView): boolean =>
      other.commitIndex < log.baseIndex && other.log.termAt(log.baseIndex) !== log.baseTerm;
    if (!cores.some(needsIt)) continue;
    return `a snapshot of ${size} characters may take ${ticks} ticks in pieces of ${piece}, but no node leads for more than ${maxLeaderTicks} (maxLeaderTicks)`;
  }
  return undefined;
}
