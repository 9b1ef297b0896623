// A run on a service with old code may begin with that, and upgrade its nodes one by one between its other faults.

import type { RandomOrder } from '../../dsl/index.ts';
import { oldCodeIn, oldCodeOf, type SimulatedHost, type World } from '../../sim/index.ts';
import type { GeneratorStep } from './context.ts';
import { streamsOf } from './dice.ts';

const DEPLOY_PERCENT = 70;

/** The setting `oldCode` with which a run or a trial begins. `most` is the highest that the service has. */
export function drawOldCode(seed: string, most: number): number {
  const dice = streamsOf(seed, 'deploy')('old code');
  if (most === 0 || !dice.chance(DEPLOY_PERCENT)) return 0;
  return dice.chance(60) ? 1 : dice.between(1, most);
}

/** The upgrades that are due at a decision of the generator. They are spread over a part of the run. */
export function upgrades(
  world: World,
  seed: string,
  order: RandomOrder,
  decision: number,
): GeneratorStep {
  const first = oldCodeIn(world.setup.ownSettings);
  // A log begins with the version of its first leader. A phase of commands alone has no restarts.
  if (first === 0 || world.checker.committedIndex === 0 || order.words.join() === 'commands')
    return null;
  const dice = streamsOf(seed, 'deploy');
  const span =
    ((order.until ?? order.from + 1000) - order.from) * dice('share').pick([0.3, 0.6, 0.8]);
  const total = first * (world.setup.nodes + (world.setup.learners ?? 0));
  const left = world.nodes.reduce((sum, host) => sum + oldCodeOf(world, host), 0);
  const due = Math.min(
    left,
    Math.floor((total * (world.now - order.from)) / span) - (total - left),
  );
  const own = dice('nodes').at(decision);
  const draws = Array.from({ length: Math.max(0, due) }, () => [
    own.between(0, 999),
    own.pick([0, 1, 3, 10]),
  ]);
  return draws.map(([choice, ticks]) => ({ world: later }) => [
    upgradeOfOne(later, choice),
    ticks > 0 && `tick ${ticks}`,
  ]);
}

/** One of the nodes with the oldest code gets the next. A node that is down gets it at its next start. */
function upgradeOfOne(world: World, choice: number): GeneratorStep {
  const codeOf = (host: SimulatedHost): number => oldCodeOf(world, host);
  const oldest = Math.max(...world.nodes.map(codeOf));
  if (oldest === 0) return null;
  const candidates = world.nodes.filter((host) => codeOf(host) === oldest);
  const { id, core } = candidates[choice % candidates.length];
  const setting = `setting oldCode is ${oldest - 1} on ${id}`;
  return core === null ? setting : [`crash ${id}`, setting, `restart ${id}`];
}
