// `build` in the project file: brings the adapter up to date before a command starts it.

import { posix, resolve } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';
import { printable, type Project } from '../../../sim/view/index.ts';
import { wordsOf } from '../adapter/command.ts';
import { UsageError } from '../exit.ts';
import { mistakeAt } from '../project-file.ts';
import { type BuildFailure, type BuildHost, runBuild } from './build-process.ts';
import { BuildRecord, touch } from './build-record.ts';
import {
  changesBetween,
  checksumOfData,
  type Checksums,
  checksumsOf,
  stampsOf,
  statsOf,
} from './checksums.ts';
import { filesAmong, programsIn } from './named-files.ts';
import { checkSources, sourceFiles } from './sources.ts';

/** Builds in a row during which the sources may change. */
const BUILDS_MAX = 3;
const SCRIPT_HINT = 'put the commands into a script or a Makefile, and name that';

/**
 * Builds, unless the last build succeeded with the same commands and sources, and its program is still as it left it.
 * Without `sources`, that is left to the build tool. Returns the sources that the adapter now has. Errors: a `UsageError`,
 * after which the adapter must not be started.
 */
export async function buildProject(project: Project, host: BuildHost): Promise<Checksums> {
  const { build, sources } = project;
  atLine(project.line, () => wordsOf(project.adapter));
  if (sources !== undefined) checkSources(sources, host.folder);
  if (build === undefined) return sourcesOf(project, host.folder);
  return new Builder(project, build, host).update();
}

export function sourcesOf({ sources }: Project, folder: string): Checksums {
  return sources === undefined ? {} : checksumsOf(sourceFiles(sources, folder), folder);
}

class Builder {
  private readonly project: Project;
  private readonly build: NonNullable<Project['build']>;
  private readonly words: readonly string[];
  private readonly host: BuildHost;
  private readonly record: BuildRecord;

  constructor(project: Project, build: NonNullable<Project['build']>, host: BuildHost) {
    this.project = project;
    this.build = build;
    this.words = atLine(build.line, () => wordsOf(build.value, 'a build'), SCRIPT_HINT);
    if ((this.words.at(0) ?? '') === '')
      throw mistakeAt(build.line, '"build" names no program', 'correct or delete that line');
    this.host = host;
    this.record = new BuildRecord(host.folder);
  }

  async update(): Promise<Checksums> {
    const { folder, err, interrupted } = this.host;
    const files = sourcesOf(this.project, folder);
    if (this.isBuilt(files)) return files;
    const onWait = (): void => err.write('waiting for the build of another command\n');
    return this.record.locked(() => this.buildUntilStable(), interrupted, onWait);
  }

  private async buildUntilStable(): Promise<Checksums> {
    const { folder } = this.host;
    let files = sourcesOf(this.project, folder);
    if (this.isBuilt(files)) return files;
    for (let count = 1; ; count += 1) {
      const failure = await this.buildOnce(files);
      const before = files;
      files = sourcesOf(this.project, folder);
      const change = changesBetween(before, files).at(0);
      if (change === undefined) {
        if (failure !== undefined) throw this.explain(failure);
        this.record.write({ files, built: this.stateOf(files) });
        return files;
      }
      if (count === BUILDS_MAX) throw this.unstable(change.file);
      this.host.err.write(`${printable(change.file)} ${change.how} during the build\n`);
    }
  }

  private async buildOnce(files: Checksums): Promise<BuildFailure | undefined> {
    const { err, interrupted } = this.host;
    if (interrupted.aborted) throw new UsageError('the build was interrupted');
    this.touchChanged(files);
    // From here on, the old program does not count, however this process ends.
    this.record.write({ files });
    err.write(`building: ${printable(this.build.value)}\n`);
    const failure = await runBuild(this.words, this.host);
    this.record.write({ files });
    if (this.host.interrupted.aborted) throw new UsageError('the build was interrupted');
    return failure;
  }

  /** Make and Cargo go by dates. They would overlook a file that was saved during the last build, or moved here since. */
  private touchChanged(files: Checksums): void {
    const last = this.record.read();
    if (last === undefined) return;
    for (const { file } of changesBetween(last.files, files)) {
      const path = resolve(this.host.folder, file);
      if ((statsOf(path)?.mtimeMs ?? Infinity) <= last.endedMs) touch(path);
    }
  }

  private isBuilt(files: Checksums): boolean {
    const { adapter, sources } = this.project;
    const exists = (word: string): boolean => filesAmong([word], this.host.folder).length > 0;
    if (sources === undefined || !programsIn(adapter).every(exists)) return false;
    return this.record.read()?.built === this.stateOf(files);
  }

  /** The products count, because a build by hand may have made them from other sources. */
  private stateOf(files: Checksums): string {
    const { folder } = this.host;
    const { adapter } = this.project;
    const products = filesAmong(programsIn(adapter), folder)
      .flatMap((file) => [file, ...modulesBeside(file, folder)])
      .filter((file) => !Object.hasOwn(files, file));
    return checksumOfData([this.words, adapter, files, stampsOf(products, folder)]);
  }

  private explain({ how, hasStarted, showOutput }: BuildFailure): UsageError {
    showOutput();
    const hint = hasStarted
      ? `correct what it reports; to build by hand, type ${this.build.value}`
      : 'install it, or correct the command in that line';
    return mistakeAt(this.build.line, `the build failed, so nothing was tested: ${how}`, hint);
  }

  private unstable(file: string): UsageError {
    return mistakeAt(
      this.project.sources?.[0].line ?? this.build.line,
      `the sources changed during each of ${BUILDS_MAX} builds, so nothing was tested`,
      `if the build writes ${file}, add ${JSON.stringify(`!${file}`)} to "sources"; otherwise try again`,
    );
  }
}

/** A compiled script in a folder such as `dist` imports others there. */
function modulesBeside(file: string, cwd: string): string[] {
  const { dir, ext } = posix.parse(file);
  if (dir === '' || posix.isAbsolute(dir) || !/^\.[cm]?js$/.test(ext)) return [];
  return globSync(`${escapePath(dir)}/**/*${ext}`, { cwd, ignore: '**/node_modules' });
}

function atLine<Result>(line: number, read: () => Result, hint?: string): Result {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw mistakeAt(line, error.message, ...(hint === undefined ? error.hint : [hint]));
  }
}
