// What tells one cause of a stall from another, as stable codes without nodes, indexes or ticks.

import type { LogIndex, NodeId } from '../../core/index.ts';
import { hasMajority, isMember, mayVote } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import type { RunningServer, Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { couldLead, liveServers } from './electable.ts';
import { longestTimeout } from './recovery-time.ts';
import { isIdle } from './timing-requirement.ts';

/** A leader is new for so many of the longest election timeouts. */
const NEW_TIMEOUTS = 5;

/** The facts of a stalled world, sorted. `target`: the index that all members must have applied. */
export function stallFacts(world: World, target: LogIndex): readonly string[] {
  const live = liveServers(world);
  const leader = world.currentLeader();
  const facts =
    leader === undefined ? electionFacts(world, live) : leaderFacts(world, live, leader, target);
  return sorted(facts);
}

/** The facts of a leader that does not commit `index`, sorted. */
export function commitFacts(
  { nodes }: World,
  { core: leader }: Server,
  index: LogIndex,
): readonly string[] {
  if (leader === null) return [];
  const { configuration, currentTerm } = leader;
  const holds = (id: NodeId): boolean => nodes.at(id)?.core?.log.holds(index, currentTerm) === true;
  if (hasMajority(configuration, holds)) return ['quorum-has-entry'];
  const lacking = nodes.flatMap(({ id, core }) =>
    core?.currentTerm === currentTerm && mayVote(configuration, id) && !holds(id) ? core : [],
  );
  return sorted(lacking.map((voter) => lagOf(voter, leader, index)));
}

function sorted(facts: Facts): readonly string[] {
  return [...new Set(facts.filter((fact) => fact !== false))].sort();
}

type Facts = readonly (string | false)[];

function electionFacts(world: World, live: readonly Server[]): Facts {
  const { configuration, index } = world.checker.committedConfiguration;
  const able = live.filter((server) => couldLead(server, live));
  const voters = live.flatMap(({ id, core }) => (mayVote(configuration, id) ? (core ?? []) : []));
  const outdated = voters.some((node) => node.configurationIndex < index);
  if (able.length === 0) return ['no-node-can-win', outdated && 'voter-has-old-members'];
  return [
    isIdle(world, able) ? 'possible-winner-does-not-campaign' : 'possible-winner-loses',
    outdated && 'voter-has-old-members',
  ];
}

function leaderFacts(
  world: World,
  live: readonly Server[],
  { core: leader, roleSince }: RunningServer,
  target: LogIndex,
): Facts {
  if (world.now - roleSince < NEW_TIMEOUTS * longestTimeout(live)) return ['leaders-change'];
  const { configuration, id, log } = leader;
  const members = live.flatMap(({ core }) =>
    core !== null && core.id !== id && isMember(configuration, core.id) ? core : [],
  );
  const isStuck = target === 0;
  const lags = members.map((member) =>
    lagOf(member, leader, isStuck ? leader.commitIndex : target),
  );
  if (lags.some((lag) => lag !== false)) return lags;
  if (!mayVote(configuration, id)) return ['leader-is-no-voter'];
  return [leader.commitIndex < log.lastIndex ? 'leader-does-not-commit' : 'log-is-committed'];
}

/** The first thing that a member lacks. */
function lagOf(member: NodeView, leader: NodeView, target: LogIndex): string | false {
  const { log, currentTerm, commitIndex } = member;
  if (currentTerm > leader.currentTerm) return 'member-in-later-term';
  if (currentTerm < leader.currentTerm) return 'member-in-earlier-term';
  if (commitIndex >= target) {
    if (member.lastApplied < target) return 'member-does-not-apply';
    return member.leaderId !== leader.id && 'member-names-other-leader';
  }
  const { baseIndex, baseTerm } = leader.log;
  if (commitIndex < baseIndex && !log.holds(baseIndex, baseTerm)) {
    const members = leader.snapshot?.configuration ?? leader.configuration;
    return isMember(members, member.id) ? 'member-needs-snapshot' : 'member-not-in-snapshot';
  }
  if (!leader.log.holds(log.lastIndex, log.lastTerm)) return 'member-log-conflicts';
  return log.lastIndex < target ? 'member-lacks-entries' : 'member-lacks-commit';
}
