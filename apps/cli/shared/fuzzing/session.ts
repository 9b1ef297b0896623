// A fuzz session makes random runs number 0, 1, 2 and so on, each of which is determined by its
// index. To resume after an interruption, it is therefore enough to know how many runs are done,
// and their totals.

import {
  FIRST_PROGRESS_RELEASE,
  JOURNAL_FILE,
  releaseOfOpenJournal,
} from '../../../../dsl/migrations/index.ts';
import { NEWEST_EDITION } from '../../../../sim/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { type BugFiles, FailureFolder, bugFileNamesFor } from '../../../bugs/failures/folder.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { commandLineWithOptions } from '../common/command-line.ts';
import type { Shard } from './shard.ts';
import { rejectUnreplayableVersion } from '../common/stored-version.ts';
import type { FuzzOptions } from './options.ts';
import { jsonChecksumOf, serializeProgress } from './progress/progress-file.ts';
import type {
  FailedRun,
  FuzzSession,
  SessionProgress,
  FuzzedTestsInfo,
} from '../session/schemas.ts';
import { EMPTY_TOTALS } from '../session/totals.ts';

/** A `fuzz` command line with only the options that decide how often a bug occurs. */
export function runOptionsText({
  edition,
  profile,
  overrides,
  failOn,
  waive,
  stage,
  tests,
}: FuzzSession): string {
  // Use another prefix for `fuzz FILE`, whose runs say nothing about a bug's rate in random runs.
  return commandLineWithOptions(tests === undefined ? 'fuzz' : 'fuzz FILES', {
    edition,
    profile,
    ...overrides,
    failOn,
    waive,
    stage,
  });
}

/**
 * The settings that distinguish fuzz sessions in one folder. They omit the version, so that a
 * session keeps its progress file when Whitewater is upgraded.
 */
type SessionSettings = Omit<FuzzSession, 'version' | 'edition' | 'tests'> & {
  readonly tests?: Pick<FuzzedTestsInfo, 'files' | 'suite'> | undefined;
};

/** A shard, with the number of runs in the whole fuzz session. */
type ShardOfSession = Shard & { readonly runs: number };

/**
 * Sessions with different settings get different file names, so that they can share a folder. The
 * name has a checksum of these fields, so their order must not change. The first release with
 * progress files also put its `version` into the checksum.
 */
function stemOf(settings: SessionSettings, share?: ShardOfSession, version?: string): string {
  const { seed, profile, overrides, coverage, audit, bug, implementation, known } = settings;
  const { failOn, waive, stage, tests, service } = settings;
  const key = {
    ...{ version, seed, profile, overrides, coverage, audit, bug, implementation, known, share },
    ...{ failOn, waive, stage },
    tests: tests && [tests.files, tests.suite],
    service,
  };
  const part = share === undefined ? '' : `-shard-${share.index}-of-${share.count}`;
  return `${tests ? 'tests' : profile}-${seed}${part}-${jsonChecksumOf(key)}`;
}

const PROGRESS_FILE_SUFFIX = '.progress.json';
const START_AFRESH_HINT =
  'start the fuzz session again with --fresh, or name another folder with --out';

/**
 * The folder of a fuzz session. It holds the progress until the session ends, and a recorded run
 * and a shrunk scenario for each bug.
 */
export class FuzzSessionFolder extends FailureFolder {
  /** The name prefix of the files that belong to this fuzz session alone. */
  readonly stem: string;
  /** After `load`: the Whitewater version that saved the progress, if not the running version. */
  upgradedFrom: string | undefined;
  private readonly progressFile: string;
  /** The name prefix of a session with the same settings and any seed. */
  private readonly stemFor: (seed: string, version?: string) => string;

  /** Creates the folder on disk if it does not exist. */
  constructor(shown: string, current: string, settings: SessionSettings, share?: ShardOfSession) {
    super(shown, current, 'name another folder with --out');
    this.stemFor = (seed, older) => stemOf({ ...settings, seed }, share, older);
    this.stem = this.stemFor(settings.seed);
    const name = `${this.stem}${PROGRESS_FILE_SUFFIX}`;
    const older = `${this.stemFor(settings.seed, FIRST_PROGRESS_RELEASE)}${PROGRESS_FILE_SUFFIX}`;
    this.progressFile = this.has(older) && !this.has(name) ? older : name;
    this.make();
  }

  /**
   * Loads the progress of an interrupted session. Returns empty progress if there is none, or with
   * `fresh`. Without `edition`, an interrupted session keeps its edition. A new session takes the
   * project's edition, or else the newest.
   */
  async load({
    edition,
    projectEdition = NEWEST_EDITION,
    fresh = false,
  }: Pick<FuzzOptions, 'edition' | 'projectEdition' | 'fresh'>): Promise<SessionProgress> {
    if (fresh || !this.has(this.progressFile)) {
      if (!fresh) this.refuseJournal();
      const earlier = this.scenarios();
      return {
        edition: edition ?? projectEdition,
        totals: EMPTY_TOTALS,
        different: [],
        elapsedMs: 0,
        earlier,
      };
    }
    const shown = this.shownFile(this.progressFile);
    // Import the reader late, because it loads TypeBox.
    const { parseProgressFile } = await import('./progress/read-progress.ts');
    const { version, progress } = parseProgressFile(this.textOf(this.progressFile) ?? '');
    if (version !== undefined)
      rejectUnreplayableVersion(`the fuzz session in ${shown}`, version, `or ${START_AFRESH_HINT}`);
    if (progress === undefined)
      throw new UsageError(`cannot read ${shown}: it is damaged`, START_AFRESH_HINT);
    if (version !== packageVersion()) this.upgradedFrom = version ?? FIRST_PROGRESS_RELEASE;
    if (edition === undefined || edition === progress.edition) return progress;
    throw new UsageError(
      `the fuzz session in ${shown} was interrupted in edition ${progress.edition}`,
      'to continue it, leave out --edition',
      `or ${START_AFRESH_HINT}`,
    );
  }

  /**
   * If this session starts at run 0: a warning for each similar unfinished session that the user
   * may have meant to resume. `commandFor` gives this session's command line with another seed.
   */
  warnings(commandFor: (seed: string) => string): string[] {
    if (this.has(this.progressFile)) return [];
    const stem = (name: string): string => name.slice(0, name.lastIndexOf('-'));
    return this.names()
      .filter((name) => name.endsWith(PROGRESS_FILE_SUFFIX))
      .flatMap((name) => {
        if (stem(name) === stem(this.progressFile))
          return `this fuzz session starts at run 0, because ${this.shownFile(name)} is for other options, another implementation or a version before 0.5.0`;
        const seed = this.seedOf(name);
        return seed === undefined
          ? []
          : `this fuzz session starts at run 0, and the one with seed ${seed} is unfinished; to continue that: ${commandFor(seed)}`;
      });
  }

  saveProgress(progress: SessionProgress): void {
    this.write(this.progressFile, serializeProgress(progress));
  }

  /** Deletes the progress file, once the fuzz session is finished. */
  forgetProgress(): void {
    this.remove(this.progressFile);
  }

  /** The seed of a progress file whose session differs from this one only in its seed. */
  private seedOf(name: string): string | undefined {
    // A profile and a seed may both contain hyphens, so take the lengths of the other parts from a sample.
    const [before, after] = this.stemFor('/').split('/');
    const seed = name.slice(before.length, -(after.length + PROGRESS_FILE_SUFFIX.length));
    return name === `${this.stemFor(seed)}${PROGRESS_FILE_SUFFIX}` ? seed : undefined;
  }

  private refuseJournal(): void {
    const version = releaseOfOpenJournal(this.textOf(JOURNAL_FILE) ?? '');
    if (version === undefined) return;
    rejectUnreplayableVersion(
      `the fuzz session in ${this.shownFile(JOURNAL_FILE)}`,
      version,
      `or ${START_AFRESH_HINT}`,
    );
  }
}

/** The file names for a failed run, made from the violated property and the run's seed. */
export function fileNamesOfFailedRun(run: FailedRun, { seed, known }: FuzzSession): BugFiles {
  const check = run.ticket.slice(run.ticket.lastIndexOf(':') + 1);
  // With another list of known bugs, the same run ends in another failure.
  const list = known === undefined ? '' : `-${known.slice(0, 4)}`;
  return bugFileNamesFor(`${run.property}-${seed}.${run.index}-${check}${list}`);
}
