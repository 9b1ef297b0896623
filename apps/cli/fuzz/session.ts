// A fuzz session: random runs number 0, 1, 2 and so on, each of which is decided by its number. So to go on after an
// interruption, it is enough to know how many runs are done and what they came to.

import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type RunSpec, ticketOf } from '../../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { systemReason, UsageError } from '../../system/exit.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { decoded } from '../../system/files/read.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { sealed } from '../../system/files/seal.ts';
import type { Shard } from './shard.ts';
import { refuseOtherVersion } from '../stored-version.ts';
import type { FuzzOptions } from './options.ts';
import { checksumOf, progressText } from './progress-file.ts';
import type { FailedRun, FuzzSession, Progress } from './schemas.ts';
import { NOTHING } from './totals.ts';

/** The run of a fuzz session with a number, from 0. */
export function specOf(session: FuzzSession, index: number): RunSpec {
  const { seed, profile, overrides, edition, failOn = 'convention', waive } = session;
  return { seed: `${seed}.${index}`, profile, overrides, edition, failOn, waive };
}

/** The replay id of that run. */
export function replayIdIn(session: FuzzSession, index: number): string {
  const { version, implementation, bug } = session;
  return ticketOf(
    version,
    specOf(session, index),
    implementation,
    bug === null ? undefined : basename(bug),
  );
}

/** What tells fuzz sessions in one folder apart. A fuzz session keeps its file when Whitewater is upgraded. */
type Settings = Omit<FuzzSession, 'version' | 'edition'>;

/** A shard of a fuzz session with so many runs. */
type Share = Shard & { readonly runs: number };

const PROGRESS = '.progress.json';
/** Where version 0.1.0 kept its progress. */
const JOURNAL = 'campaign.jsonl';
const AFRESH = 'start the fuzz session again with --fresh, or name another folder with --out';
const PLAN = '.plan.raft';
const SCENARIO = '.raft';

/**
 * The folder of a fuzz session: its progress while it is not finished, and a plan and a scenario for each bug. Every file is
 * written whole, in one step, and only if there is none of that name, so whatever is repeated after an interruption
 * changes nothing. Errors: `UsageError`s when the system refuses.
 */
export class FuzzSessionFolder {
  /** As it was typed. */
  readonly shown: string;
  /** How the files begin that belong to this fuzz session alone. */
  readonly stem: string;
  private readonly path: string;
  private readonly progressFile: string;

  /** Makes the folder if there is none. `current`: the folder from which `shown` is meant. */
  constructor(shown: string, current: string, settings: Settings, share?: Share) {
    this.shown = shown;
    this.path = resolve(current, shown);
    // Fuzz sessions with other settings have files of their own, so they do not get in each other's way.
    // These fields, in this order, are part of the format. Version 0.5.0 put itself before them.
    const { seed, profile, overrides, coverage, audit, bug, implementation, known } = settings;
    const { failOn, waive } = settings;
    const key = {
      ...{ seed, profile, overrides, coverage, audit, bug, implementation, known, share },
      ...{ failOn, waive },
    };
    const part = share === undefined ? '' : `-shard-${share.index}-of-${share.count}`;
    const [stem, oldStem] = [key, { version: '0.5.0', ...key }].map(
      (each) => `${profile}-${seed}${part}-${checksumOf(each)}`,
    );
    const [name, older] = [`${stem}${PROGRESS}`, `${oldStem}${PROGRESS}`];
    this.stem = stem;
    this.progressFile = this.has(older) && !this.has(name) ? older : name;
    try {
      makeFolder(this.path);
    } catch (error) {
      const isFile = (error as NodeJS.ErrnoException).code === 'EEXIST';
      const why = isFile ? 'it is a file' : systemReason(error, 'write');
      throw new UsageError(`cannot save to ${shown}: ${why}`, 'name another folder with --out');
    }
  }

  /**
   * How far the fuzz session was when it was interrupted; the beginning if it was not, or with `fresh`. Without `edition`, it
   * continues in its own, or begins in the newest.
   */
  async load({
    edition,
    fresh = false,
  }: Pick<FuzzOptions, 'edition' | 'fresh'>): Promise<Progress> {
    if (fresh || !this.has(this.progressFile)) {
      if (!fresh) this.refuseJournal();
      const earlier = this.scenarios();
      return {
        edition: edition ?? NEWEST_EDITION,
        totals: NOTHING,
        different: [],
        elapsedMs: 0,
        earlier,
      };
    }
    const shown = this.shownFile(this.progressFile);
    // Loaded only now, because it needs TypeBox.
    const { readProgress } = await import('./read-progress.ts');
    const { version, progress } = readProgress(this.read(this.progressFile));
    if (version !== undefined)
      refuseOtherVersion(`the fuzz session in ${shown}`, version, `or ${AFRESH}`);
    if (progress === undefined) throw new UsageError(`cannot read ${shown}: it is damaged`, AFRESH);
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
    return readdirSync(this.path)
      .filter((name) => name.endsWith(PROGRESS) && stem(name) === stem(this.progressFile))
      .map(
        (name) =>
          `this fuzz session starts at run 0, because ${this.shownFile(name)} is for other options, another implementation or a version before 0.5.0`,
      );
  }

  save(progress: Progress): void {
    this.write(this.progressFile, progressText(progress));
  }

  /** Forgets the progress, because the fuzz session is finished. */
  forget(): void {
    this.remove(this.progressFile);
  }

  has(name: string): boolean {
    return existsSync(join(this.path, name));
  }

  /** Null if there is no such file: another fuzz session in the folder may have removed it. */
  textOf(file: string | null): string | null {
    return file !== null && this.has(basename(file)) ? this.read(basename(file)) : null;
  }

  /** Writes a scenario, unless there is one of that name. */
  keep(name: string, text: string): void {
    if (!this.has(name)) this.write(name, sealed(text));
  }

  remove(name: string): void {
    rmSync(join(this.path, name), { force: true });
  }

  /** The file as people type it. */
  shownFile(name: string): string {
    return join(this.shown, name);
  }

  /** Names of all scenarios; a plan is only listed when it was not shrunk. */
  private scenarios(): string[] {
    const names = readdirSync(this.path).filter((name) => name.endsWith(SCENARIO));
    const isShrunk = (name: string): boolean =>
      name.endsWith(PLAN) && names.includes(name.replace(PLAN, SCENARIO));
    return names.filter((name) => !isShrunk(name)).sort();
  }

  private refuseJournal(): void {
    const text = this.has(JOURNAL) ? this.read(JOURNAL) : '';
    const version = /^\{"type":"head".*?"version":"([\d.]+)"/.exec(text)?.[1];
    if (version === undefined || /^\{"type":"end"/m.test(text)) return;
    refuseOtherVersion(`the fuzz session in ${this.shownFile(JOURNAL)}`, version, `or ${AFRESH}`);
  }

  private read(name: string): string {
    try {
      const read = decoded(readFileSync(join(this.path, name)), name, 'latin1');
      // An empty text counts as damaged.
      return read.ok ? read.text : '';
    } catch (error) {
      throw new UsageError(`cannot read ${this.shownFile(name)}: ${systemReason(error)}`, AFRESH);
    }
  }

  write(name: string, text: string): void {
    replaceFile(join(this.path, name), text, this.shownFile(name));
  }
}

/** Whether a file has a whole run, and not a shrunk one. */
export function isRecordedRun(file: string): boolean {
  return file.endsWith(PLAN);
}

/** The files of a failed run, named after what broke and which run it was. */
export function filesOf(
  run: FailedRun,
  { seed, known }: FuzzSession,
): { plan: string; shrunk: string } {
  const check = run.ticket.slice(run.ticket.lastIndexOf(':') + 1);
  // With another list of known findings, the same run ends in another failure.
  const list = known === undefined ? '' : `-${known.slice(0, 4)}`;
  const name = `${run.property}-${seed}.${run.index}-${check}${list}`;
  return { plan: `${name}${PLAN}`, shrunk: `${name}${SCENARIO}` };
}
