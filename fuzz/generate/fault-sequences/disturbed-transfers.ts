// A leadership transfer meets an obstacle: messages are late, or the target is slow or unreachable.

import type { NodeId } from '../../../core/index.ts';
import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import { resumeLine } from '../node-faults.ts';
import { drawOperation } from './crossed-operations.ts';
import {
  drawFollowUp,
  election,
  readFrom,
  drawSomeWrites,
  slowDisk,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
  writeThenRead,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

/** Ticks to wait for the transfer, often until it is aborted; -1 waits for a settled cluster. */
const OBSTRUCTED_TRANSFER_TICKS: readonly number[] = [-1, 3, 12, 25, 25, 45];

export function disturbedTransfers(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const target = dice.pick(others);
  if (dice.chance(tuningOf(context.world).transferBackPercent))
    return transferAndBack(context, leader.id, target);
  const message = dice.pick([
    'timeout-now',
    'timeout-now',
    'timeout-now',
    'append-request',
    'vote-request',
  ]);
  const slow = slowDisk(context, String(target));
  const obstacle = dice.weighted([
    [`hold ${message}`, 4],
    [slow, 1],
    [`isolate ${target}`, 1],
    [`pause ${target}`, 1],
  ]);
  // `deliver` ignores cuts, so the held messages arrive even if the old leader is isolated by then.
  const delivery = dice.chance(30) ? 'release' : `deliver all ${message}`;
  return [
    obstacle,
    `transfer leadership to ${target}`,
    dice.chance(30) && drawSomeWrites(context),
    drawWait(context, OBSTRUCTED_TRANSFER_TICKS),
    dice.chance(50) && `isolate ${leader.id}`,
    dice.chance(30) && [election(others, 85), drawWait(context, [0, 1, 5])],
    obstacle === `hold ${message}` && delivery,
    obstacle === `isolate ${target}` && 'heal',
    obstacle === `pause ${target}` && resumeLine(context, String(target)),
    drawWait(context),
    dice.chance(50) ? writeThenRead(context, leader.id) : drawFollowUp(context, leader.id),
  ];
}

/**
 * Transfers leadership away and back so fast that held messages of the first term arrive before they time out.
 */
function transferAndBack(context: GeneratorContext, leader: NodeId, target: NodeId): GeneratorStep {
  const { dice, world } = context;
  const term = world.node(leader).core?.currentTerm ?? 0;
  const handOver = (id: NodeId): GeneratorStep => [
    `transfer leadership to ${id}`,
    waitUntil((later) => later.world.leader()?.id === id, minElectionTimeoutOf(context)),
    drawWait(context, [-1, 2, 3]),
  ];
  return [
    `hold append-${dice.chance(70) ? 'request' : 'response'} of term ${term}`,
    drawWait(context, [0, 1, 2]),
    dice.chance(70) ? readFrom(context, leader) : drawOperation(context, leader, target),
    drawWait(context, [-1, -1, 1]),
    handOver(target),
    handOver(leader),
    dice.chance(40) && ((later) => readFrom(later, leader)),
    'release',
    'tick 4',
    drawFollowUp(context, leader),
  ];
}
