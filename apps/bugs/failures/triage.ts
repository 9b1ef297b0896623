// Turns the bugs of a fuzz session into files: saves each recorded run, and shrinks it.

import { bugKeyOfSymptom, type Symptom } from '../../../sim/index.ts';
import { withFingerprintComment, hasFingerprint } from '../../system/files/fingerprint.ts';
import type { BugFiles, FailureFolder } from './folder.ts';
import { parseScenarioFooter, type FuzzSessionBugRate, withScenarioFooter } from './remarks.ts';
import { countStatements } from './statements.ts';

/** A failed run of a fuzz session, with its number in the session and its recording. */
export interface FailedRunRecord extends Symptom {
  readonly index: number;
  /** Everything that the run did, as a scenario. Null if its worker returned no result. */
  readonly plan: string | null;
}

/** The result of shrinking. `text` is null if there is no shrunk scenario. */
export interface ShrinkReply {
  readonly text: string | null;
  /** What ended shrinking early, other than an interruption or the budget. */
  readonly problem?: string | undefined;
}

/** What the class `FailureSaver` needs from a command to save and shrink its failed runs. */
export interface FailureSaverContext<Run> {
  readonly folder: FailureFolder;
  readonly signal: AbortSignal;
  filesOf(run: Run): BugFiles;
  /** Shrinks a run, given its recording (`plan`). Absent with `--no-shrink`. */
  readonly shrink?: ((run: Run, plan: string) => Promise<ShrinkReply>) | undefined;
}

/** The files of a bug, with paths as the user would type them. */
export interface SavedBug {
  /** The file of the whole recorded run. */
  readonly plan: string | null;
  /** The file of the shrunk scenario, and its text. */
  readonly shrunk: string | null;
  readonly text: string | null;
  /** Why a file is missing, or larger than it could be. */
  readonly problem?: string | undefined;
}

/**
 * Saves and shrinks failed runs. A fully shrunk scenario is never shrunk again, so it is safe to
 * repeat the work after an interruption.
 */
export class FailureSaver<Run extends FailedRunRecord> {
  private readonly ports: FailureSaverContext<Run>;

  constructor(ports: FailureSaverContext<Run>) {
    this.ports = ports;
  }

  /** Saves a recorded run unless its file exists. Returns the reason if it could not be saved. */
  record(run: Run): string | undefined {
    const { folder } = this.ports;
    const { plan } = this.ports.filesOf(run);
    if (run.plan === null || folder.has(plan)) return undefined;
    return folder.save(plan, withScenarioFooter(run.plan, { key: bugKeyOfSymptom(run) }));
  }

  /**
   * Removes the file of a recorded run once a shorter run of the same bug is on disk. The file
   * stays if the run already has a shrunk scenario.
   */
  replace(run: Run, shorter: Run): void {
    const { folder } = this.ports;
    const [old, kept] = [run, shorter].map((one) => this.ports.filesOf(one));
    if (old.plan !== kept.plan && folder.has(kept.plan) && !folder.has(old.shrunk))
      folder.remove(old.plan);
  }

  /**
   * Saves and shrinks a run, skipping what is already done. If interrupted, it saves the smallest
   * scenario so far.
   */
  async save(run: Run, rate?: FuzzSessionBugRate): Promise<SavedBug> {
    const { folder } = this.ports;
    const names = this.ports.filesOf(run);
    const problem = this.record(run) ?? (await this.shrink(run, names.shrunk, rate));
    const [plan, shrunk] = [names.plan, names.shrunk].map((name) =>
      folder.has(name) ? folder.shownFile(name) : null,
    );
    return { plan, shrunk, text: folder.textOf(shrunk), problem };
  }

  private async shrink(
    run: Run,
    name: string,
    rate?: FuzzSessionBugRate,
  ): Promise<string | undefined> {
    const { folder, shrink, signal } = this.ports;
    const saved = folder.textOf(name);
    if (!folder.isFree(name)) return undefined;
    if (saved !== null && parseScenarioFooter(saved).unfinished !== 'interrupted') {
      // Update the bug's rate in the saved scenario if a shard or a shorter fuzz session has
      // recorded it from fewer runs.
      const isOlder = (parseScenarioFooter(saved).rate?.runs ?? Infinity) < (rate?.runs ?? 0);
      const text = withScenarioFooter(saved, { rate });
      if (isOlder) folder.write(name, hasFingerprint(saved) ? withFingerprintComment(text) : text);
      return undefined;
    }
    // A stall that violates no rule means that the adapter did not answer. Do not shrink such a
    // run, because each candidate would wait for the whole timeout.
    const isSilent = run.verdict === 'stalled' && run.finding === undefined;
    if (shrink === undefined || run.plan === null || isSilent || signal.aborted) return undefined;
    const { text, problem } = await shrink(run, run.plan);
    if (text === null) return problem;
    // Keep the saved scenario if this attempt was interrupted sooner, and so is larger.
    const isWorse =
      parseScenarioFooter(text).unfinished === 'interrupted' &&
      saved !== null &&
      countStatements(text) > countStatements(saved);
    if (isWorse) return problem;
    return (
      folder.save(name, withScenarioFooter(text, { key: bugKeyOfSymptom(run), rate })) ?? problem
    );
  }
}
