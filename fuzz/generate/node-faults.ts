// Faults of nodes, their disks and their clocks.

import type { NodeId } from '../../core/index.ts';
import {
  canLoseDisk,
  type GeneratorContext,
  type FaultGenerator,
  ids,
  everStartedNodes,
  liveNodes,
  type GeneratorStep,
  drawVictim,
} from './context.ts';
import { chaosOf } from '../../sim/index.ts';

/** Crashes one or two nodes. Prefers a node with a pending write, where a crash can do the most damage. */
export function crashes(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const writing = world.nodes.filter(({ isLive, disk }) => isLive && disk.pending.length > 0);
  const id = writing.length > 0 && dice.chance(60) ? dice.pick(writing).id : drawVictim(context);
  if (id === null) return null;
  const others = liveNodes(context).filter((host) => host.id !== id);
  const second = others.length > 0 && dice.chance(12) ? ` ${dice.pick(others).id}` : '';
  return [`crash ${id}${second}`, dice.chance(60) && restart(context, `${id}${second}`)];
}

function restart({ dice }: GeneratorContext, nodes: string): string {
  return `restart ${nodes}${dice.chance(45) ? '' : ` after ${dice.between(1, 40)}`}`;
}

export function unsyncedCrashes(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `crash ${id} before next sync`;
}

export function tornCrashes(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && [`crash ${id} with torn tail`, restart(context, String(id))];
}

export function outages(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && [`crash ${id}`, `restart ${id} after ${context.dice.between(60, 300)}`];
}

export function pauses(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `pause ${id}`;
}

/** Paused nodes continue. They may read their connections in any order. */
export function resumeLine({ dice }: GeneratorContext, nodes: string): string {
  return `resume ${nodes}${dice.chance(60) ? ' in any order' : ''}`;
}

export function leaderCrashes({ dice, world }: GeneratorContext): GeneratorStep {
  if (chaosOf(world) !== null) return null;
  const low = dice.between(20, 80);
  return `chaos leader dies every ${low}..${low + dice.between(0, 60)} ticks`;
}

export function stepDowns({ world }: GeneratorContext): GeneratorStep {
  const leader = world.leader();
  return leader?.isLive === true && `step down ${leader.id}`;
}

/** One or two nodes campaign, whether or not they have a leader. */
export function campaigns(words: '' | ' by force'): FaultGenerator {
  return (context) => {
    const able = ids(liveNodes(context).filter(({ core }) => core?.role.kind !== 'leader'));
    if (able.length === 0) return null;
    const count = context.dice.chance(20) ? 2 : 1;
    return `campaign ${context.dice.take(able, count).join(' ')}${words}`;
  };
}

export function forgottenLeaders(context: GeneratorContext): GeneratorStep {
  const followers = ids(
    liveNodes(context).filter(
      ({ core, state }) => (core?.leaderId ?? -1) >= 0 && state === 'follower',
    ),
  );
  if (followers.length === 0) return null;
  const count = context.dice.chance(30) ? followers.length : 1;
  return `forget leader ${context.dice.take(followers, count).join(' ')}`;
}

export function triggeredFaults(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const all = ids(everStartedNodes(context));
  const watched = dice.pick(all);
  const affected = dice.chance(70) ? watched : dice.pick(all);
  const role = dice.pick(['candidate', 'leader', 'leader', 'follower', 'pre-candidate']);
  const fault = dice.weighted([
    [`crash ${affected}`, 3],
    [`crash ${affected} before next sync`, 2],
    [`isolate ${affected}`, 3],
    [`pause ${affected}`, 1],
    [`restart ${affected}`, 1],
  ]);
  return `when ${watched}.state is ${role}: ${fault}`;
}

export function slowDisks(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const id = dice.pick(ids(everStartedNodes(context)));
  const low = dice.between(0, 3);
  return `disk ${id} slow ${low}..${low + dice.between(0, 15)}`;
}

export function failingSyncs(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `disk ${id} fails next sync`;
}

export function fullDisks(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `disk ${id} full`;
}

export function wipes(context: GeneratorContext): GeneratorStep {
  const id = drawNodeThatCanLoseDisk(context);
  return id !== null && `wipe ${id}`;
}

export function corruptions(context: GeneratorContext): GeneratorStep {
  const id = drawNodeThatCanLoseDisk(context);
  if (id === null) return null;
  const { disk } = context.world.node(id);
  if (disk.snapshot !== null && context.dice.chance(30)) return `corrupt ${id} snapshot`;
  const first = disk.base.index + 1;
  return (
    disk.lastIndex >= first && `corrupt ${id} entry ${context.dice.between(first, disk.lastIndex)}`
  );
}

export function lostEntries(context: GeneratorContext): GeneratorStep {
  const id = drawNodeThatCanLoseDisk(context);
  if (id === null) return null;
  const { disk } = context.world.node(id);
  const count = disk.lastIndex - disk.base.index;
  return count > 0 && `disk ${id} loses ${context.dice.between(1, Math.min(3, count))} entries`;
}

/** A node whose data the cluster can do without; null when there is none. */
export function drawNodeThatCanLoseDisk(context: GeneratorContext): NodeId | null {
  const able = ids(everStartedNodes(context)).filter((id) => canLoseDisk(context, id));
  return able.length === 0 ? null : context.dice.pick(able);
}

export function skewedClocks(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  if (id === null) return null;
  return `clock ${id} runs ${context.dice.pick([50, 75, 90, 95, 105, 110, 125, 150, 200, 300])}%`;
}

export function stoppedClocks(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  return id !== null && `clock ${id} stops ${context.dice.between(5, 60)}`;
}

/** Moves only this node's clock forward, or shortens what is left of its election timeout. */
export function earlyTimers(context: GeneratorContext): GeneratorStep {
  const id = drawVictim(context);
  if (id === null) return null;
  const { dice, world } = context;
  if (dice.chance(40)) return `tick ${id} ${dice.between(1, 25)} times`;
  return world.node(id).core !== null && `set ${id}.leaderTimeout to ${dice.pick([0, 0, 1, 5])}`;
}

/** Ends one of the present faults of nodes, disks and clocks. */
export function repairNodes(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const repairs: string[] = [];
  const down = world.nodes.filter(({ core, life }) => core === null && life.condition === 'down');
  if (down.length > 0) {
    const restartOne = `restart ${dice.pick(down).id}`;
    repairs.push(restartOne, restartOne, restartOne);
    if (down.length > 1) repairs.push(`restart ${ids(down).join(' ')}`);
  }
  for (const { id, disk, clock, applier, life } of world.nodes) {
    if (life.pausedSince >= 0) repairs.push(resumeLine(context, String(id)));
    if (disk.fullSince >= 0 || disk.latency !== null) repairs.push(`disk ${id} works`);
    if (applier.isSlow) repairs.push(`resume apply on ${id}`);
    if (clock.ratePercent !== 100) repairs.push(`clock ${id} runs 100%`);
  }
  return repairs.length > 0 && dice.pick(repairs);
}
