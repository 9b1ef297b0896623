// A leadership transfer meets an obstacle: messages are late, or the target is slow or unreachable.

import type { NodeId } from '../../../core/index.ts';
import { type Context, leaderAndOthers, type Step } from '../context.ts';
import { resumption } from '../node-faults.ts';
import { operation } from './crossed-operations.ts';
import {
  aftermath,
  election,
  readFrom,
  requests,
  slowDisk,
  timeoutOf,
  wait,
  waitUntil,
  writeThenRead,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

/** Ticks to wait for the transfer, often until it is aborted; -1 waits for a settled cluster. */
const TRANSFER_WAITS: readonly number[] = [-1, 3, 12, 25, 25, 45];

export function disturbedTransfers(context: Context): Step {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const target = dice.pick(others);
  if (dice.chance(tuningOf(context.world).transferBackPercent))
    return roundTrip(context, leader.id, target);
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
    dice.chance(30) && requests(context),
    wait(context, TRANSFER_WAITS),
    dice.chance(50) && `isolate ${leader.id}`,
    dice.chance(30) && [election(others, 85), wait(context, [0, 1, 5])],
    obstacle === `hold ${message}` && delivery,
    obstacle === `isolate ${target}` && 'heal',
    obstacle === `pause ${target}` && resumption(context, String(target)),
    wait(context),
    dice.chance(50) ? writeThenRead(context, leader.id) : aftermath(context, leader.id),
  ];
}

/**
 * Transfers leadership away and back so fast that held messages of the first term arrive before they time out.
 */
function roundTrip(context: Context, leader: NodeId, target: NodeId): Step {
  const { dice, world } = context;
  const term = world.node(leader).core?.currentTerm ?? 0;
  const handOver = (id: NodeId): Step => [
    `transfer leadership to ${id}`,
    waitUntil((later) => later.world.leader()?.id === id, timeoutOf(context)),
    wait(context, [-1, 2, 3]),
  ];
  return [
    `hold append-${dice.chance(70) ? 'request' : 'response'} of term ${term}`,
    wait(context, [0, 1, 2]),
    dice.chance(70) ? readFrom(context, leader) : operation(context, leader, target),
    wait(context, [-1, -1, 1]),
    handOver(target),
    handOver(leader),
    dice.chance(40) && ((later) => readFrom(later, leader)),
    'release',
    'tick 4',
    aftermath(context, leader),
  ];
}
