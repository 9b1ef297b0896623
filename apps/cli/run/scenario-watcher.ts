// `--watch`: follows the scenarios, and the files that they use.

import { relative, resolve } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { changesBetween, type Checksums, stampsOf, statsOf } from '../../system/code/checksums.ts';
import { UsageError } from '../../system/exit.ts';
import { pickedLine } from '../../system/files/collect.ts';
import { shownPath } from '../../system/files/port.ts';
import { identityOf, nearestExisting, PlaceWatcher, type WatchListener } from './place-watcher.ts';

const SCENARIO = /\.raft$/i;

export class ScenarioWatcher {
  private readonly folder: string;
  private readonly folderIdentity: number | undefined;
  private readonly onChange: WatchListener['onChange'];
  private readonly watcher: PlaceWatcher;
  /** Absolute paths of files and folders, which may be gone for a while. */
  private readonly roots: readonly string[];
  private readonly used = new Set<string>();
  private stamps: Checksums;

  constructor(paths: readonly string[], folder: string, { onChange, onFailure }: WatchListener) {
    this.folder = folder;
    this.folderIdentity = identityOf(folder);
    this.onChange = onChange;
    this.roots = paths.map((typed) => {
      const path = resolve(folder, pickedLine(typed, folder)?.path ?? typed);
      return isDynamicPattern(typed) ? nearestExisting(path) : path;
    });
    this.stamps = stampsOf(this.files(), folder);
    this.watcher = new PlaceWatcher(() => this.compare(), onFailure);
  }

  /** Resolves when the scenarios are watched, and also these absolute paths. */
  async follow(used: readonly string[] = []): Promise<void> {
    const fresh = used.filter((path) => !this.used.has(path));
    for (const path of fresh) this.used.add(path);
    this.stamps = { ...stampsOf(fresh, this.folder), ...this.stamps };
    const places = [...this.roots, ...this.used].filter((path) => statsOf(path) !== undefined);
    await this.watcher.watch(places, (path) => isIgnored(path, [this.folder, ...this.roots]));
  }

  /** Errors: a `UsageError` if the current folder is gone. */
  compare(): void {
    const { folder, stamps: before } = this;
    if (identityOf(folder) !== this.folderIdentity) {
      const problem = `cannot watch for changes: ${folder} was deleted or replaced`;
      throw new UsageError(problem, 'enter the folder again, and repeat the command');
    }
    this.stamps = stampsOf(this.files(), folder);
    for (const { file } of changesBetween(before, this.stamps))
      this.onChange(shownPath(file, folder));
  }

  close(): Promise<void> {
    return this.watcher.close();
  }

  private files(): string[] {
    const options = { ignore: '**/node_modules', caseSensitiveMatch: false };
    const found = this.roots.flatMap((cwd) =>
      statsOf(cwd)?.isDirectory() === true
        ? globSync('**/*.raft', { ...options, cwd }).map((file) => resolve(cwd, file))
        : cwd,
    );
    return [...found, ...this.used];
  }
}

/** The places themselves may lie in a hidden folder. */
function isIgnored(path: string, places: readonly string[]): boolean {
  const isSkippedIn = (place: string): boolean =>
    /(^|[\\/])(node_modules|\.[^\\/.][^\\/]*)([\\/]|$)/.test(relative(place, path));
  if (places.every(isSkippedIn)) return true;
  return statsOf(path)?.isFile() === true && !SCENARIO.test(path);
}
