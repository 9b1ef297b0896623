// Why a correct cluster may stay stuck after all faults have ended.

import {
  type ConfigurationAt,
  type LogIndex,
  NO_CONFIGURATION,
  type NodeId,
} from '../../core/index.ts';
import { activeConfigurations } from '../server/active-configurations.ts';
import { configurationText } from '../common/describe-requests.ts';
import { missingQuorum } from '../explain/explain.ts';
import { endpointName } from '../common/endpoint.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { Server } from '../server/server.ts';
import { timingReason } from './timing-requirement.ts';
import type { World } from '../world.ts';

/**
 * Why this cluster may stay stuck: no possible leader has a running quorum, an entry that the
 * leader must send is damaged, or the settings leave too little time. Undefined when none of these
 * apply.
 */
export function unrecoverable(world: World): string | undefined {
  const live = world.nodes.filter(
    ({ isLive, generation }) => isLive && generation === world.generation,
  );
  const able = live.filter((server) => couldLead(server, live));
  const isStuck = able.length === 0;
  // Without pre-vote, nodes that cannot win campaign as well. After an election, all other nodes
  // could have won it.
  const isDecided = world.currentLeader() !== undefined;
  const candidates = live.filter(
    (server) => isDecided || able.includes(server) || !server.options.preVote,
  );
  return (
    (isStuck ? missingQuorumReason(world, live) : undefined) ??
    committedQuorumReason(world) ??
    (isStuck ? openChangeReason(world, live) : undefined) ??
    damageReason(world, live) ??
    timingReason(world, live, candidates) ??
    disturbanceReason(world, live, able)
  );
}

/**
 * Whether a node can win an election, or has won one, and can commit: a quorum of its newest
 * configuration is running and, unless the node already leads, would vote for it.
 */
function couldLead(server: Server, live: readonly Server[]): boolean {
  const { core, configurations } = server;
  const newest = configurations.at(-1);
  if (core === null || newest === undefined) return false;
  const leads = core.role.kind === 'leader';
  // Until its removal is committed, a node may have to finish the change itself (thesis 4.2.2).
  const isOpen = newest.index > core.commitIndex;
  const candidacies = isOpen ? configurations.slice(-2) : [newest];
  const mayCampaign = candidacies.some(({ configuration }) => mayVote(configuration, server.id));
  // To a node that was wiped, its number in earlier members means the server that it replaced.
  const { memberAfterIndex } = server.options;
  const isNewcomer = memberAfterIndex > 0 && newest.index <= memberAfterIndex;
  if (!leads && (!mayCampaign || isNewcomer)) return false;
  return hasMajority(newest.configuration, (id) => wouldSupport(id, server, live));
}

/** Whether a running node would vote for another, or follows it if it leads. */
function wouldSupport(id: NodeId, candidate: Server, live: readonly Server[]): boolean {
  const voter = live.find((server) => server.id === id);
  if (voter === undefined || isReplaced(id, candidate, live)) return false;
  return candidate.core?.role.kind === 'leader' || !isAhead(voter, candidate);
}

/** Whether another node knows only the earlier server with this number. */
function isReplaced(id: NodeId, knownTo: Server, live: readonly Server[]): boolean {
  const voter = live.find((server) => server.id === id);
  if (voter === undefined || voter === knownTo) return false;
  const { memberAfterIndex } = voter.options;
  const newest = knownTo.configurations.at(-1)?.index ?? 0;
  return memberAfterIndex > 0 && newest <= memberAfterIndex;
}

/**
 * Whether a node would not vote for another, because its own log is newer, and cannot lead either,
 * because it has applied its removal or demotion.
 */
function isFormerVoterAhead(id: NodeId, candidate: Server, live: readonly Server[]): boolean {
  const voter = live.find((server) => server.id === id);
  const { configuration = NO_CONFIGURATION } = voter?.configurations.at(-1) ?? {};
  return voter !== undefined && isAhead(voter, candidate) && !mayVote(configuration, id);
}

/** Whether a log is more up to date than another: its node would refuse to vote (5.4.1). */
function isAhead(one: Server, other: Server): boolean {
  if (one.core === null || other.core === null) return false;
  const [a, b] = [one.core.log, other.core.log];
  return a.lastTerm > b.lastTerm || (a.lastTerm === b.lastTerm && a.lastIndex > b.lastIndex);
}

/** The active configuration that has no running quorum. */
function missingQuorumReason(world: World, live: readonly Server[]): string | undefined {
  for (const { configuration, index, holder } of activeConfigurations(world, live)) {
    const missing = missingQuorum(world, configuration);
    if (missing === undefined) continue;
    return holder === null
      ? missing
      : `${missing} (the members ${configurationText(configuration)} of entry ${index} of ${endpointName(holder)})`;
  }
  if (world.raft.about.membersCountOn === 'append') return undefined;
  // Nodes that have not applied the newest members need a quorum of earlier ones, who may be gone.
  for (const server of live) {
    const { configuration = NO_CONFIGURATION } = server.configurations.at(-1) ?? {};
    if (hasMajority(configuration, (id) => wouldSupport(id, server, live))) continue;
    const members = `the last members that ${server.name} has applied, ${configurationText(configuration)}`;
    const missing = missingQuorum(world, configuration);
    if (missing !== undefined) return `${missing} (${members})`;
    const replaced = configuration.voters.find((id) => isReplaced(id, server, live));
    if (replaced !== undefined) {
      return `${endpointName(replaced)} lost its disk and was added again, but ${server.name} does not know it yet (${members})`;
    }
    const former = configuration.voters.find((id) => isFormerVoterAhead(id, server, live));
    if (former !== undefined) {
      return `${endpointName(former)} refuses to vote for ${server.name}, whose log is older, and is no longer a voter itself, which ${server.name} does not know yet (${members})`;
    }
  }
  return undefined;
}

/**
 * That the committed members have no running quorum. Where members count only once they are applied,
 * a node that is behind may still lead with earlier ones, until it has caught up.
 */
function committedQuorumReason(world: World): string | undefined {
  if (world.raft.about.membersCountOn === 'append') return undefined;
  return missingQuorum(world, world.checker.committedConfiguration.configuration);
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
    return `${server.name} needs votes from the members ${members} of its entry ${newest.index}, which is not committed, but the log of ${refuser.name} is newer`;
  }
  return undefined;
}

/**
 * That a removed node campaigns without pre-vote. It cannot win, but each campaign starts a new
 * term, so other elections may fail (thesis 4.2.3). `able`: the nodes that could lead.
 */
function disturbanceReason(
  world: World,
  live: readonly Server[],
  able: readonly Server[],
): string | undefined {
  for (const { id, campaigned, configurations, options } of live) {
    if (options.preVote || campaigned === null || campaigned.isOrdered) continue;
    if (world.now - campaigned.tick > 2 * options.electionTimeoutTicksMax) continue;
    const newest = configurations.at(-1);
    const departure = departureOf(world, id, newest?.index ?? 0, able);
    if (departure === undefined) continue;
    const knows =
      newest?.index === departure.index
        ? `does not know whether the members ${configurationText(departure.configuration)} of entry ${departure.index}, without it, are committed`
        : `knows only the earlier members ${configurationText(newest?.configuration ?? NO_CONFIGURATION)}`;
    return `${endpointName(id)} ${knows}, and runs without pre-vote, so it disrupts every election, last in tick ${campaigned.tick} (thesis 4.2.3)`;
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
  if (known < committed.index) return committed;
  return able
    .flatMap(({ configurations }) => configurations.slice(-1))
    .find(({ configuration, index }) => index >= known && !isMember(configuration, id));
}

/** That a fault damaged an entry of the leader, so that a follower refuses it. */
function damageReason(world: World, live: readonly Server[]): string | undefined {
  const leader = world.currentLeader();
  if (leader === undefined || leader.damagedIndex === 0) return undefined;
  for (const { name, appendRefused } of live) {
    if (appendRefused?.leader !== leader.id || appendRefused.reason !== 'checksum-mismatch')
      continue;
    return `entry ${appendRefused.index} of ${leader.name}, the leader, is damaged, and ${name} refuses it`;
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
