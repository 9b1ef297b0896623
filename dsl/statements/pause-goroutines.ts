import {
  faults,
  functionOfPausePoint,
  type PausePoint,
  Unsupported,
  type HostView,
} from '../../sim/index.ts';
import { undoGoroutinePause, undoOnNodes } from '../actions/changes.ts';
import { actOnPresentAndFutureNodes } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { textOf } from '../scope/scope.ts';
import { nearest } from '../syntax/diagnostics.ts';
import { duration, flag, nodes, oneOf, statement, text } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { counterIncreaseProbe } from '../probes/effects/on-nodes.ts';
import { neverTookEffect } from '../probes/probe.ts';

/** Matches the comment on the `edition` line that marks a file as saved by Whitewater. */
const SAVED_FILE_MARKER = /^edition .*# saved by Whitewater /m;
const SUGGESTIONS_MAX = 8;

export const pauseGoroutines = statement({
  family: 'nodes',
  syntax: [
    'pause',
    { which: oneOf('goroutines', 'next goroutine') },
    'at',
    { place: text('"PLACE"') },
    'on',
    { nodes },
    { duration },
    { isOptional: flag('if possible') },
  ],
  help: 'Makes goroutines wait at a place in the code until the fault ends, while their node goes on. Only Go servers and `lab` have places.',
  options: {
    'next goroutine': 'pauses only one, and again after each restart',
    ...DURATION_HELP,
    'if possible': 'only misses the test’s aim if the implementation has no such place',
  },
  example: 'pause goroutines at "Start/1" on 0 for 5',
  changes: ({ place, nodes }, run) =>
    undoOnNodes(nodes, run, (host) => undoGoroutinePause(host, textOf(place, run))),
  effect: ({ place, nodes }, run) => {
    const name = textOf(place, run);
    // A pause at a place that the library's code no longer has gets another note, so it needs no
    // probe.
    if (run.world.raft.about.places?.some((known) => known.name === name) !== true) return [];
    const holds = ({ goroutines }: HostView): boolean => goroutines.wanted.has(name);
    const caught = ({ goroutines }: HostView): number => goroutines.caught?.get(name) ?? 0;
    const effect = counterIncreaseProbe(
      nodes,
      run,
      caught,
      neverTookEffect('no goroutine waited there'),
    );
    return [{ ...effect, lasts: (world) => world.nodes.some(holds) }];
  },
  act: ({ which, place, nodes, isOptional }, run) => {
    const { world } = run;
    const { places = [] } = world.raft.about;
    const name = textOf(place, run);
    const isKnown = places.some((known) => known.name === name);
    if (!isKnown && isOptional === true) {
      const text = `there is no place "${name}" at which to pause goroutines`;
      return world.noteGap({ kind: 'unchecked', code: 'state/no-such-place', text });
    }
    if (places.length === 0) throw new Unsupported('it has no places at which to pause goroutines');
    if (!isKnown) return reportUnknownPausePoint(name, places, run);
    const goroutines = which === 'goroutines' ? 'all' : 'next';
    return actOnPresentAndFutureNodes(nodes, run, (id) =>
      faults.pauseGoroutines(world, id, name, goroutines),
    );
  },
});

/**
 * Fails the test for an unknown pause point. A saved failure only gets a note, as a fix often removes the
 * point.
 */
function reportUnknownPausePoint(
  name: string,
  places: readonly PausePoint[],
  run: Run,
): Problem | undefined {
  const message = `the code has no place "${name}"`;
  const { test, isPlan } = run.state;
  if (isPlan || SAVED_FILE_MARKER.test(test.sources.get(test.file) ?? ''))
    return void run.world.note(`"${name}" pauses nothing`, 'the code no longer has that place');
  const near = nearestPlaces(name, places).map((one) => `"${one.name}" (${one.where})`);
  const problem = {
    headline: 'Unknown place',
    message,
    expected: `a function and the ordinal of a place in it; the nearest are ${near.join(', ')}`,
    observed: `"${name}"`,
  };
  return void run.fail(problem, 'broken');
}

/**
 * Pause points to suggest: the closest by line for `raft.go:76`, or else those of the most similar function
 * name.
 */
function nearestPlaces(name: string, places: readonly PausePoint[]): readonly PausePoint[] {
  const [file, line] = name.split(':');
  const distance = ({ where }: PausePoint): number =>
    Math.abs(Number(where.split(':')[1]) - Number(line));
  const inFile = places.filter(({ where }) => where.startsWith(`${file}:`));
  if (inFile.length > 0)
    return inFile.toSorted((one, other) => distance(one) - distance(other)).slice(0, 3);
  const functions = places.map((place) => functionOfPausePoint(place.name));
  const meant = nearest(functionOfPausePoint(name), functions, Infinity);
  return places.filter((_, at) => functions[at] === meant).slice(0, SUGGESTIONS_MAX);
}
