// A test may inject a fault that the library's fault model excludes. The fault happens, and the result says
// so.

import { osChoiceNamed } from '../common/declared/choices.ts';
import {
  type FaultModelDeparture,
  departureText,
  isOutsideFaultModel,
  OutsideModel,
} from '../common/declared/model.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from './world.ts';
import { whySettingUnsupported, findLibrarySetting } from '../common/declared/own-settings.ts';

/**
 * Records a fault if the library's fault model excludes it.
 * Errors: throws `OutsideModel` instead, in a world with `staysInModel`.
 */
export function noteDeparture(world: World, departure: FaultModelDeparture): void {
  const { raft, setup, notes } = world;
  if (
    !isOutsideFaultModel(raft.about, departure, setup.nodes) ||
    notes.departures.includes(departure)
  )
    return;
  if (setup.staysInModel === true) throw new OutsideModel(raft.about, departure);
  notes.addDeparture(departure);
  world.note('outside the library’s model', departureText(raft.about, departure));
}

export function noteShortTimeouts(world: World): void {
  const least = world.raft.about.model?.electionTimeoutTicksMin ?? 0;
  if (world.nodes.some(({ options }) => options.electionTimeoutTicksMin < least))
    noteDeparture(world, 'short-timeout');
}

/**
 * Records options that the library's fault model excludes: short timeouts, or differences between nodes. It
 * runs after the statement that changed them has taken effect, so a recorded run cannot skip that statement.
 */
export function noteMixedOptions(world: World): void {
  world.guarded(() => noteOptions(world));
}

function noteOptions(world: World): void {
  noteShortTimeouts(world);
  if (!isOutsideFaultModel(world.raft.about, 'mixed-options')) return;
  const [first, ...others] = world.nodes.filter(({ life }) => life.condition !== 'absent');
  if (others.some((other) => optionsText(other) !== optionsText(first)))
    noteDeparture(world, 'mixed-options');
}

function optionsText({ options, life }: SimulatedHost): string {
  const settings = [...life.ownSettings].filter(([name]) => osChoiceNamed(name) === undefined);
  // Ignore `memberAfterIndex`, which is part of a node's identity rather than a choice of the test.
  const all = [...Object.entries({ ...options, memberAfterIndex: 0 }), ...settings];
  return all.map(String).sort().join();
}

/** Records a setting that differs from its default, so that a report can say that a failure may depend on it. */
export function noteSetting(world: World, name: string, value: number): void {
  const { about } = world.raft;
  const setting = findLibrarySetting(about, name);
  if (setting === undefined || value === setting.usual || whySettingUnsupported(about, name, value))
    return;
  world.notes.addHostTrait(`the setting ${setting.name} is ${value}`);
}
