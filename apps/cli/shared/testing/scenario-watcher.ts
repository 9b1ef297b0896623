// `--watch`: watches the scenario files, and the files that they import with `use`.

import { relative, resolve } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import {
  fileChangesBetween,
  type FileChecksums,
  metadataStampsOf,
  tryStat,
} from '../../../system/code/checksums.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { parsePathWithLine } from '../../../system/files/collect.ts';
import { displayPathOf } from '../../../system/files/port.ts';
import { inodeOf, nearestExistingPath, PathWatcher, type WatchListener } from './place-watcher.ts';

const SCENARIO_FILE_PATTERN = /\.raft$/i;

export class ScenarioWatcher {
  private readonly folder: string;
  private readonly folderIdentity: number | undefined;
  private readonly onChange: WatchListener['onChange'];
  private readonly watcher: PathWatcher;
  /** Absolute paths of files and folders, which may be gone for a while. */
  private readonly roots: readonly string[];
  private readonly used = new Set<string>();
  private stamps: FileChecksums;

  constructor(paths: readonly string[], folder: string, { onChange, onFailure }: WatchListener) {
    this.folder = folder;
    this.folderIdentity = inodeOf(folder);
    this.onChange = onChange;
    this.roots = paths.map((typed) => {
      const path = resolve(folder, parsePathWithLine(typed, folder)?.path ?? typed);
      return isDynamicPattern(typed) ? nearestExistingPath(path) : path;
    });
    this.stamps = metadataStampsOf(this.files(), folder);
    this.watcher = new PathWatcher(() => this.compare(), onFailure);
  }

  /** Starts watching the scenarios, and also the absolute paths in `used`. */
  async follow(used: readonly string[] = []): Promise<void> {
    const fresh = used.filter((path) => !this.used.has(path));
    for (const path of fresh) this.used.add(path);
    this.stamps = { ...metadataStampsOf(fresh, this.folder), ...this.stamps };
    const places = [...this.roots, ...this.used].filter((path) => tryStat(path) !== undefined);
    await this.watcher.watch(places, (path) =>
      isIgnoredByWatcher(path, [this.folder, ...this.roots]),
    );
  }

  /**
   * Reports each file that changed since the last call. Throws a `UsageError` if the current folder
   * was deleted or replaced.
   */
  compare(): void {
    const { folder, stamps: before } = this;
    if (inodeOf(folder) !== this.folderIdentity) {
      const problem = `cannot watch for changes: ${folder} was deleted or replaced`;
      throw new UsageError(problem, 'enter the folder again, and repeat the command');
    }
    this.stamps = metadataStampsOf(this.files(), folder);
    for (const { file } of fileChangesBetween(before, this.stamps))
      this.onChange(displayPathOf(file, folder));
  }

  close(): Promise<void> {
    return this.watcher.close();
  }

  private files(): string[] {
    const options = { ignore: '**/node_modules', caseSensitiveMatch: false };
    const found = this.roots.flatMap((cwd) =>
      tryStat(cwd)?.isDirectory() === true
        ? globSync('**/*.raft', { ...options, cwd }).map((file) => resolve(cwd, file))
        : cwd,
    );
    return [...found, ...this.used];
  }
}

/**
 * Whether the watcher ignores a path: a file that is no scenario, or a path in node_modules or a
 * hidden folder. Paths are judged relative to `places`, which may be in a hidden folder themselves.
 */
function isIgnoredByWatcher(path: string, places: readonly string[]): boolean {
  const isSkippedIn = (place: string): boolean =>
    /(^|[\\/])(node_modules|\.[^\\/.][^\\/]*)([\\/]|$)/.test(relative(place, path));
  if (places.every(isSkippedIn)) return true;
  return tryStat(path)?.isFile() === true && !SCENARIO_FILE_PATTERN.test(path);
}
