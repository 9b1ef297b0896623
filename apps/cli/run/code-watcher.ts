// `--watch`: follows the project file and the adapter's code. An event is only a reason to look: the files decide whether
// something has changed, so what a build writes starts no run.

import { dirname, resolve, sep } from 'node:path';
import { isDynamicPattern } from 'tinyglobby';
import type { TestTargetOptions } from '../../../sim/view/index.ts';
import { changesBetween, type Checksums, stampsOf, statsOf } from '../../system/code/checksums.ts';
import { librariesIn, sourcePathsOf } from '../../system/code/code.ts';
import { filesAmong, programsIn } from '../../system/code/named-files.ts';
import { exclusionsIn, inclusionsIn, NO_SOURCES } from '../../system/code/sources.ts';
import { isWithin } from '../../system/code/tree.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';
import { nearestExisting, PlaceWatcher, type WatchListener } from './place-watcher.ts';

/** Where the files of a pattern can be. */
interface Place {
  /** The absolute path of its start, up to the first wildcard. */
  readonly root: string;
  /** Levels below that. */
  readonly depth: number;
  /** Whether it names a hidden folder, or one such as node_modules. */
  readonly entersAll: boolean;
  /** Names that `sources` leaves out everywhere. */
  readonly skipped?: readonly string[];
}

export class CodeWatcher {
  private readonly folder: string;
  private readonly projectFile: readonly string[];
  private readonly onChange: (file: string) => void;
  private tested: TestTargetOptions = {};
  /** Without a build of ours, the user makes them. */
  private programs: readonly string[] = [];
  private readonly watcher: PlaceWatcher;
  /** Undefined while a run is being prepared. */
  private stamps: Checksums | undefined;
  private projectStamp: Checksums = {};

  constructor(folder: string, readsProjectFile: boolean, { onChange, onFailure }: WatchListener) {
    this.folder = folder;
    this.projectFile = readsProjectFile ? [PROJECT_FILE] : [];
    this.onChange = onChange;
    this.watcher = new PlaceWatcher(() => this.compare(), onFailure);
  }

  /** Before the project file is read. */
  pause(): void {
    this.stamps = undefined;
    this.projectStamp = stampsOf(this.projectFile, this.folder);
  }

  /** Resolves when the code of what is tested is watched. Errors: a `UsageError` for the adapter's command. */
  async follow(tested: TestTargetOptions): Promise<void> {
    const { adapter, project } = tested;
    this.programs = adapter === undefined || project?.build ? [] : programsIn(adapter);
    this.tested = tested;
    const patterns = inclusionsIn(project?.sources ?? []).map(({ value }) => value);
    const files = [...this.projectFile, ...this.programs, ...this.programFiles()];
    // Such a folder, as in `!**/target`, may hold thousands of files.
    const skipped = exclusionsIn(project?.sources ?? []).flatMap(
      (pattern) => /^\*\*\/([\w.-]+)(?:\/\*\*)?$/.exec(pattern)?.[1] ?? [],
    );
    const libraryFolders = [
      ...new Set(
        librariesIn(tested, this.folder).files.map((file) => dirname(resolve(this.folder, file))),
      ),
    ];
    const places = [
      ...patterns.map((pattern) => ({ ...placeOf(pattern, this.folder), skipped })),
      ...libraryFolders.map((root) => ({ root, depth: 1, entersAll: false })),
      ...files.map((file) => ({ root: resolve(this.folder, file), depth: 0, entersAll: true })),
    ];
    // From the folder above, so that what is deleted and made again stays watched.
    const tops = places.map(({ root }) =>
      isWithin(this.folder, root) ? this.folder : nearestExisting(dirname(root)),
    );
    const ignored = (path: string): boolean => !places.some((one) => mayHold(one, resolve(path)));
    await this.watcher.watch(tops, ignored, places);
  }

  /** After the build. The project file may have changed since it was read. */
  resume(): void {
    this.stamps = { ...this.codeStamps(), ...this.projectStamp };
    this.compare();
  }

  programFiles(): string[] {
    return filesAmong(this.programs, this.folder);
  }

  close(): Promise<void> {
    return this.watcher.close();
  }

  private compare(): void {
    if (this.stamps === undefined) return;
    const before = this.stamps;
    this.stamps = { ...this.codeStamps(), ...stampsOf(this.projectFile, this.folder) };
    for (const { file } of changesBetween(before, this.stamps)) this.onChange(file);
  }

  private codeStamps(): Checksums {
    const { project } = this.tested;
    const sources = project === undefined ? [] : sourcePathsOf(project, this.folder);
    return stampsOf([...sources, ...this.programFiles()], this.folder);
  }
}

function placeOf(pattern: string, folder: string): Place {
  const parts = pattern.split('/');
  const first = parts.findIndex((part) => isDynamicPattern(part));
  const rest = first < 0 ? [] : parts.slice(first);
  const root = resolve(folder, first < 0 ? pattern : [...parts.slice(0, first), ''].join('/'));
  // A pattern for a folder stands for all that is in it.
  const isDeep = pattern.includes('**') || !/\.(\w+|\{[\w,]+\})$/.test(rest.at(-1) ?? '');
  const entersAll = rest.some((part) => /(^|[{,])\./.test(part) || NO_SOURCES.includes(part));
  return { root, depth: isDeep ? Infinity : rest.length, entersAll };
}

/** Whether a path leads to a place, or may be one of its files. */
function mayHold({ root, depth, entersAll, skipped = [] }: Place, path: string): boolean {
  if (isWithin(path, root)) return true;
  if (!isWithin(root, path)) return false;
  const below = path.slice(root.length).split(sep).filter(Boolean);
  if (below.length > depth || (below.length === depth && statsOf(path)?.isDirectory() === true))
    return false;
  if (below.some((name) => skipped.includes(name))) return false;
  return entersAll || !below.some((name) => name.startsWith('.') || NO_SOURCES.includes(name));
}
