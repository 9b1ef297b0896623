// Resolves a selector word to nodes. A role, such as `followers`, picks among the cluster's members. A group,
// such as `running`, picks among all processes, including removed members.

import {
  isMember,
  mayVote,
  requireReport,
  type SimulatedHost,
  type World,
  CarefulOperator,
} from '../../sim/index.ts';
import { parseCountedRole, PLURAL_OF_ROLE } from '../words/vocabulary.ts';

const ROLES_NEEDING_STATUS: readonly string[] = ['leader', 'old-leader', 'followers', 'candidates'];

/** The nodes that a lower-case selector word, such as `leader` or `running`, matches now. */
export function nodesMatchingWord(word: string, world: World): readonly SimulatedHost[] {
  if (ROLES_NEEDING_STATUS.includes(word)) requireReport(world.raft.about, 'status');
  switch (word) {
    case 'running':
      return world.nodes.filter(({ isLive }) => isLive);
    case 'crashed':
      return world.nodes.filter(({ state }) => state === 'down');
    case 'old-leader':
      return oldLeader(world);
    case 'all':
      return world.nodes.filter(({ life }) => life.condition !== 'absent');
    case 'leader':
      return newestLeader(world);
    case 'followers':
      return nodesInRole('follower', world);
    case 'candidates':
      return nodesInRole('candidate', world);
    case 'voters':
    case 'learners':
      return committedMembers(world)[word];
    default:
      return pickFromRole(word, world);
  }
}

/**
 * The running nodes that a reader may expect in a role: for `followers` the members that campaign,
 * and otherwise the leaders of older terms.
 */
export function nodesLeftOutOf(role: string, world: World): readonly SimulatedHost[] {
  if (role === 'followers')
    return world.nodes.filter(
      (host) => host.core?.role.kind.endsWith('candidate') === true && countsAsMember(host, world),
    );
  const leaders = world.nodes.filter(({ core }) => core?.role.kind === 'leader');
  return leaders.length < 2 ? [] : leaders.filter((host) => host !== world.leader());
}

/** The members in a role. A read-only peer has its role although it is no member. */
export function nodesInRole(role: string, world: World): readonly SimulatedHost[] {
  const hosts = world.nodes.filter(({ core }) => core?.role.kind === role);
  if (role === 'read-only') return hosts;
  return hosts.filter((host) => countsAsMember(host, world));
}

/**
 * Whether a role can select the node. Members of the newest committed configuration count. So does a new voter
 * that campaigns or leads before its addition is committed, or the cluster would seem to have no leader.
 */
export function countsAsMember({ id, core, identity }: SimulatedHost, world: World): boolean {
  if (identity.generation !== world.generation) return false;
  const committed = world.checker.committedConfiguration;
  if (isMember(committed.configuration, id)) return true;
  return (
    core !== null &&
    core.role.kind !== 'follower' &&
    core.configurationIndex > committed.index &&
    mayVote(core.configuration, id)
  );
}

/**
 * The members of the newest committed configuration. Both halves of a joint one vote, so a voter
 * that is being demoted is no learner yet.
 */
export function committedMembers(
  world: World,
): Record<'voters' | 'learners', readonly SimulatedHost[]> {
  const { configuration } = world.checker.committedConfiguration;
  return {
    voters: world.nodes.filter(({ id }) => mayVote(configuration, id)),
    learners: world.nodes.filter(
      ({ id }) => configuration.learners.includes(id) && !mayVote(configuration, id),
    ),
  };
}

function newestLeader(world: World): readonly SimulatedHost[] {
  const leader = world.leader();
  if (leader === undefined) return [];
  if (countsAsMember(leader, world)) return [leader];
  const termOf = ({ core }: SimulatedHost): number => core?.currentTerm ?? 0;
  return nodesInRole('leader', world)
    .toSorted((one, other) => termOf(other) - termOf(one))
    .slice(0, 1);
}

/** The node that was elected last, apart from the one that leads now. It may have been removed. */
function oldLeader(world: World): readonly SimulatedHost[] {
  const leader = newestLeader(world).at(0);
  const id = world.checker.lastElected.find((id) => id !== leader?.id);
  return id === undefined ? [] : [world.node(id)];
}

/**
 * Resolves a selector such as `a follower`, preferring nodes on which a fault matters. Healthy nodes that keep
 * their membership come first, then other healthy nodes, and last those that are down, paused or cut off.
 */
function pickFromRole(word: string, world: World): readonly SimulatedHost[] {
  const few = parseCountedRole(PLURAL_OF_ROLE.has(word) ? `a ${word}` : word);
  if (few === undefined) return [];
  const leader = world.leader();
  const inUse = (leader?.core ?? world.checker.committedConfiguration).configuration;
  const planned = world.findPart(CarefulOperator)?.afterOrders(inUse) ?? inUse;
  const staying = few.role === 'learners' ? planned.learners : planned.voters;
  const rankOf = ({ id, isLive }: SimulatedHost): number => {
    const isOut = !isLive || (leader !== undefined && world.network.isCut(leader.id, id));
    const isLeaving = !staying.includes(id);
    return 2 * Number(isOut) + Number(isLeaving);
  };
  const all = nodesMatchingWord(few.role, world).toSorted((a, b) => rankOf(a) - rankOf(b));
  return all.length < few.count ? [] : all.slice(0, few.count);
}
