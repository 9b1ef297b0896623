// A partition stops a membership change in one of its phases: before its first entry spreads, while it is joint, or
// before its last entry is committed. Reads, restarts, snapshots and elections then meet that phase, on both sides.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  leaderAndOthers,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import {
  compaction,
  election,
  allFollow,
  fullCompaction,
  readFromStaleNode,
  compactPastNode,
  checkRecoveryIfIncluding,
  requestsToLeader,
  requestsToOldLeader,
  drawWait,
  waitUntil,
  writeThenRead,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

export function interruptedChanges(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const { id, options } = leader;
  const { outrunsKeptEntries, oldLeaderPercents } = tuningOf(world);
  const far = dice.take(others, dice.between((others.length >> 1) + 1, others.length));
  const near = ids(world.nodes).filter((one) => !far.includes(one));
  // Newcomers are in neither group, so they reach both sides.
  const split = `cut ${nodeSetText(near)} <-> ${nodeSetText(far)}`;
  const changes = dice.weighted([
    [0, 5],
    [1, 3],
    [2, 2],
  ]);
  const timeout = options.electionTimeoutTicksMin;
  const onOldSide = (): GeneratorStep =>
    dice.weighted<GeneratorStep>([
      [(later) => readFromStaleNode(later, later.dice.pick([id, id, ...near])), 4],
      [(later) => requestsToOldLeader(later, id), 2],
      [(later) => restartOneOf(later, near), 1],
      [compaction(near), 1],
    ]);
  // Write and compact further: a library that keeps some entries could repair the old leader without a
  // snapshot.
  const rest = outrunsKeptEntries && compactPastNode(id);
  const onNewSide = (): GeneratorStep =>
    dice.weighted<GeneratorStep>([
      [(later) => writeThenRead(later, id), 2],
      [[requestsToLeader, 'tick 6', requestsToLeader, 'tick 6', fullCompaction(far), rest], 4],
      [(later) => restartOneOf(later, far), 1],
    ]);
  const start = leader.core.configurationIndex;
  const hasAppended = (later: GeneratorContext): boolean =>
    (later.world.node(id).core?.configurations.filter(({ index }) => index > start).length ?? 0) >=
    Math.max(changes, 1);
  return [
    changes === 0 && split,
    `${drawChangeAcrossPartition(context, far)} through ${id}`,
    waitUntil(hasAppended, timeout),
    changes > 0 && split,
    Array.from({ length: dice.between(1, 2) }, onOldSide),
    dice.chance(75) && [election(far, 85), Array.from({ length: dice.between(1, 2) }, onNewSide)],
    drawWait(context),
    'heal',
    // Mostly re-elect the old leader, because leftovers of its lost change show only when it leads.
    dice.chance(oldLeaderPercents.catchesUp) && [
      waitUntil((later) => allFollow([id], later.world.leader()?.id ?? id)(later), 3 * timeout),
      drawWait(context, [-1, 5, 12]),
      dice.chance(oldLeaderPercents.leadsAgain) && [election([id], 85), requestsToLeader, 'tick 5'],
      dice.chance(70) && checkRecoveryIfIncluding(id),
      // The old leader's next change shows which configuration it starts from.
      dice.chance(oldLeaderPercents.changesAgain) &&
        ((later) =>
          later.world.leader()?.id === id && [
            `${drawChangeAcrossPartition(later, far)} through ${id}`,
            'tick 3',
          ]),
    ],
  ];
}

/** A membership change, mostly one that moves the majority towards the leader's side. */
function drawChangeAcrossPartition(context: GeneratorContext, far: readonly NodeId[]): string {
  const { dice, world } = context;
  const { voters } = newestConfiguration(world);
  const newcomers = dice.take(nonMembersOf(context), dice.between(0, 2));
  if (!world.raft.about.can.has('joint-consensus') || dice.chance(35)) {
    const leaver = dice.pick(dice.chance(75) || voters.length === 0 ? far : voters);
    return newcomers.length === 2 ? `add ${newcomers[0]}` : `remove ${leaver}`;
  }
  const leavers = dice.some(dice.chance(75) ? far : voters);
  const next = [...voters.filter((id) => !leavers.includes(id)), ...newcomers];
  return `reconfigure to {${(next.length === 0 ? far : next).join(' ')}}`;
}

function restartOneOf(context: GeneratorContext, among: readonly NodeId[]): GeneratorStep {
  const able = ids(liveNodes(context)).filter((id) => among.includes(id));
  if (able.length === 0) return null;
  const id = context.dice.pick(able);
  return [`crash ${id}`, `restart ${id}`];
}
