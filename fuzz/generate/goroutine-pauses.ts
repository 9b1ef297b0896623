// Adds goroutine pauses between the other faults of a random run. They draw from their own stream, so they do
// not affect the runs of an implementation that declares no pause points (`places`).

import { quoted } from '../../dsl/index.ts';
import type { World } from '../../sim/index.ts';
import { nodeSetText, ids, type GeneratorStep } from './context.ts';
import { streamsOf } from './dice.ts';
import { serverPauses } from './server-pauses.ts';
import { tuningOf } from './tuning.ts';

/** The share of runs with pauses. The rest have none, so that the timing rules apply without an exemption. */
const RUNS_WITH_PAUSES_PERCENT = 50;
const PAUSE_PER_DECISION_PERCENT = 40;

/** The lengths of a pause, from about a heartbeat interval to two elections. */
export const PAUSE_TICKS = [2, 4, 8, 15, 30, 60];

/** Sometimes draws a goroutine pause to precede a decision's fault. `words` are the arguments of `run random`. */
export function goroutinePause(
  world: World,
  seed: string,
  words: readonly string[],
  decision: number,
  until: number,
): GeneratorStep {
  const { raft, nodes } = world;
  const { pausesGoroutines, pausesServers } = tuningOf(world);
  const { places = [] } = raft.about;
  if (places.length === 0 || !pausesGoroutines) return null;
  if (words.length > 0 && !words.includes('everything')) return null;
  if (raft.about.server !== undefined)
    return pausesServers ? serverPauses(seed, decision, until) : null;
  const dice = streamsOf(seed, 'random run')('goroutine pauses');
  if (
    !dice.chance(RUNS_WITH_PAUSES_PERCENT) ||
    !dice.at(decision).chance(PAUSE_PER_DECISION_PERCENT)
  )
    return null;
  const place = quoted(dice.pick(places).name);
  const ticks = dice.pick(PAUSE_TICKS);
  return dice.chance(50)
    ? `pause next goroutine at ${place} on ${nodeSetText(ids(nodes))} for ${ticks}`
    : `pause goroutines at ${place} on ${dice.pick(nodes).id} for ${ticks}`;
}
