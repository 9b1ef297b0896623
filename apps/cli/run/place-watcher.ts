// `--watch`: says when to look at the files again. The system's events make that prompt. A timer makes
// it certain, because events end without notice when a folder is deleted or replaced.

import { dirname } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import { statsOf } from '../../system/code/checksums.ts';
import { UsageError } from '../../system/exit.ts';

/** The pause between two looks without an event: at least `ms`, and `factor` times as long as a look. */
const PAUSE = { ms: 1_000, factor: 20 };
/** Milliseconds in which events are collected for one look. */
const EVENTS_MS = 20;

/** By the code of an error: the limit that was reached, and how to raise it. */
const LIMITS: Readonly<Partial<Record<string, readonly [string, string]>>> = {
  ENOSPC: [
    'file watchers (fs.inotify.max_user_watches)',
    'sudo sysctl fs.inotify.max_user_watches=524288',
  ],
  EMFILE: ['open files (ulimit -n, and fs.inotify.max_user_instances on Linux)', 'ulimit -n 65536'],
};

export interface WatchListener {
  /** Called with a path as messages show it. */
  readonly onChange: (file: string) => void;
  /** Called with the reason why watching cannot go on. */
  readonly onFailure: (error: unknown) => void;
}

export class PlaceWatcher {
  private readonly look: () => void;
  private readonly onFailure: WatchListener['onFailure'];
  private watcher: FSWatcher | undefined;
  private watched = '';
  private timer: NodeJS.Timeout | undefined;
  private isDue = false;

  constructor(look: () => void, onFailure: WatchListener['onFailure']) {
    this.look = look;
    this.onFailure = onFailure;
    this.lookIn(PAUSE.ms);
  }

  /** Resolves when these places are watched instead of the earlier ones. `filter`: the data behind `ignored`. */
  async watch(
    places: readonly string[],
    ignored: (path: string) => boolean,
    filter?: unknown,
  ): Promise<void> {
    const watched = JSON.stringify([places, places.map(identityOf), filter]);
    if (watched === this.watched) return;
    this.watched = watched;
    await this.watcher?.close();
    if (places.length === 0) return;
    const watcher = watch([...new Set(places)], { ignoreInitial: true, ignored });
    this.watcher = watcher;
    watcher.on('error', (error) => this.hearError(error as NodeJS.ErrnoException));
    watcher.on('all', () => {
      if (!this.isDue) this.lookIn(EVENTS_MS);
      this.isDue = true;
    });
    // A place that vanishes right now is never ready.
    await new Promise<void>((ready) => {
      watcher.once('ready', ready);
      setTimeout(ready, PAUSE.ms).unref();
    });
  }

  async close(): Promise<void> {
    await this.watcher?.close();
    clearTimeout(this.timer);
  }

  private lookIn(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isDue = false;
      const began = performance.now();
      try {
        this.look();
        this.lookIn(Math.max(PAUSE.ms, PAUSE.factor * (performance.now() - began)));
      } catch (error) {
        this.onFailure(error);
      }
    }, ms);
  }

  /** Other errors are about single folders, such as somebody else's, which are left to the timer. */
  private hearError({ code = '' }: NodeJS.ErrnoException): void {
    const limit = LIMITS[code];
    if (limit === undefined) return;
    const problem = `cannot watch for changes: the system has reached its limit of ${limit[0]}`;
    const hint = `end other programs that watch files, or raise the limit: ${limit[1]}`;
    this.onFailure(new UsageError(problem, hint));
  }
}

/** The path itself, or for a glob the nearest folder that exists. */
export function nearestExisting(path: string): string {
  let place = path;
  while (statsOf(place) === undefined && dirname(place) !== place) place = dirname(place);
  return place;
}

/** Changes when a file or folder is deleted or replaced. */
export function identityOf(path: string): number | undefined {
  return statsOf(path)?.ino;
}
