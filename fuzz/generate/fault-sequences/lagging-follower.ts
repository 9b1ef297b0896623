// Some nodes miss what the others do, and then have to catch up.

import type { NodeId } from '../../../core/index.ts';
import {
  canLoseDisk,
  type GeneratorContext,
  nodeSetText,
  ids,
  isFaultEnabled,
  everStartedNodes,
  type GeneratorStep,
} from '../context.ts';
import { nonMembersOf, reconfigurations } from '../operations.ts';
import { resumeLine } from '../node-faults.ts';
import {
  compaction,
  election,
  compactPastNode,
  drawSomeWrites,
  slowDisk,
  drawWait,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

/** Some nodes are cut off, down or paused. The others continue and often compact their logs. */
export function laggingFollowers(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  if (isFaultEnabled(context, 'reconfigurations') && dice.chance(25))
    return laggingNewcomer(context);
  const all = ids(everStartedNodes(context));
  if (all.length < 2) return null;
  const lagging = dice.take(all, dice.chance(75) ? 1 : dice.between(1, all.length >> 1));
  const nodes = lagging.join(' ');
  const [leave, comeBack] = dice.weighted([
    [[`isolate ${nodes}`, 'heal'], 4],
    [[`crash ${nodes}`, `restart ${nodes}`], 3],
    [[`pause ${nodes}`, resumeLine(context, nodes)], 2],
  ]);
  const others = all.filter((id) => !lagging.includes(id));
  const { outrunFollowerPercent } = tuningOf(context.world);
  return [
    leave,
    dice.chance(30) && election(others),
    dice.chance(10) && [drawSomeWrites(context), election(others), election(others)],
    dice.chance(25) && reconfiguration(context, lagging),
    drawSomeWrites(context),
    dice.chance(35) && reconfiguration(context, lagging),
    drawWait(context),
    dice.chance(70) &&
      (dice.chance(outrunFollowerPercent) ? compactPastNode(lagging[0]) : compaction(others)),
    drawWait(context),
    dice.chance(30) && slowDisk(context, nodeSetText(lagging)),
    mayDamage(context) && corruptLeaderEntry,
    !dice.chance(15) && comeBack,
    faultDuringCatchUp(context, lagging),
  ];
}

function mayDamage(context: GeneratorContext): boolean {
  const canDamage = context.world.raft.about.can.has('damaged-memory');
  return (
    tuningOf(context.world).damagesMissedEntries &&
    canDamage &&
    isFaultEnabled(context, 'corruptions')
  );
}

/** Corrupts the leader's last entry, which the lagging followers still need. */
function corruptLeaderEntry(context: GeneratorContext): GeneratorStep {
  const leader = context.world.leader();
  if (leader === undefined || !canLoseDisk(context, leader.id)) return null;
  const { base, lastIndex } = leader.disk;
  return lastIndex > base.index && `corrupt ${leader.id} entry ${lastIndex}`;
}

/** A new member is cut off at once, so that it later receives a snapshot. */
function laggingNewcomer(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = world.leader();
  const outsiders = nonMembersOf(context);
  const newcomer = outsiders.length === 0 ? null : dice.pick(outsiders);
  if (leader?.isLive !== true || newcomer === null) return null;
  const others = ids(everStartedNodes(context)).filter((id) => id !== newcomer);
  const role = dice.chance(50) ? ' then promote' : dice.chance(60) ? ' as learner' : '';
  return [
    `add ${newcomer}${role}`,
    drawWait(context, [0, 0, 1, 2, 5]),
    `isolate ${newcomer}`,
    drawWait(context, [0, 1, 5, 12]),
    dice.chance(50) && drawSomeWrites(context),
    drawWait(context),
    compaction(others),
    dice.chance(30) && slowDisk(context, String(newcomer)),
    dice.chance(30) && reconfiguration(context, [newcomer]),
    dice.chance(85) && 'heal',
    faultDuringCatchUp(context, [newcomer]),
  ];
}

/** While the followers catch up, nodes may crash, be cut off again, or campaign. */
function faultDuringCatchUp(context: GeneratorContext, lagging: readonly NodeId[]): GeneratorStep {
  const { dice } = context;
  const nodes = lagging.join(' ');
  const soon = drawWait(context, [-1, 1, 2, 3, 5, 8]);
  const choose = dice.weighted<() => GeneratorStep>([
    [() => null, 5],
    [
      () => [
        `tick ${dice.between(1, 12)}`,
        `crash ${nodes}`,
        `restart ${nodes}${dice.chance(50) ? '' : ` after ${dice.between(1, 10)}`}`,
      ],
      5,
    ],
    [() => [soon, `isolate ${nodes}`], 3],
    [() => [soon, `campaign ${nodes}${dice.chance(50) ? ' by force' : ''}`], 4],
  ]);
  return choose();
}

/** The configuration changes while some members cannot learn of it. */
function reconfiguration(context: GeneratorContext, lagging: readonly NodeId[]): GeneratorStep {
  const { dice } = context;
  if (!isFaultEnabled(context, 'reconfigurations')) return null;
  if (dice.chance(40)) return reconfigurations(context);
  const verb = dice.pick(['demote', 'remove']);
  return [drawWait(context, [-1, -1, 0, 5]), `${verb} ${lagging[0] ?? 0}`, drawWait(context)];
}
