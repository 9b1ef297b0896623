// Goroutine pauses in the random runs of a whole server. Whether a run has any is drawn from a
// stream of its own, so a run without pauses is the same as for a server that has no places.

import type { NodeId } from '../../core/index.ts';
import { quoted } from '../../dsl/index.ts';
import type { World } from '../../sim/index.ts';
import { drawVictim, type GeneratorStep, ids, nodeSetText } from './context.ts';
import { type Dice, streamsOf } from './dice.ts';
import { minElectionTimeoutOf } from './fault-sequences/parts.ts';
import { overtaking, type Pauses } from './overtaking.ts';

/**
 * A run has one kind of pauses. Short ones at many places reorder the goroutines of a few ticks.
 * A long one lets timers and whole requests overtake a goroutine, and several would stop the node.
 * In runs without pauses, the timing rules apply without an exemption.
 */
const KINDS: readonly (readonly [Pauses | null, number])[] = [
  [null, 4],
  [shortPauses, 3],
  [longPause, 3],
];

/** The most places with short pauses at once. Each costs two calls to the adapter. */
const SHORT_PLACES_MAX = 16;
const SHORT_TICKS_MAX = 8;
/** How many times in a row pauses get events of their own. With 0, they meet the next fault. */
const OVERTAKING_COUNTS = [0, 1, 2, 4];

/** Draws the pauses that precede a decision's fault. The run's faults end in tick `until`. */
export function serverPauses(seed: string, decision: number, until: number): GeneratorStep {
  const streams = streamsOf(seed, 'random run');
  const pauses = streams('kind of pauses').weighted(KINDS);
  if (pauses === null) return null;
  const count = streams('overtakings').at(decision).pick(OVERTAKING_COUNTS);
  // The wait lets the pauses end. It also keeps a tick of such a run about as cheap as any other.
  const once: GeneratorStep = (context) =>
    context.world.now < until && [overtaking(pauses), `tick ${minElectionTimeoutOf(context)}`];
  if (count > 0) return Array.from({ length: count }, () => once);
  return (context) => {
    const victim = drawVictim(context);
    return victim !== null && pauses(victim);
  };
}

function shortPauses(victim: NodeId): GeneratorStep {
  return ({ world, dice }) => {
    const places = placesOf(world);
    return dice
      .take(places, Math.min(Math.ceil(places.length / 2), SHORT_PLACES_MAX))
      .map((place) => pauseLine(dice, place, [victim], dice.between(1, SHORT_TICKS_MAX)));
  };
}

/** It is on all nodes, because few of them reach a given place. */
function longPause(): GeneratorStep {
  return (context) => {
    const { world, dice } = context;
    const timeout = minElectionTimeoutOf(context);
    const ticks = dice.between(Math.ceil(timeout / 2), 3 * timeout);
    return pauseLine(dice, dice.pick(placesOf(world)), ids(world.nodes), ticks);
  };
}

export function placesOf({ raft }: World): string[] {
  return (raft.about.places ?? []).map(({ name }) => name);
}

function pauseLine(dice: Dice, place: string, nodes: readonly NodeId[], ticks: number): string {
  const which = dice.chance(70) ? 'next goroutine' : 'goroutines';
  return `pause ${which} at ${quoted(place)} on ${nodeSetText(nodes)} for ${ticks}`;
}
