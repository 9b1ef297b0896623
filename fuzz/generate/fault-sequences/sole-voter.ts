// A cluster has only one voter, maybe with learners. What that voter loses in a crash, it cannot get back
// from others.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import type { GeneratorContext, GeneratorStep } from '../context.ts';
import {
  writeBurst,
  writeBurstTo,
  readFrom,
  requestsToLeader,
  slowDisk,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

export function soleVoters(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = world.leader();
  if (leader?.isLive !== true) return null;
  const { id } = leader;
  const others = newestConfiguration(world).voters.filter((voter) => voter !== id);
  const verb = dice.pick(['demote', 'remove']);
  const crash = dice.pick([`crash ${id}`, `crash ${id}`, `crash ${id} with torn tail`]);
  const { hastyDeparturePercent, lastVoterLeavesPercent, readsFromSoleVoters } = tuningOf(world);
  const leads = (later: GeneratorContext): boolean => later.world.leader()?.id === id;
  return [
    others.map((voter) =>
      dice.chance(hastyDeparturePercent)
        ? cutOffDepartingVoter(`${verb} ${voter}`, id, voter)
        : [`${verb} ${voter}`, 'tick 12'],
    ),
    // The leader must reject this change, which would leave no voter.
    dice.chance(lastVoterLeavesPercent) && [`${verb} ${id} through ${id}`, 'settle'],
    readsFromSoleVoters && [writeBurst(1), 'settle'],
    dice.chance(80) && slowDisk(context, String(id)),
    requestsToLeader(context),
    drawWait(context, [1, 2, 3, 5, 12]),
    crash,
    drawWait(context),
    `restart ${id}`,
    // Read right after the restart: a sole voter confirms a read alone, but may not know its commit index yet.
    readsFromSoleVoters && [
      waitUntil(leads, 8 * minElectionTimeoutOf(context)),
      (later) => readFrom(later, id),
      'tick 2',
    ],
    drawWait(context),
    dice.chance(50) && others.map((voter) => [`add ${voter}`, 'tick 12']),
  ];
}

/**
 * Cuts off a voter as soon as it has stored its own removal or demotion, so later requests need the smaller
 * quorum.
 */
function cutOffDepartingVoter(change: string, leader: NodeId, voter: NodeId): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    const { lastIndex } = world.node(voter).disk;
    return [
      `hold append-response from ${voter}`,
      change,
      'settle',
      waitUntil((later) => later.world.node(voter).disk.lastIndex > lastIndex, 5),
      `cut ${leader} -> ${voter}`,
      dice.chance(80) && writeBurstTo(leader, 1),
      dice.chance(40) && ((later) => readFrom(later, leader)),
      'settle',
      'release',
      `tick ${dice.pick([1, 1, 3]) * minElectionTimeoutOf(context)}`,
      `heal ${voter}`,
      'tick 3',
    ];
  };
}
