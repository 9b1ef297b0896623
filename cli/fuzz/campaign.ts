// A campaign: random runs number 0, 1, 2 and so on, each of which is decided by its number. So to go on after an
// interruption, it is enough to know how many runs are done and what they came to.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { RandomProfile } from '../../dsl/index.ts';
import type { Overrides, RunSpec } from '../../fuzz/index.ts';
import { systemReason, UsageError } from '../../system/exit.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { replaceFile } from '../../system/files/replace.ts';
import type { Difference } from '../report/reporter.ts';
import { type FailedRun, NOTHING, type Totals } from './totals.ts';

/** What decides the runs of a campaign and what is known of them; how many there are does not. */
export interface Campaign {
  /** The version of the package, which is part of every ticket. */
  readonly version: string;
  readonly seed: string;
  readonly profile: RandomProfile;
  readonly overrides: Overrides;
  /** Whether situations, faults and operations are counted. */
  readonly coverage: boolean;
  /** Whether every run is repeated, to compare. */
  readonly audit: boolean;
  /** Absolute path of the folder of a planted bug; null without one. */
  readonly bug: string | null;
  /** Name and version of the implementation, if it is not the one that ships. */
  readonly implementation?: string;
}

/** The run of a campaign with a number, from 0. */
export function specOf({ seed, profile, overrides }: Campaign, index: number): RunSpec {
  return { seed: `${seed}.${index}`, profile, overrides };
}

/** A run that came to something else when it was repeated. */
export interface DifferentRun {
  readonly index: number;
  readonly difference: Difference;
}

/** How far a campaign is. */
export interface Progress {
  /** What runs 0 up to `totals.runs` came to. */
  readonly totals: Totals;
  readonly different: readonly DifferentRun[];
  /** Milliseconds that were spent on them. */
  readonly elapsedMs: number;
  /** Scenarios that were in the folder before the campaign began. */
  readonly earlier: readonly string[];
}

const PLAN = '.plan.raft';
const SCENARIO = '.raft';

/**
 * The folder of a campaign: its progress while it is not finished, and a plan and a scenario for each bug. Every file is
 * written whole, in one step, and only if there is none of that name, so whatever is repeated after an interruption
 * changes nothing. Errors: `UsageError`s when the system refuses.
 */
export class CampaignFolder {
  /** As it was typed. */
  readonly shown: string;
  private readonly path: string;
  private readonly progressFile: string;

  /** Makes the folder if there is none. `current`: the folder from which `shown` is meant. */
  constructor(shown: string, current: string, campaign: Campaign) {
    this.shown = shown;
    this.path = resolve(current, shown);
    // Campaigns with other settings have files of their own, so they do not get in each other's way.
    const settings = createHash('sha256').update(JSON.stringify(campaign)).digest('hex');
    this.progressFile = `${campaign.profile}-${campaign.seed}-${settings.slice(0, 8)}.progress.json`;
    try {
      makeFolder(this.path);
    } catch (error) {
      const isFile = (error as NodeJS.ErrnoException).code === 'EEXIST';
      const why = isFile ? 'it is a file' : systemReason(error, 'write');
      throw new UsageError(`cannot save to ${shown}: ${why}`, 'name another folder with --out');
    }
  }

  /** How far the campaign was when it was interrupted; the beginning if it was not. */
  load(): Progress {
    const path = join(this.path, this.progressFile);
    if (!existsSync(path)) {
      return { totals: NOTHING, different: [], elapsedMs: 0, earlier: this.scenarios() };
    }
    try {
      return JSON.parse(readFileSync(path, 'utf8')) as Progress;
    } catch (error) {
      const why = error instanceof SyntaxError ? 'it is damaged' : systemReason(error);
      const shown = join(this.shown, this.progressFile);
      throw new UsageError(`cannot read ${shown}: ${why}`, 'start the campaign again with --fresh');
    }
  }

  save(progress: Progress): void {
    this.write(this.progressFile, JSON.stringify(progress));
  }

  /** Forgets the progress, because the campaign is finished or starts again. */
  forget(): void {
    this.remove(this.progressFile);
  }

  has(name: string): boolean {
    return existsSync(join(this.path, name));
  }

  /** Writes a scenario, unless there is one of that name. */
  keep(name: string, text: string): void {
    if (!this.has(name)) this.write(name, text);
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

  private write(name: string, text: string): void {
    replaceFile(join(this.path, name), text, this.shownFile(name));
  }
}

/** The files of a failed run, named after what broke and which run it was. */
export function filesOf(run: FailedRun, { seed }: Campaign): { plan: string; shrunk: string } {
  const check = run.ticket.slice(run.ticket.lastIndexOf(':') + 1);
  const name = `${run.property}-${seed}.${run.index}-${check}`;
  return { plan: `${name}${PLAN}`, shrunk: `${name}${SCENARIO}` };
}
