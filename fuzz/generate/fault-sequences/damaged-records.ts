// A node restarts from a disk on which one record is changed, zeroed or stale.

import type { NodeId } from '../../../core/index.ts';
import {
  canLoseDisk,
  type GeneratorContext,
  ids,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { drawNodeThatCanLoseDisk } from '../node-faults.ts';
import {
  compaction,
  election,
  requestsToLeader,
  requestsToOldLeader,
  drawWait,
  waitUntil,
} from './parts.ts';

type DiskRecordKind = 'entry' | 'snapshot' | 'term' | 'vote';

export function damagedRecords(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const id = drawNodeThatCanLoseDisk(context);
  if (id === null) return null;
  const record = dice.pick<DiskRecordKind>(['entry', 'entry', 'snapshot', 'term', 'vote']);
  const how = dice.pick(['', ' with zeros', ' with stale data']);
  const crash = `crash ${id}${dice.chance(25) ? ' with torn tail' : ''}`;
  const damage: GeneratorStep = (later) => {
    const what = record === 'entry' ? `entry ${drawIndex(later, id)}` : record;
    return canLoseDisk(later, id) && `corrupt ${id} ${what}${how}`;
  };
  return [
    // Overwrite the record first, because stale data needs an older version to fall back to.
    (how === ' with stale data' || dice.chance(50)) && overwriteRecord(context, id, record),
    // Mostly crash before the damage, because a running node may overwrite the record before it reads it.
    dice.chance(25) ? [damage, requestsToLeader, drawWait(context), crash] : [crash, damage],
    `restart ${id}`,
    drawWait(context),
    dice.chance(50) && election(ids(liveNodes(context))),
  ];
}

/**
 * Draws the entry to corrupt. Favours the ends of the log, which have only one neighbour to be checked
 * against.
 */
function drawIndex({ dice, world }: GeneratorContext, id: NodeId): number {
  const { base, lastIndex } = world.node(id).disk;
  const first = base.index + 1;
  const last = Math.max(first, lastIndex);
  return dice.pick([first, last, dice.between(first, last)]);
}

/** Makes a node write a record, and then another one in its place. */
function overwriteRecord(
  context: GeneratorContext,
  id: NodeId,
  record: DiskRecordKind,
): GeneratorStep {
  const all = ids(liveNodes(context));
  const { heartbeatTicks, electionTimeoutTicksMin } = context.world.node(id).options;
  if (record === 'term' || record === 'vote') return election(all);
  if (record === 'snapshot') {
    const round = [
      requestsToLeader,
      'settle',
      `tick ${heartbeatTicks}`,
      'settle',
      compaction([id]),
    ];
    return [round, round, 'settle'];
  }
  const hasRejoined = ({ world }: GeneratorContext): boolean =>
    world.node(id).disk.readableTerm === world.leader()?.core.currentTerm;
  return [
    election([id], 100),
    `isolate ${id}`,
    requestsToOldLeader(context, id),
    'settle',
    election(
      all.filter((other) => other !== id),
      100,
    ),
    `heal ${id}`,
    waitUntil(hasRejoined, electionTimeoutTicksMin),
  ];
}
