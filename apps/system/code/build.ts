// Runs the project file's `build` command before Whitewater starts the adapter. The build tool
// decides what is out of date.

import { dirname, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import type { Project } from '../../command-line/index.ts';
import { dropStaleBytecode } from '../adapter/bytecode.ts';
import { splitCommandIntoWords } from '../adapter/command.ts';
import { UsageError } from '../common/exit.ts';
import { displayPathOf } from '../files/port.ts';
import { projectFileError } from '../project/project-file.ts';
import { type BuildFailure, type BuildHost, runBuild } from './build-process.ts';
import { BuildRecordStore, type LastBuildInfo } from './build-record.ts';
import {
  fileChangesBetween,
  checksumOfData,
  type FileChecksums,
  contentChecksumsOf,
  metadataStampsOf,
  tryStat,
} from './checksums.ts';
import type { SourceFileChange } from '../common/host.ts';
import { sourcePathsOf } from './code.ts';
import {
  setDatesToCtime,
  hasChangedSinceBuild,
  sourcesWithMisleadingDates,
  touchFiles,
  whileFilesAreTouched,
} from './dates.ts';
import { type BuildFileSet, checksumOfBuildInputs, checksumOfBuildOutputs } from './footprint.ts';
import { findOrphanedBuildOutputs } from './leftovers.ts';
import { mavenBuildFileSet } from './maven-footprint.ts';
import { checkSourcePatterns, sourceFiles } from './sources.ts';
import { tscBuildFileSet } from './tsc-footprint.ts';
import { unbuiltPackageWarnings } from './unbuilt-packages.ts';

/** How many builds in a row are tried if the sources keep changing during the build. */
const BUILD_ATTEMPTS_MAX = 3;
/**
 * These build tools never compare the date of a generated source with the date of its input, so a
 * source can safely get a new date before they run.
 */
const TOOLS_SAFE_FOR_TOUCHED_SOURCES = ['go', 'cargo', 'tsc'];
const USE_BUILD_SCRIPT_HINT = 'put the commands into a script or a Makefile, and name that';

/**
 * Brings the adapter up to date. Returns the checksums of its sources, including those of its
 * libraries. Errors: a `UsageError`, after which the adapter must not be started.
 */
export async function buildProject(project: Project, host: BuildHost): Promise<FileChecksums> {
  const { build, sources } = project;
  const { folder } = host;
  const { adapter } = project;
  if (adapter !== undefined)
    withProjectFileLineInErrors(project.line, () => splitCommandIntoWords(adapter));
  if (sources !== undefined) checkSourcePatterns(sources, folder);
  const built = await (build && new AdapterBuilder(project, build, host).update());
  const files = built ?? sourceChecksumsOf(project, folder);
  for (const text of unbuiltPackageWarnings(folder)) printBuildWarning(host, text);
  const modules = Object.keys(files).filter((file) => file.endsWith('.py'));
  for (const one of new Set(modules.map(dirname))) dropStaleBytecode(resolve(folder, one));
  return files;
}

export function sourceChecksumsOf(project: Project, folder: string): FileChecksums {
  return contentChecksumsOf(sourcePathsOf(project, folder), folder);
}

/**
 * The state of the source files at one time: checksums of their contents (`files`), and their
 * sizes, dates and inodes (`stamps`).
 */
interface SourcesSnapshot {
  readonly files: FileChecksums;
  readonly stamps: FileChecksums;
}

/** One run of the build tool. */
interface BuildAttempt {
  readonly failure: BuildFailure | undefined;
  readonly record: LastBuildInfo;
  readonly after: SourcesSnapshot;
  /** A checksum of all of the build's inputs, which only tsc and Maven builds can list. */
  readonly inputs: string | undefined;
  /** The inputs that changed during the build. */
  readonly changes: readonly SourceFileChange[];
  /** The sources that were written during the build, but have the same content as before. */
  readonly rewritten: readonly string[];
}

class AdapterBuilder {
  private readonly project: Project;
  private readonly build: NonNullable<Project['build']>;
  private readonly words: readonly string[];
  private readonly host: BuildHost;
  private readonly record: BuildRecordStore;
  private readonly startedMs: number;

  constructor(project: Project, build: NonNullable<Project['build']>, host: BuildHost) {
    this.project = project;
    this.build = build;
    this.words = withProjectFileLineInErrors(
      build.line,
      () => splitCommandIntoWords(build.value, 'a build'),
      USE_BUILD_SCRIPT_HINT,
    );
    if ((this.words.at(0) ?? '') === '')
      throw projectFileError(build.line, '"build" names no program', 'correct or delete that line');
    this.host = host;
    this.record = new BuildRecordStore(host.folder);
    this.startedMs = host.startedMs ?? Date.now();
  }

  async update(): Promise<FileChecksums> {
    const { folder, err, interrupted } = this.host;
    const onWait = (): void => err.write('waiting for the build of another command\n');
    const work = async (): Promise<FileChecksums> =>
      this.sourcesIfUpToDate() ?? this.buildUntilStable();
    const files = this.sourcesIfUpToDate() ?? (await this.record.locked(work, interrupted, onWait));
    for (const { source, product } of this.record.read()?.leftovers ?? []) {
      if (tryStat(resolve(folder, product)) !== undefined)
        printBuildWarning(
          this.host,
          `${source} was removed, but ${product} is still there; delete it if it was built from that source`,
        );
    }
    return files;
  }

  /**
   * Returns the sources' checksums if the last build is certainly up to date, or else undefined.
   */
  private sourcesIfUpToDate(): FileChecksums | undefined {
    const last = this.record.read();
    if (last?.succeeded !== checksumOfData(this.words)) return undefined;
    // Reuse a build that began after this command did. Shards, and the test files of vitest, start
    // together and so need only one build.
    const isShared = this.startedMs < last.beganMs && last.beganMs <= Date.now();
    if (!isShared && !this.isFootprintUnchanged(last)) return undefined;
    const { files, stamps } = this.sources();
    return fileChangesBetween(last.stamps, stamps).length === 0 ? files : undefined;
  }

  private isFootprintUnchanged({ inputs, outputs, listed }: LastBuildInfo): boolean {
    if (inputs === undefined) return false;
    const footprint = this.footprint();
    return (
      inputs === checksumOfBuildInputs(footprint?.inputs(listed)) &&
      outputs === checksumOfBuildOutputs(footprint)
    );
  }

  private async buildUntilStable(): Promise<FileChecksums> {
    // A source that the user changed and changed back looks like a generated source. Only a
    // generated source is rewritten in two builds in a row.
    let generated = this.record.read()?.generated ?? [];
    for (let count = 1; ; count += 1) {
      const attempt = await this.buildOnce(count === 1);
      const { changes, rewritten, failure } = attempt;
      const saved = rewritten.filter((file) => !generated.includes(file));
      const change = [...changes, ...saved.map((file) => ({ file, how: 'was written' }))].at(0);
      if (change !== undefined && count < BUILD_ATTEMPTS_MAX) {
        this.host.err.write(`${printable(change.file)} ${change.how} during the build\n`);
        generated = [...rewritten, ...changes.map(({ file }) => file)];
        continue;
      }
      this.throwIfSourcesChanged(changes);
      if (failure !== undefined) throw this.explain(failure);
      if (change === undefined) this.keep(attempt);
      else
        printBuildWarning(
          this.host,
          `${change.file} ${change.how} during the last of ${BUILD_ATTEMPTS_MAX} builds, so the adapter may have older code`,
        );
      return attempt.after.files;
    }
  }

  private async buildOnce(isFirst: boolean): Promise<BuildAttempt> {
    const { host } = this;
    this.throwIfInterrupted();
    const [last, footprint] = [this.record.read(), this.footprint()];
    const { edits, isAnnounced } = await this.revealEdits(last, footprint, isFirst);
    const before = this.sources();
    const gone = edits.flatMap(({ file, how }) => (how === 'was removed' ? file : []));
    const begun = {
      ...{ stamps: before.stamps, beganMs: Date.now(), listed: [], leftovers: [] },
      generated: last?.generated ?? [],
      removed: [...new Set([...(last?.removed ?? []), ...gone])],
    };
    // Once this record is written, the old build counts as outdated, even if this process dies.
    const writtenMs = this.record.write(begun);
    const { failure, listed } = await runBuild(
      {
        ...{ words: this.words, shown: this.build.value, lock: this.record.lock },
        listFlags: footprint?.listFlags ?? [],
        hasWork: last === undefined || edits.length > 0,
        isAnnounced,
      },
      host,
    );
    const leftovers = findOrphanedBuildOutputs(
      begun.removed,
      Object.keys(before.files),
      host.folder,
      writtenMs,
    );
    const record = {
      ...begun,
      listed,
      leftovers,
      endedMs: Date.now(),
      outputs: checksumOfBuildOutputs(footprint),
    };
    this.record.write(record);
    this.throwIfInterrupted();
    const [after, read] = [this.sources(), footprint?.inputs(listed)];
    const inputs = checksumOfBuildInputs(read);
    const others = (read?.files ?? [])
      .filter((path) => (tryStat(path)?.ctimeMs ?? 0) > writtenMs)
      .map((path) => ({ file: displayPathOf(path, host.folder), how: 'has changed' as const }));
    const rewritten = fileChangesBetween(before.stamps, after.stamps).flatMap(({ file }) =>
      before.files[file] === after.files[file] ? file : [],
    );
    const changes = [...fileChangesBetween(before.files, after.files), ...others];
    return { failure, record, after, inputs, changes, rewritten };
  }

  /**
   * Corrects file dates so that the build tool sees every change since the last build. Returns the
   * changes to the sources.
   */
  private async revealEdits(
    last: LastBuildInfo | undefined,
    footprint: BuildFileSet | undefined,
    isFirst: boolean,
  ): Promise<{ edits: SourceFileChange[]; isAnnounced: boolean }> {
    const { folder } = this.host;
    const stamps = this.stamps();
    const edits = fileChangesBetween(last?.stamps ?? stamps, stamps);
    if (last?.outputs !== checksumOfBuildOutputs(footprint)) footprint?.distrustOutputs?.();
    // `go build` compares the contents of files, so their dates need no correction.
    if (this.words[0] === 'go' && this.words[1] === 'build') return { edits, isAnnounced: false };
    const files = sourcesWithMisleadingDates(stamps, last, folder);
    const haveArrived =
      edits.every(({ how }) => how !== 'was removed') &&
      files.every((file) => hasChangedSinceBuild(last, resolve(folder, file)));
    const mayGenerate =
      footprint === undefined && !TOOLS_SAFE_FOR_TOUCHED_SOURCES.includes(this.words[0]);
    const generatesFirst = isFirst && mayGenerate && !haveArrived;
    if (generatesFirst) await this.generateSources(files, last);
    // Find the sources that were saved during the preliminary build, which need a new date too.
    const written = generatesFirst ? fileChangesBetween(stamps, this.stamps()) : [];
    const refused = haveArrived
      ? setDatesToCtime(files, folder)
      : touchFiles([...new Set([...files, ...written.map(({ file }) => file)])], folder);
    const hidden = edits.find(({ file }) => refused.includes(file));
    if (hidden !== undefined)
      printBuildWarning(
        this.host,
        `${hidden.file} has changed, but its old date cannot be corrected; if the build goes by dates, delete its output`,
      );
    return { edits, isAnnounced: generatesFirst };
  }

  /**
   * Makes a preliminary build with the true file dates, before `files` get new dates. For example,
   * make may generate raft.c from an edited raft.y that `sources` does not list. If raft.c got a
   * new date first, make would never notice the edit.
   */
  private async generateSources(
    files: readonly string[],
    last: LastBuildInfo | undefined,
  ): Promise<void> {
    // Keep the sources' old metadata in the build record, so that the next command gives new dates
    // to the same files if this command ends early.
    if (last !== undefined)
      this.record.write({ ...last, succeeded: undefined, endedMs: undefined });
    const build = async (isAnnounced: boolean): Promise<BuildFailure | undefined> => {
      const order = {
        words: this.words,
        shown: this.build.value,
        lock: this.record.lock,
        listFlags: [],
        hasWork: true,
        isAnnounced,
        isPreliminary: true,
      };
      const { failure } = await runBuild(order, this.host);
      this.throwIfInterrupted();
      return failure;
    };
    if ((await build(false)) === undefined) return;
    // The build may have failed on an outdated compiled file, so retry with new dates on the
    // sources.
    const failure =
      (await whileFilesAreTouched(files, this.host.folder, () => build(true))) ??
      (await build(true));
    if (failure !== undefined) throw this.explain(failure);
  }

  private stamps(): FileChecksums {
    const { folder } = this.host;
    return metadataStampsOf(sourcePathsOf(this.project, folder), folder);
  }

  private keep({ record, after, inputs, rewritten }: BuildAttempt): void {
    const fresh = rewritten.find((file) => !record.generated.includes(file));
    if (fresh !== undefined)
      printBuildWarning(
        this.host,
        `${fresh} was written during two builds in a row, so it counts as generated; if you edited it, save it again`,
      );
    this.record.write({
      ...record,
      stamps: after.stamps,
      generated: rewritten,
      removed: record.leftovers.map(({ source }) => source),
      succeeded: checksumOfData(this.words),
      inputs,
    });
  }

  private sources(): SourcesSnapshot {
    const { folder } = this.host;
    const paths = sourcePathsOf(this.project, folder);
    return { files: contentChecksumsOf(paths, folder), stamps: metadataStampsOf(paths, folder) };
  }

  private footprint(): BuildFileSet | undefined {
    const { words, host } = this;
    return tscBuildFileSet(words, host.folder) ?? mavenBuildFileSet(words, host.folder);
  }

  private throwIfInterrupted(): void {
    if (this.host.interrupted.aborted) throw new UsageError('the build was interrupted');
  }

  private explain({ how, hasStarted, showOutput }: BuildFailure): UsageError {
    showOutput();
    const hint = hasStarted
      ? `correct what it reports; to build by hand, type ${this.build.value}`
      : 'install it, or correct the command in that line';
    return projectFileError(
      this.build.line,
      `the build failed, so nothing was tested: ${how}`,
      hint,
    );
  }

  /**
   * Throws if a file listed in `sources` has changed during the build. Other changes are allowed,
   * because a build may well write into a library's folder.
   */
  private throwIfSourcesChanged(changes: readonly SourceFileChange[]): void {
    const { sources } = this.project;
    if (sources === undefined || changes.length === 0) return;
    const listed = sourceFiles(sources, this.host.folder);
    const file = changes.find((change) => listed.includes(change.file))?.file;
    if (file === undefined) return;
    throw projectFileError(
      sources[0].line,
      `the sources changed during each of ${BUILD_ATTEMPTS_MAX} builds, so nothing was tested`,
      `if the build writes ${file}, add ${JSON.stringify(`!${file}`)} to "sources"; otherwise try again`,
    );
  }
}

function printBuildWarning(host: BuildHost, text: string): void {
  const { err, onWarning = (line) => err.write(`${line}\n`) } = host;
  onWarning(`warning: ${printable(text)}`);
}

function withProjectFileLineInErrors<Result>(
  line: number,
  read: () => Result,
  hint?: string,
): Result {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw projectFileError(line, error.message, ...(hint === undefined ? error.hint : [hint]));
  }
}
