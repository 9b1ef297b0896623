// `--watch`: decides when to check the watched files for changes. File system events trigger a
// check at once. Polling is the fallback, because events stop silently when a folder is deleted or
// replaced.

import { dirname } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import { tryStat } from '../../../system/code/checksums.ts';
import { UsageError } from '../../../system/common/exit.ts';

/**
 * The polling interval: at least `ms`, and at least `factor` times as long as the last scan took.
 */
const POLL_INTERVAL = { ms: 1_000, factor: 20 };
/** How long events are collected before one scan, in milliseconds. */
const EVENT_BATCH_MS = 20;

/**
 * For each error code of a file watcher: the system limit that was reached, and how to raise it.
 */
const WATCH_LIMIT_HINTS: Readonly<Partial<Record<string, readonly [string, string]>>> = {
  ENOSPC: [
    'file watchers (fs.inotify.max_user_watches)',
    'sudo sysctl fs.inotify.max_user_watches=524288',
  ],
  EMFILE: ['open files (ulimit -n, and fs.inotify.max_user_instances on Linux)', 'ulimit -n 65536'],
};

export interface WatchListener {
  /** Called with the path of a changed file, in the form that messages show. */
  readonly onChange: (file: string) => void;
  /** Called with the reason why watching cannot go on. */
  readonly onFailure: (error: unknown) => void;
}

export class PathWatcher {
  private readonly look: () => void;
  private readonly onFailure: WatchListener['onFailure'];
  private watcher: FSWatcher | undefined;
  private watched = '';
  private timer: NodeJS.Timeout | undefined;
  private isDue = false;

  constructor(look: () => void, onFailure: WatchListener['onFailure']) {
    this.look = look;
    this.onFailure = onFailure;
    this.scheduleScan(POLL_INTERVAL.ms);
  }

  /**
   * Watches the paths in `places` instead of the earlier paths, and resolves when ready. `filter`
   * is the data that `ignored` depends on: if `filter` and the paths are unchanged, the old watcher
   * is kept.
   */
  async watch(
    places: readonly string[],
    ignored: (path: string) => boolean,
    filter?: unknown,
  ): Promise<void> {
    const watched = JSON.stringify([places, places.map(inodeOf), filter]);
    if (watched === this.watched) return;
    this.watched = watched;
    await this.watcher?.close();
    if (places.length === 0) return;
    const watcher = watch([...new Set(places)], { ignoreInitial: true, ignored });
    this.watcher = watcher;
    watcher.on('error', (error) => this.handleError(error as NodeJS.ErrnoException));
    watcher.on('all', () => {
      if (!this.isDue) this.scheduleScan(EVENT_BATCH_MS);
      this.isDue = true;
    });
    // Use a timeout, because the watcher never becomes ready if a path vanishes right now.
    await new Promise<void>((ready) => {
      watcher.once('ready', ready);
      setTimeout(ready, POLL_INTERVAL.ms).unref();
    });
  }

  async close(): Promise<void> {
    await this.watcher?.close();
    clearTimeout(this.timer);
  }

  private scheduleScan(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isDue = false;
      const began = performance.now();
      try {
        this.look();
        this.scheduleScan(
          Math.max(POLL_INTERVAL.ms, POLL_INTERVAL.factor * (performance.now() - began)),
        );
      } catch (error) {
        this.onFailure(error);
      }
    }, ms);
  }

  /**
   * Fails if a system limit was reached. Other errors concern single folders, such as another
   * user's, which polling still covers.
   */
  private handleError({ code = '' }: NodeJS.ErrnoException): void {
    const limit = WATCH_LIMIT_HINTS[code];
    if (limit === undefined) return;
    const problem = `cannot watch for changes: the system has reached its limit of ${limit[0]}`;
    const hint = `end other programs that watch files, or raise the limit: ${limit[1]}`;
    this.onFailure(new UsageError(problem, hint));
  }
}

/** The path itself if it exists, or else its nearest existing ancestor, as for a glob. */
export function nearestExistingPath(path: string): string {
  let place = path;
  while (tryStat(place) === undefined && dirname(place) !== place) place = dirname(place);
  return place;
}

/** The inode number of a path, which changes when the file or folder is deleted or replaced. */
export function inodeOf(path: string): number | undefined {
  return tryStat(path)?.ino;
}
