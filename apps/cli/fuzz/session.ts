// A fuzz session: random runs number 0, 1, 2 and so on, each of which is decided by its number. So to go on after an
// interruption, it is enough to know how many runs are done and what they came to.

import { basename } from 'node:path';
import { type RunSpec, ticketOf, variantIdOf } from '../../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { UsageError } from '../../system/exit.ts';
import { type BugFiles, FailureFolder, filesNamed } from '../../system/failures/folder.ts';
import { packageVersion } from '../../system/version.ts';
import { typedLine } from '../command-line.ts';
import type { Shard } from './shard.ts';
import { refuseOtherVersion } from '../stored-version.ts';
import type { FuzzOptions } from './options.ts';
import { checksumOf, progressText } from './progress/progress-file.ts';
import type { FailedRun, FuzzSession, Progress, Tests } from './schemas.ts';
import { NOTHING } from './totals.ts';

/** The run of a fuzz session with a number, from 0. */
export function specOf(session: FuzzSession, index: number): RunSpec {
  const { seed, profile, overrides, edition, failOn = 'convention', waive, stage } = session;
  return { seed: `${seed}.${index}`, profile, overrides, edition, failOn, waive, stage };
}

/** The replay id of that run. */
export function replayIdIn(session: FuzzSession, index: number): string {
  const { version, implementation, bug, tests } = session;
  if (tests !== undefined) return variantIdOf(version, specOf(session, index).seed, tests.checksum);
  return ticketOf(
    version,
    specOf(session, index),
    implementation,
    bug === null ? undefined : basename(bug),
  );
}

/** The options that shape the runs of a fuzz session, and so decide how often a bug occurs. */
export function searchText({
  edition,
  profile,
  overrides,
  failOn,
  waive,
  stage,
  tests,
}: FuzzSession): string {
  // Repeated tests say nothing about a bug's rate in random runs.
  return typedLine(tests === undefined ? 'fuzz' : 'fuzz FILES', {
    edition,
    profile,
    ...overrides,
    failOn,
    waive,
    stage,
  });
}

/** What tells fuzz sessions in one folder apart. A fuzz session keeps its file when Whitewater is upgraded. */
type Settings = Omit<FuzzSession, 'version' | 'edition' | 'tests'> & {
  readonly tests?: Pick<Tests, 'files' | 'suite'> | undefined;
};

/** A shard of a fuzz session with so many runs. */
type Share = Shard & { readonly runs: number };

const PROGRESS = '.progress.json';
/** Where version 0.1.0 kept its progress. */
const JOURNAL = 'campaign.jsonl';
const AFRESH = 'start the fuzz session again with --fresh, or name another folder with --out';

/** The folder of a fuzz session: its progress while it is not finished, and a plan and a scenario for each bug. */
export class FuzzSessionFolder extends FailureFolder {
  /** How the files begin that belong to this fuzz session alone. */
  readonly stem: string;
  /** After `load`: the release that saved the progress, if that is not this one. */
  upgradedFrom: string | undefined;
  private readonly progressFile: string;

  /** Makes the folder if there is none. */
  constructor(shown: string, current: string, settings: Settings, share?: Share) {
    super(shown, current, 'name another folder with --out');
    // Fuzz sessions with other settings have files of their own, so they do not get in each other's way.
    // These fields, in this order, are part of the format. Version 0.5.0 put itself before them.
    const { seed, profile, overrides, coverage, audit, bug, implementation, known } = settings;
    const { failOn, waive, stage, tests } = settings;
    const key = {
      ...{ seed, profile, overrides, coverage, audit, bug, implementation, known, share },
      ...{ failOn, waive, stage },
      tests: tests && [tests.files, tests.suite],
    };
    const part = share === undefined ? '' : `-shard-${share.index}-of-${share.count}`;
    const [stem, oldStem] = [key, { version: '0.5.0', ...key }].map(
      (each) => `${tests ? 'tests' : profile}-${seed}${part}-${checksumOf(each)}`,
    );
    const [name, older] = [`${stem}${PROGRESS}`, `${oldStem}${PROGRESS}`];
    this.stem = stem;
    this.progressFile = this.has(older) && !this.has(name) ? older : name;
    this.make();
  }

  /**
   * How far the fuzz session was when it was interrupted; the beginning if it was not, or with
   * `fresh`. Without `edition`, an interrupted session keeps its edition. A new session takes the
   * project's edition, or else the newest.
   */
  async load({
    edition,
    projectEdition = NEWEST_EDITION,
    fresh = false,
  }: Pick<FuzzOptions, 'edition' | 'projectEdition' | 'fresh'>): Promise<Progress> {
    if (fresh || !this.has(this.progressFile)) {
      if (!fresh) this.refuseJournal();
      const earlier = this.scenarios();
      return {
        edition: edition ?? projectEdition,
        totals: NOTHING,
        different: [],
        elapsedMs: 0,
        earlier,
      };
    }
    const shown = this.shownFile(this.progressFile);
    // Loaded only now, because it needs TypeBox.
    const { readProgress } = await import('./progress/read-progress.ts');
    const { version, progress } = readProgress(this.textOf(this.progressFile) ?? '');
    if (version !== undefined)
      refuseOtherVersion(`the fuzz session in ${shown}`, version, `or ${AFRESH}`);
    if (progress === undefined) throw new UsageError(`cannot read ${shown}: it is damaged`, AFRESH);
    // The first format has no version.
    if (version !== packageVersion()) this.upgradedFrom = version ?? '0.5.0';
    if (edition === undefined || edition === progress.edition) return progress;
    throw new UsageError(
      `the fuzz session in ${shown} was interrupted in edition ${progress.edition}`,
      'to continue it, leave out --edition',
      `or ${AFRESH}`,
    );
  }

  /** A sentence for each unfinished fuzz session that a user may take for this one, if this one begins. */
  warnings(): string[] {
    if (this.has(this.progressFile)) return [];
    const stem = (name: string): string => name.slice(0, name.lastIndexOf('-'));
    return this.names()
      .filter((name) => name.endsWith(PROGRESS) && stem(name) === stem(this.progressFile))
      .map(
        (name) =>
          `this fuzz session starts at run 0, because ${this.shownFile(name)} is for other options, another implementation or a version before 0.5.0`,
      );
  }

  saveProgress(progress: Progress): void {
    this.write(this.progressFile, progressText(progress));
  }

  /** The fuzz session is finished. */
  forgetProgress(): void {
    this.remove(this.progressFile);
  }

  private refuseJournal(): void {
    const text = this.textOf(JOURNAL) ?? '';
    const version = /^\{"type":"head".*?"version":"([\d.]+)"/.exec(text)?.[1];
    if (version === undefined || /^\{"type":"end"/m.test(text)) return;
    refuseOtherVersion(`the fuzz session in ${this.shownFile(JOURNAL)}`, version, `or ${AFRESH}`);
  }
}

/** The files of a failed run, named after what broke and which run it was. */
export function filesOf(run: FailedRun, { seed, known }: FuzzSession): BugFiles {
  const check = run.ticket.slice(run.ticket.lastIndexOf(':') + 1);
  // With another list of known bugs, the same run ends in another failure.
  const list = known === undefined ? '' : `-${known.slice(0, 4)}`;
  return filesNamed(`${run.property}-${seed}.${run.index}-${check}${list}`);
}
