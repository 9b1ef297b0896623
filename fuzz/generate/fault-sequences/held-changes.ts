// Unusual membership changes: those that are committed but not applied, stay joint, or are invalid.

import { isJoint, membersOf, type NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import {
  type GeneratorContext,
  ids,
  leaderAndOthers,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { nonMembersOf, reconfigurations } from '../operations.ts';
import {
  drawFollowUp,
  compaction,
  election,
  LONG_WAIT_CHOICES,
  drawSomeWrites,
  drawWait,
  waitUntil,
} from './parts.ts';

const NODES_MAX = 7;

/**
 * Changes the membership while some nodes cannot apply entries, and then lets those campaign. This targets
 * libraries in which a configuration takes effect only when it is applied.
 */
export function unappliedChanges(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const slow = dice.chance(30) ? [leader.id] : dice.some(others);
  // The change may run twice: old and new quorums can be disjoint only after two additions or two removals.
  const change = [dice.pick([reconfigurations, addVoterAndWait]), 'settle'];
  return [
    `pause apply on ${slow.join(' ')}`,
    change,
    dice.chance(75) && [drawWait(context), change],
    drawWait(context),
    dice.chance(25) && [`crash ${slow[0]}`, `restart ${slow[0]}`],
    dice.chance(40) && `isolate ${leader.id} for ${dice.between(10, 60)}`,
    dice.chance(20) ? `transfer leadership to ${slow[0]}` : election(slow, 50),
    dice.chance(50) && change,
    drawWait(context, LONG_WAIT_CHOICES),
    `resume apply on ${slow.join(' ')}`,
  ];
}

export function stayInJointConfiguration(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const configuration = newestConfiguration(world);
  if (isJoint(configuration)) return 'leave joint';
  const outsiders = addableNodes(context);
  const kept = dice.take(configuration.voters, configuration.voters.length - dice.between(0, 2));
  const voters = [...kept, ...dice.take(outsiders, dice.between(0, 2))];
  if (voters.length === 0) return null;
  const left = configuration.voters.filter((id) => !kept.includes(id));
  const demotes = left.length > 0 && world.raft.about.can.has('demotions') && dice.chance(35);
  const learners = demotes ? ` with learners {${dice.some(left).join(' ')}}` : '';
  const trouble = dice.weighted<GeneratorStep>([
    [null, 2],
    [(later) => election(ids(liveNodes(later))), 3],
    [(later) => [drawSomeWrites(later), 'settle', compaction(ids(liveNodes(later)))], 3],
    [left.length > 0 && `isolate ${left.join(' ')} for ${dice.between(10, 60)}`, 2],
    [(later) => drawFollowUp(later, later.world.leader()?.id ?? kept.at(0) ?? left[0]), 2],
  ]);
  const restarted = dice.pick(configuration.voters);
  return [
    `reconfigure to {${voters.join(' ')}}${learners} staying joint`,
    waitUntil((later) => isJoint(newestConfiguration(later.world)), 8),
    drawWait(context),
    trouble,
    dice.chance(30) && [`crash ${restarted}`, `restart ${restarted}`],
    dice.chance(70) && [drawWait(context, LONG_WAIT_CHOICES), 'leave joint'],
  ];
}

/** Adds a voter, and gives the leader some time to apply that. */
function addVoterAndWait(context: GeneratorContext): GeneratorStep {
  const { world } = context;
  const id = addableNodes(context).at(0) ?? world.nodes.length;
  const isDone = (later: GeneratorContext): boolean => {
    const configuration = later.world.leader()?.core?.configuration;
    return configuration?.voters.includes(id) === true && !isJoint(configuration);
  };
  return id < NODES_MAX && [`add ${id}`, waitUntil(isDone, 8)];
}

/** Nodes that the implementation can add. */
function addableNodes(context: GeneratorContext): readonly NodeId[] {
  const { nodes, raft } = context.world;
  const isNew = (id: NodeId): boolean => (nodes.at(id)?.life.condition ?? 'absent') === 'absent';
  return nonMembersOf(context).filter((id) => raft.about.can.has('reused-ids') || isNew(id));
}

/** Sends an invalid or conflicting request to one node, which must reject it or handle it safely. */
export function badRequests(context: GeneratorContext): GeneratorStep {
  const { dice, world, newValue } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const { configuration } = leader.core;
  const { can } = world.raft.about;
  const follower = dice.pick(others);
  const member = dice.pick([follower, ...membersOf(configuration)]);
  const nonVoters = ids(world.nodes).filter((id) => !configuration.voters.includes(id));
  const [stranger = member] = addableNodes(context);
  const through = ` through ${leader.id}`;
  const choices: readonly (readonly [GeneratorStep, number])[] = [
    [`client ${dice.between(1, 4)} sends ${newValue()} to ${follower} without redirects`, 2],
    [can.has('changes') && `remove ${member} through ${follower}`, 3],
    [can.has('changes') && [`add ${stranger}${through}`, `remove ${member}${through}`], 6],
    [can.has('transfer') && `transfer leadership to ${dice.pick([leader.id, ...nonVoters])}`, 4],
    [
      can.has('transfer') &&
        can.has('changes') && [
          `transfer leadership to ${follower}`,
          `remove ${follower}${through}`,
        ],
      3,
    ],
    [can.has('explicit-joint') && `leave joint${through}`, 3],
    [can.has('changes') && configuration.voters.length === 1 && `remove ${leader.id}${through}`, 2],
    [can.has('joint-consensus') && `reconfigure to {}${through}`, 1],
  ];
  return dice.weighted(choices.filter(([steps]) => steps !== false));
}
