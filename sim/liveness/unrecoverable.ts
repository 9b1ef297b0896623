// Why a correct cluster may stay stuck after all faults have ended.

import {
  type ConfigurationAt,
  type LogIndex,
  NO_CONFIGURATION,
  type NodeId,
} from '../../core/index.ts';
import { activeConfigurations } from '../server/active-configurations.ts';
import { configurationText } from '../common/text/describe-requests.ts';
import { missingQuorum } from '../explain/explain.ts';
import { endpointName } from '../common/endpoint.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { Server } from '../server/server.ts';
import { type Excuse, excuseOf } from '../common/findings/gaps.ts';
import { couldLead, isAhead, liveServers, wouldSupport } from './electable.ts';
import { isReplaced } from '../checks/facts/elections/rivals.ts';
import { timingExcuse } from './timing-requirement.ts';
import type { World } from '../world.ts';

/** An excuse for a stall. With a `culprit`, it holds only if the others recover without that node. */
export interface StallExcuse extends Excuse {
  readonly culprit?: NodeId;
}

/** Why no correct implementation could be sure to recover here; undefined if one could. */
export function unrecoverable(world: World): StallExcuse | undefined {
  // No fault removes the last voter. The implementation has accepted that change.
  if (world.checker.committedConfiguration.configuration.voters.length === 0) return undefined;
  const live = liveServers(world);
  const able = live.filter((server) => couldLead(server, live));
  const isStuck = able.length === 0;
  const countsOnApply = world.raft.about.membersCountOn === 'apply';
  // With members that count once applied, a node may lead with earlier ones until it has caught up.
  if (isStuck || countsOnApply) {
    const missing = missingQuorum(world, world.checker.committedConfiguration.configuration);
    if (missing !== undefined) return { code: 'no-majority', detail: missing };
  }
  // Timing and disturbers explain nothing if no node could win anyway.
  if (isStuck) {
    return countsOnApply
      ? excuseOf('no-known-majority', knownQuorumReason(world, live))
      : excuseOf('open-change', openQuorumReason(world, live) ?? openChangeReason(world, live));
  }
  // Without pre-vote, nodes that cannot win campaign as well. After an election, all other nodes
  // could have won it.
  const isDecided = world.currentLeader() !== undefined;
  const candidates = live.filter(
    (server) => isDecided || able.includes(server) || !server.options.preVote,
  );
  return (
    damageExcuse(world, live) ??
    timingExcuse(world, live, candidates) ??
    disturbanceExcuse(world, live, able)
  );
}

/**
 * That the newest members that any running node knows to be committed have no running quorum. If one
 * node knows of later members, it could tell the others, so that is no excuse.
 */
function knownQuorumReason(world: World, live: readonly Server[]): string | undefined {
  const commitIndex = Math.max(...live.map(({ core }) => core?.commitIndex ?? 0));
  const known = world.checker.configurationAt(commitIndex);
  if (known === undefined) return undefined;
  const { configuration, index } = known;
  const members = `the last configuration that a running node knows to be committed, ${configurationText(configuration)}`;
  const missing = missingQuorum(world, configuration);
  if (missing !== undefined) return `${missing} (${members})`;
  const voters = live.filter(({ id }) => mayVote(configuration, id));
  const replaced = voters.filter((server) => isReplaced(server, index)).map(({ id }) => id);
  const isIntact = (id: NodeId): boolean =>
    voters.some((server) => server.id === id) && !replaced.includes(id);
  if (hasMajority(configuration, isIntact)) return undefined;
  return `${endpointName(replaced[0])} lost its disk and was added again, but no running node knows it yet (${members})`;
}

/** That members which are in some log, and not committed, have no running quorum. */
function openQuorumReason(world: World, live: readonly Server[]): string | undefined {
  for (const { configuration, index, holder } of activeConfigurations(world, live)) {
    const missing = missingQuorum(world, configuration);
    if (missing === undefined || holder === null) continue;
    return `${missing} (the configuration ${configurationText(configuration)} of entry ${index} of ${endpointName(holder)})`;
  }
  return undefined;
}

/**
 * That a node could win with the committed members, but its log has an uncommitted change (thesis
 * 4.1), and a voter that it needs for that has a newer log. Only nodes that are not running could
 * replace the change.
 */
function openChangeReason(world: World, live: readonly Server[]): string | undefined {
  const committed = world.checker.committedConfiguration;
  const { voters, outgoing } = committed.configuration;
  const isWhole = [...voters, ...outgoing].every((id) => live.some((server) => server.id === id));
  if (isWhole) return undefined;
  for (const server of live) {
    const newest = server.configurations.at(-1);
    if (newest === undefined || newest.index <= committed.index) continue;
    if (!mayVote(committed.configuration, server.id)) continue;
    if (!hasMajority(committed.configuration, (id) => wouldSupport(id, server, live))) continue;
    const refuser = live.find(
      (other) => mayVote(newest.configuration, other.id) && isAhead(other, server),
    );
    if (refuser === undefined) continue;
    const members = configurationText(newest.configuration);
    return `${server.name} needs votes from the configuration ${members} of its entry ${newest.index}, which is not committed, but the log of ${refuser.name} is newer`;
  }
  return undefined;
}

/**
 * That a removed node campaigns without pre-vote. It cannot win, but each campaign starts a new
 * term, so other elections may fail (thesis 4.2.3). `able`: the nodes that could lead.
 */
function disturbanceExcuse(
  world: World,
  live: readonly Server[],
  able: readonly Server[],
): StallExcuse | undefined {
  for (const { id, campaigned, configurations, options } of live) {
    if (options.preVote || campaigned === null || campaigned.isOrdered) continue;
    if (world.now - campaigned.tick > 2 * options.electionTimeoutTicksMax) continue;
    const newest = configurations.at(-1);
    const departure = departureOf(world, id, newest?.index ?? 0, able);
    if (departure === undefined) continue;
    const knows =
      newest?.index === departure.index
        ? `does not know whether the configuration ${configurationText(departure.configuration)} of entry ${departure.index}, without it, is committed`
        : `knows only the earlier configuration ${configurationText(newest?.configuration ?? NO_CONFIGURATION)}`;
    const detail = `${endpointName(id)} ${knows}, and runs without pre-vote, so it disrupts every election, last in tick ${campaigned.tick} (thesis 4.2.3)`;
    return { code: 'removed-disturber', detail, culprit: id };
  }
  return undefined;
}

/**
 * The configuration that removed a node: the committed one, if the node does not have it, or one in
 * the log of a possible leader, which no longer sends entries to the node. The node may campaign
 * until it knows that its removal is committed.
 */
function departureOf(
  world: World,
  id: NodeId,
  known: LogIndex,
  able: readonly Server[],
): ConfigurationAt | undefined {
  const { committedConfiguration: committed } = world.checker;
  if (known < committed.index && !mayVote(committed.configuration, id)) return committed;
  return able
    .flatMap(({ configurations }) => configurations.slice(-1))
    .find(({ configuration, index }) => index >= known && !isMember(configuration, id));
}

/** That a fault damaged an entry of the leader, so that a follower refuses it. */
function damageExcuse(world: World, live: readonly Server[]): StallExcuse | undefined {
  const leader = world.currentLeader();
  if (leader === undefined || leader.damagedIndex === 0) return undefined;
  const excuse = excuseOf('damaged-leader', damageReason(leader, live));
  return excuse && { ...excuse, culprit: leader.id };
}

function damageReason(leader: Server, live: readonly Server[]): string | undefined {
  for (const { name, appendRefused } of live) {
    if (appendRefused?.leader !== leader.id || appendRefused.reason !== 'checksum-mismatch')
      continue;
    return `entry ${appendRefused.index} of ${leader.name}, the leader, is damaged, and ${name} rejects it`;
  }
  // Where leaders with the same damage take turns, the newest may not have sent its entry yet.
  const { damagedIndex } = leader;
  const stuck = live.find(
    ({ core, eventCounts }) =>
      eventCounts.has('checksum-mismatch') && core?.log.lastIndex === damagedIndex - 1,
  );
  return (
    stuck &&
    `entry ${damagedIndex} of ${leader.name}, the leader, is damaged, and ${stuck.name} needs it`
  );
}
