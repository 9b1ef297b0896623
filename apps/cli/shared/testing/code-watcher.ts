// `--watch`: watches the project file and the adapter's code. A file system event only triggers a
// comparison of the watched files' sizes and times, so the other files that a build writes start no
// run.

import { dirname, resolve, sep } from 'node:path';
import { isDynamicPattern } from 'tinyglobby';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import {
  fileChangesBetween,
  type FileChecksums,
  metadataStampsOf,
  tryStat,
} from '../../../system/code/checksums.ts';
import { librariesOfTestedRaft, serviceFilesOf, sourcePathsOf } from '../../../system/code/code.ts';
import { existingFilesAmong, programPathsInCommand } from '../../../system/code/named-files.ts';
import {
  excludePatternsIn,
  includePatternsIn,
  NON_SOURCE_FOLDERS,
} from '../../../system/code/sources.ts';
import { isWithinFolder } from '../../../system/code/tree.ts';
import { PROJECT_FILE_NAME } from '../../../system/files/users-work.ts';
import { nearestExistingPath, PathWatcher, type WatchListener } from './place-watcher.ts';

/** The directory tree in which the files of a glob pattern can be. */
interface GlobDirectoryTree {
  /** The absolute path of the pattern's fixed prefix, up to its first wildcard. */
  readonly root: string;
  /** How many levels below `root` the pattern reaches. */
  readonly depth: number;
  /**
   * Whether to watch inside hidden folders and folders such as node_modules. True if the pattern
   * itself names such a folder.
   */
  readonly entersAll: boolean;
  /** Folder names that `sources` excludes at every level. */
  readonly skipped?: readonly string[];
}

export class CodeWatcher {
  private readonly folder: string;
  private readonly projectFile: readonly string[];
  private readonly onChange: (file: string) => void;
  private tested: TestTargetOptions = {};
  /** The programs in the adapter's command. They are watched only if the project has no `build`. */
  private programs: readonly string[] = [];
  private readonly watcher: PathWatcher;
  /**
   * The size and time of each watched file at the last comparison. Undefined while a run is being
   * prepared.
   */
  private stamps: FileChecksums | undefined;
  private projectStamp: FileChecksums = {};

  constructor(folder: string, readsProjectFile: boolean, { onChange, onFailure }: WatchListener) {
    this.folder = folder;
    this.projectFile = readsProjectFile ? [PROJECT_FILE_NAME] : [];
    this.onChange = onChange;
    this.watcher = new PathWatcher(() => this.compare(), onFailure);
  }

  /** Stops reporting changes until `resume`. Call this before the project file is read. */
  pause(): void {
    this.stamps = undefined;
    this.projectStamp = metadataStampsOf(this.projectFile, this.folder);
  }

  /**
   * Starts watching the code of `tested`. Throws a `UsageError` if the adapter's command is
   * invalid.
   */
  async follow(tested: TestTargetOptions): Promise<void> {
    const { adapter, project } = tested;
    this.programs = adapter === undefined || project?.build ? [] : programPathsInCommand(adapter);
    this.tested = tested;
    const patterns = includePatternsIn(project?.sources ?? []).map(({ value }) => value);
    const imported = project && !project.build ? serviceFilesOf(project, this.folder) : [];
    const files = [...this.projectFile, ...this.programs, ...this.programFiles(), ...imported];
    // Do not watch excluded folders, as in `!**/target`: they may hold thousands of files.
    const skipped = excludePatternsIn(project?.sources ?? []).flatMap(
      (pattern) => /^\*\*\/([\w.-]+)(?:\/\*\*)?$/.exec(pattern)?.[1] ?? [],
    );
    const libraryFolders = [
      ...new Set(
        librariesOfTestedRaft(tested, this.folder).files.map((file) =>
          dirname(resolve(this.folder, file)),
        ),
      ),
    ];
    const places = [
      ...patterns.map((pattern) => ({ ...directoryTreeOfGlob(pattern, this.folder), skipped })),
      ...libraryFolders.map((root) => ({ root, depth: 1, entersAll: false })),
      ...files.map((file) => ({ root: resolve(this.folder, file), depth: 0, entersAll: true })),
    ];
    // Watch from the parent folder, so that a path that is deleted and recreated stays watched.
    const tops = places.map(({ root }) =>
      isWithinFolder(this.folder, root) ? this.folder : nearestExistingPath(dirname(root)),
    );
    const ignored = (path: string): boolean =>
      !places.some((one) => mayAffectGlob(one, resolve(path)));
    await this.watcher.watch(tops, ignored, places);
  }

  /** Reports changes again after the build, including any to the project file since `pause`. */
  resume(): void {
    this.stamps = { ...this.codeStamps(), ...this.projectStamp };
    this.compare();
  }

  programFiles(): string[] {
    return existingFilesAmong(this.programs, this.folder);
  }

  close(): Promise<void> {
    return this.watcher.close();
  }

  private compare(): void {
    if (this.stamps === undefined) return;
    const before = this.stamps;
    this.stamps = { ...this.codeStamps(), ...metadataStampsOf(this.projectFile, this.folder) };
    for (const { file } of fileChangesBetween(before, this.stamps)) this.onChange(file);
  }

  private codeStamps(): FileChecksums {
    const { project } = this.tested;
    const sources = project === undefined ? [] : sourcePathsOf(project, this.folder);
    return metadataStampsOf([...sources, ...this.programFiles()], this.folder);
  }
}

function directoryTreeOfGlob(pattern: string, folder: string): GlobDirectoryTree {
  const parts = pattern.split('/');
  const first = parts.findIndex((part) => isDynamicPattern(part));
  const rest = first < 0 ? [] : parts.slice(first);
  const root = resolve(folder, first < 0 ? pattern : [...parts.slice(0, first), ''].join('/'));
  // A pattern without a file extension names a folder, and so matches everything in it.
  const isDeep = pattern.includes('**') || !/\.(\w+|\{[\w,]+\})$/.test(rest.at(-1) ?? '');
  const entersAll = rest.some(
    (part) => /(^|[{,])\./.test(part) || NON_SOURCE_FOLDERS.includes(part),
  );
  return { root, depth: isDeep ? Infinity : rest.length, entersAll };
}

/**
 * Whether a path must be watched for a glob pattern: the path leads to the pattern's root, or may
 * be or contain a file that the pattern matches.
 */
function mayAffectGlob(
  { root, depth, entersAll, skipped = [] }: GlobDirectoryTree,
  path: string,
): boolean {
  if (isWithinFolder(path, root)) return true;
  if (!isWithinFolder(root, path)) return false;
  const below = path.slice(root.length).split(sep).filter(Boolean);
  if (below.length > depth || (below.length === depth && tryStat(path)?.isDirectory() === true))
    return false;
  if (below.some((name) => skipped.includes(name))) return false;
  return (
    entersAll || !below.some((name) => name.startsWith('.') || NON_SOURCE_FOLDERS.includes(name))
  );
}
