// Faults that only a whole server has, because it makes its own system calls. Drawn since edition 2.0.

import { excludesFault, isTopicBeyondStage } from '../../sim/index.ts';
import {
  drawVictim,
  type GeneratorContext,
  type GeneratorStep,
  leaderAndOthers,
} from './context.ts';
import { compactPastNode, drawWait, requestsToLeader } from './fault-sequences/parts.ts';

/** Makes a call fail, and provokes it: an accept by a peer that dials again, the others by a write. */
export function failingCalls(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const { about } = world.raft;
  const { failingCalls: all = [], takesOnlyWriteErrors = false } = about.server ?? {};
  const takesDiskErrors =
    !isTopicBeyondStage(about, 'disks') &&
    (takesOnlyWriteErrors || !excludesFault(about, 'disk-faults'));
  const calls = all.filter((one) => one === 'accept' || takesDiskErrors);
  const id = drawVictim(context);
  if (id === null || calls.length === 0) return null;
  const call = dice.pick(calls);
  const fault = `fail next ${call} on ${id}`;
  if (call === 'accept') return [`isolate ${id}`, 'tick 5', fault, `heal ${id}`, 'tick 10'];
  return [fault, requestsToLeader(context), drawWait(context, [3, 5, 8])];
}

/** Limits the links until a follower has had time to get the entries or the snapshot that it missed. */
export function thinLinks(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const id = dice.pick(cluster.others);
  return [
    `set network.bandwidth to ${dice.pick([10, 30, 100])}`,
    `isolate ${id}`,
    compactPastNode(id),
    `heal ${id}`,
    `tick ${dice.between(10, 40)}`,
    'set network.bandwidth to 0',
  ];
}
