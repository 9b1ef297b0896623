// `--watch`: runs again whenever a scenario, or a file that one uses, changes.

import { once } from 'node:events';
import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type FSWatcher, watch } from 'chokidar';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { pickedLine } from '../../system/files/collect.ts';
import { shownPath } from '../../system/files/port.ts';
import type { Host } from '../../system/host.ts';
import { explain } from '../mistakes.ts';

/** Milliseconds of quiet after a change before the next run: editors write in several steps. */
const QUIET_MS = 60;

/** Hundredths of a second to wait for the system to begin watching a file. */
const WATCH_WAITS = 50;

/** One run; what it read. */
export type RunOnce = () => Promise<{ readonly used: readonly string[] }>;

/** Runs, waits for a change, runs again, until the user ends it. */
export async function watchFiles(
  paths: readonly string[],
  host: Host,
  runAll: RunOnce,
): Promise<ExitStatus> {
  const watcher = watch(
    paths.map((path) => {
      const named = pickedLine(path, host.folder)?.path ?? path;
      return watchedPath(resolve(host.folder, named));
    }),
    { ignoreInitial: true, ignored: isIgnored },
  );
  // Someone else's folder may be closed to us; what can be seen is watched all the same.
  watcher.on('error', () => undefined);
  const changed = new Set<string>();
  watcher.on('all', (event, path) => {
    if (event !== 'addDir') changed.add(shownPath(resolve(host.folder, path), host.folder));
  });
  const { interrupted: signal } = host;
  try {
    await new Promise<void>((ready) => watcher.once('ready', ready));
    while (!signal.aborted) {
      changed.clear();
      await watchAlso(watcher, await runForgiving(runAll, host));
      if (signal.aborted) break;
      host.err.write('waiting for changes; Ctrl-C ends\n');
      // Rejects when the signal comes.
      while (changed.size === 0 && !signal.aborted) {
        await once(watcher, 'all', { signal }).catch(() => undefined);
      }
      await setTimeout(QUIET_MS, undefined, { signal }).catch(() => undefined);
      if (!signal.aborted) host.err.write(ruleOf([...changed], host));
    }
  } finally {
    await watcher.close();
  }
  return EXIT.interrupted;
}

/** The rule between two runs: when, and for which files. */
function ruleOf([first = '', ...others]: readonly string[], host: Host): string {
  const time = new Date().toTimeString().slice(0, 8);
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  const text = `── ${time}  ${first}${more} changed `;
  return `\n${text}${'─'.repeat(Math.max(2, Math.min(host.err.columns, 100) - text.length))}\n`;
}

/** Watches further files. Resolves when they are watched, so that no change after that is missed. */
async function watchAlso(watcher: FSWatcher, paths: readonly string[]): Promise<void> {
  const isWatched = (path: string): boolean =>
    watcher.getWatched()[dirname(path)]?.includes(basename(path)) === true;
  const fresh = paths.filter((path) => !isWatched(path));
  if (fresh.length === 0) return;
  watcher.add(fresh);
  for (let wait = 0; wait < WATCH_WAITS && !fresh.every(isWatched); wait += 1) {
    await setTimeout(10);
  }
}

/** Reports a mistake in a file or a path, and goes on. A mistake of ours ends the command. */
async function runForgiving(runAll: RunOnce, host: Host): Promise<readonly string[]> {
  try {
    return (await runAll()).used;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    await explain(error, (text) => host.err.write(text));
    return [];
  }
}

/** What to watch for a path: itself, or for a glob the nearest folder that exists. */
function watchedPath(path: string): string {
  let place = path;
  while (statSync(place, { throwIfNoEntry: false }) === undefined && dirname(place) !== place) {
    place = dirname(place);
  }
  return place;
}

function isIgnored(path: string): boolean {
  if (/[\\/](node_modules|\.[^\\/.][^\\/]*)([\\/]|$)/.test(path)) return true;
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  return isFile && !/\.raft$/i.test(path);
}
