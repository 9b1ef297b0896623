// A test can name a fault that is outside the library's model. It is carried out, and the result says so.

import { choiceNamed } from '../common/declared/choices.ts';
import {
  type Departure,
  departureText,
  isOutside,
  OutsideModel,
} from '../common/declared/model.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';

/** Notes a fault if the model rules it out. Errors: throws then, in a world that must stay in the model. */
export function noteDeparture(world: World, departure: Departure): void {
  const { raft, setup, departures } = world;
  if (!isOutside(raft.about, departure, setup.nodes) || departures.includes(departure)) return;
  if (setup.staysInModel === true) throw new OutsideModel(raft.about, departure);
  world.departures = [...departures, departure];
  world.note('outside the library’s model', departureText(raft.about, departure));
}

export function noteShortTimeouts(world: World): void {
  const least = world.raft.about.model?.electionTimeoutTicksMin ?? 0;
  if (world.nodes.some(({ options }) => options.electionTimeoutTicksMin < least))
    noteDeparture(world, 'short-timeout');
}

/**
 * Notes options that are outside the model, after a line that has changed options or settings. The
 * line has had its effect by then, so a recorded run cannot skip it.
 */
export function noteMixedOptions(world: World): void {
  world.guarded(() => noteOptions(world));
}

function noteOptions(world: World): void {
  noteShortTimeouts(world);
  if (!isOutside(world.raft.about, 'mixed-options')) return;
  const [first, ...others] = world.nodes.filter(({ condition }) => condition !== 'absent');
  if (others.some((other) => optionsText(other) !== optionsText(first)))
    noteDeparture(world, 'mixed-options');
}

function optionsText({ options, ownSettings }: Server): string {
  const settings = [...ownSettings].filter(([name]) => choiceNamed(name) === undefined);
  // `memberAfterIndex` says which node this is, and is not chosen.
  const all = [...Object.entries({ ...options, memberAfterIndex: 0 }), ...settings];
  return all.map(String).sort().join();
}
