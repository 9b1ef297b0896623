// Why a correct cluster may stay stuck after all faults have ended.

import {
  type ConfigurationAt,
  type LogIndex,
  NO_CONFIGURATION,
  type NodeId,
} from '../../core/index.ts';
import { activeConfigurations } from '../checks/facts/active-configurations.ts';
import { configurationText } from '../common/text/describe-requests.ts';
import { missingQuorum, newestConfiguration } from '../explain/explain.ts';
import { endpointName } from '../common/endpoint.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { type AppliedExemption, appliedExemption } from '../common/findings/gaps.ts';
import { blockedElection } from './blocked-election.ts';
import { couldLead, hasMoreUpToDateLog, liveHosts } from './electable.ts';
import { hasRejoinedSince } from '../checks/facts/elections/rivals.ts';
import { timingExemption } from './timing-requirement.ts';
import type { World } from '../world/world.ts';

/** A possible cause of a stall. It exempts the stall only through `tryExemption`. */
export interface StallExemption extends AppliedExemption {
  /** The nodes that it blames, which its trial freezes or restarts. */
  readonly culprits?: readonly NodeId[];
}

/**
 * The exemption `no-majority`, where it is certain before any deadline. The newest configuration on
 * a running node may differ from the newest committed one, for instance after a recovery. A quorum
 * of either is enough.
 */
export function lostQuorumExemption(world: World): AppliedExemption | undefined {
  const missing = missingQuorum(world, world.checker.committedConfiguration.configuration);
  if (missing === undefined || missingQuorum(world, newestConfiguration(world)) === undefined)
    return undefined;
  return { code: 'no-majority', detail: missing };
}

/** Why no correct implementation could be sure to recover here; undefined if one could. */
export function whyUnrecoverable(world: World): StallExemption | undefined {
  // An empty configuration is never exempt: no fault causes it, so the implementation has accepted that
  // change.
  if (world.checker.committedConfiguration.configuration.voters.length === 0) return undefined;
  const live = liveHosts(world);
  const electable = live.filter((host) => couldLead(host, live));
  const isStuck = electable.length === 0;
  const countsOnApply = world.raft.about.membersCountOn === 'apply';
  // If changes take effect on apply, a node may lead under an outdated configuration, so check the quorum
  // even then.
  if (isStuck || countsOnApply) {
    const missing = missingQuorum(world, world.checker.committedConfiguration.configuration);
    if (missing !== undefined) return { code: 'no-majority', detail: missing };
  }
  // If no node could win anyway, neither the timing nor a disruptive node explains the stall.
  if (isStuck) {
    return countsOnApply
      ? appliedExemption('no-known-majority', noKnownQuorumReason(world, live))
      : appliedExemption(
          'open-change',
          uncommittedQuorumReason(world, live) ?? replacedQuorumReason(world),
        );
  }
  // Without pre-vote, nodes that cannot win campaign as well. After an election, all other nodes
  // could have won it.
  const isDecided = world.currentLeader() !== undefined;
  const candidates = live.filter(
    (host) => isDecided || electable.includes(host) || !host.options.preVote,
  );
  return (
    damagedLeaderExemption(world, live) ??
    timingExemption(world, live, candidates) ??
    removedDisrupterExemption(world, live, electable)
  );
}

/**
 * Explains a stall in which the newest configuration that any running node knows to be committed has no
 * running quorum (`no-known-majority`). Otherwise undefined. Here, changes take effect on apply:
 *
 * 1. n0 leads {0 1} and appends its own removal, which n1 stores.
 * 2. n0 commits the removal, and loses its disk before n1 learns of the commit.
 * 3. n1 still uses {0 1}, so it needs n0's vote for ever.
 *
 * If one running node knew of the commit, it could tell the others, and the stall would not be exempt.
 */
function noKnownQuorumReason(world: World, live: readonly SimulatedHost[]): string | undefined {
  const commitIndex = Math.max(...live.map(({ core }) => core?.commitIndex ?? 0));
  const known = world.checker.configurationAt(commitIndex);
  if (known === undefined) return undefined;
  const { configuration, index } = known;
  const members = `the last configuration that a running node knows to be committed, ${configurationText(configuration)}`;
  const missing = missingQuorum(world, configuration);
  if (missing !== undefined) return `${missing} (${members})`;
  const voters = live.filter(({ id }) => mayVote(configuration, id));
  const replaced = voters.filter((host) => hasRejoinedSince(host, index)).map(({ id }) => id);
  const isIntact = (id: NodeId): boolean =>
    voters.some((host) => host.id === id) && !replaced.includes(id);
  if (hasMajority(configuration, isIntact)) return undefined;
  return `${endpointName(replaced[0])} lost its disk and was added again, but no running node knows it yet (${members})`;
}

/**
 * Explains a stall in which an uncommitted configuration in some log has no running quorum (`open-change`).
 * Otherwise undefined.
 *
 * 1. The sole voter n0 appends the addition of n1, which takes effect at once.
 * 2. n1 loses its disk before it gets the entry, and does not return.
 * 3. n0 now needs n1 for every commit and every election.
 */
function uncommittedQuorumReason(world: World, live: readonly SimulatedHost[]): string | undefined {
  for (const { configuration, index, holder } of activeConfigurations(world, live)) {
    const missing = missingQuorum(world, configuration);
    if (missing === undefined || holder === null) continue;
    return `${missing} (the configuration ${configurationText(configuration)} of entry ${index} of ${endpointName(holder)})`;
  }
  return undefined;
}

/** Explains a blocked election whose change counts on nodes that are gone (`open-change`). */
function replacedQuorumReason(world: World): string | undefined {
  const blocked = blockedElection(world);
  return blocked?.hasQuorum === false ? blocked.reason : undefined;
}

/** Whether a lost membership change blocks the election, although no configuration lacks its majority. */
export function isMajorityBlocked(world: World): boolean {
  return (
    world.currentLeader() === undefined &&
    world.raft.about.membersCountOn !== 'apply' &&
    blockedElection(world) !== undefined &&
    whyUnrecoverable(world) === undefined
  );
}

/**
 * The exemption for a stall in which a removed node campaigns without pre-vote. It cannot win, but each
 * campaign starts a new term, so other elections may fail (thesis 4.2.3). `electable` has the nodes that could
 * lead.
 */
function removedDisrupterExemption(
  world: World,
  live: readonly SimulatedHost[],
  electable: readonly SimulatedHost[],
): StallExemption | undefined {
  for (const host of live) {
    const { id, options, diagnostics } = host;
    if (options.preVote || diagnostics.campaigned === null || diagnostics.campaigned.isOrdered)
      continue;
    if (world.now - diagnostics.campaigned.tick > 2 * options.electionTimeoutTicksMax) continue;
    const knows = whyFormerVoterStays(world, host, electable);
    if (knows === undefined) continue;
    const detail = `${endpointName(id)} ${knows}, and runs without pre-vote, so it disrupts every election, last in tick ${diagnostics.campaigned.tick} (thesis 4.2.3)`;
    return { code: 'removed-disturber', detail, culprits: [id] };
  }
  return undefined;
}

/** Why a node that the cluster has left out still campaigns. Undefined if it is not left out. */
function whyFormerVoterStays(
  world: World,
  host: SimulatedHost,
  electable: readonly SimulatedHost[],
): string | undefined {
  const newest = host.observed.configurations.at(-1);
  const own = configurationText(newest?.configuration ?? NO_CONFIGURATION);
  const departure = configurationThatRemoved(world, host.id, newest?.index ?? 0, electable);
  if (departure !== undefined)
    return newest?.index === departure.index
      ? `does not know whether the configuration ${configurationText(departure.configuration)} of entry ${departure.index}, without it, is committed`
      : `knows only the earlier configuration ${own}`;
  if (newest === undefined || !mayVote(newest.configuration, host.id)) return undefined;
  // No leader sends entries to a node whose addition it lacks, so nothing truncates that node's log.
  const lacksAddition = (leader: SimulatedHost): boolean => {
    const last = leader.observed.configurations.at(-1);
    const isLeftOut = last !== undefined && !isMember(last.configuration, host.id);
    return isLeftOut && hasMoreUpToDateLog(leader, host);
  };
  return electable.length > 0 && electable.every(lacksAddition)
    ? `is a voter only in the configuration ${own} of entry ${newest.index}, which later leaders have not kept`
    : undefined;
}

/**
 * The configuration that removed a node: the committed one, if the node does not have it, or one in
 * the log of a possible leader, which no longer sends entries to the node. The node may campaign
 * until it knows that its removal is committed.
 */
function configurationThatRemoved(
  world: World,
  id: NodeId,
  known: LogIndex,
  electable: readonly SimulatedHost[],
): ConfigurationAt | undefined {
  const { committedConfiguration: committed } = world.checker;
  if (known < committed.index && !mayVote(committed.configuration, id)) return committed;
  return electable
    .flatMap(({ observed }) => observed.configurations.slice(-1))
    .find(({ configuration, index }) => index >= known && !isMember(configuration, id));
}

/**
 * The exemption for a stall in which a fault has corrupted an entry of the leader, so that a follower rejects
 * it.
 */
function damagedLeaderExemption(
  world: World,
  live: readonly SimulatedHost[],
): StallExemption | undefined {
  const leader = world.currentLeader();
  if (leader === undefined || leader.damagedIndex === 0) return undefined;
  const exemption = appliedExemption('damaged-leader', damageReason(leader, live));
  return exemption && { ...exemption, culprits: [leader.id] };
}

function damageReason(leader: SimulatedHost, live: readonly SimulatedHost[]): string | undefined {
  for (const { name, diagnostics } of live) {
    if (
      diagnostics.appendRefused?.leader !== leader.id ||
      diagnostics.appendRefused.reason !== 'checksum-mismatch'
    )
      continue;
    return `entry ${diagnostics.appendRefused.index} of ${leader.name}, the leader, is damaged, and ${name} rejects it`;
  }
  // If several leaders in turn have the same corrupt entry, the newest may not have sent it yet.
  const { damagedIndex } = leader;
  const stuck = live.find(
    ({ core, events }) =>
      events.counts.has('checksum-mismatch') && core?.log.lastIndex === damagedIndex - 1,
  );
  return (
    stuck &&
    `entry ${damagedIndex} of ${leader.name}, the leader, is damaged, and ${stuck.name} needs it`
  );
}
