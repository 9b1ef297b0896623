// `--watch`: follows the scenarios, and the files that they use.

import { basename, dirname, relative, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type FSWatcher, watch } from 'chokidar';
import { statsOf } from '../../system/code/checksums.ts';
import { pickedLine } from '../../system/files/collect.ts';
import { shownPath } from '../../system/files/port.ts';

const SCENARIO = /\.raft$/i;

/** Hundredths of a second to wait for the system to begin watching a file. */
const WATCH_WAITS = 50;

/** Resolves when the paths are watched. `onChange` gets a path as messages show it. */
export async function watchScenarios(
  paths: readonly string[],
  folder: string,
  onChange: (file: string) => void,
): Promise<FSWatcher> {
  const places = paths.map((path) =>
    nearestExisting(resolve(folder, pickedLine(path, folder)?.path ?? path)),
  );
  const ignored = (path: string): boolean => isIgnored(path, [folder, ...places]);
  // Only changes of scenario files count, because a build may delete folders and other files.
  return watchPlaces(places, ignored, (path) => {
    if (SCENARIO.test(path)) onChange(shownPath(resolve(folder, path), folder));
  });
}

/** Resolves when the places are watched. */
export async function watchPlaces(
  places: string[],
  ignored: (path: string) => boolean,
  onChange: (path: string) => void,
): Promise<FSWatcher> {
  const watcher = watch(places, { ignoreInitial: true, ignored });
  // Someone else's folder may be closed to us; what can be seen is watched all the same.
  watcher.on('error', () => undefined);
  watcher.on('all', (event, path) => event !== 'addDir' && onChange(path));
  if (places.length > 0) await new Promise<void>((ready) => watcher.once('ready', ready));
  return watcher;
}

/** Watches further files. Resolves when they are watched, so that no change after that is missed. */
export async function watchAlso(watcher: FSWatcher, paths: readonly string[]): Promise<void> {
  const isWatched = (path: string): boolean =>
    watcher.getWatched()[dirname(path)]?.includes(basename(path)) === true;
  const fresh = paths.filter((path) => !isWatched(path));
  if (fresh.length === 0) return;
  watcher.add(fresh);
  for (let wait = 0; wait < WATCH_WAITS && !fresh.every(isWatched); wait += 1) {
    await setTimeout(10);
  }
}

/** The path itself, or for a glob the nearest folder that exists. */
export function nearestExisting(path: string): string {
  let place = path;
  while (statsOf(place) === undefined && dirname(place) !== place) place = dirname(place);
  return place;
}

/** The places themselves may lie in a hidden folder. */
function isIgnored(path: string, places: readonly string[]): boolean {
  const isSkippedIn = (place: string): boolean =>
    /(^|[\\/])(node_modules|\.[^\\/.][^\\/]*)([\\/]|$)/.test(relative(place, path));
  if (places.every(isSkippedIn)) return true;
  return statsOf(path)?.isFile() === true && !SCENARIO.test(path);
}
