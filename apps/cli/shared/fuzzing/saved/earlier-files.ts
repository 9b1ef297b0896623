// Runs the scenarios that were in the output folder before a fuzz session began, and reports the
// scenarios of known bugs that fail in a new way.

import { changedRunNotes } from '../../../../../dsl/migrations/index.ts';
import { bugIdOfSymptom, bugKeyOf, symptomOf } from '../../../../../sim/index.ts';
import { hasStatementChecksum } from '../../../../system/files/seal.ts';
import { type ProgressDisplay, whileShowingProgress } from '../../../../system/common/progress.ts';
import { isFailure } from '../../report/reporter.ts';
import type { SessionContext } from '../run-session.ts';
import type { FuzzTotals } from '../../session/schemas.ts';
import { recheckSavedBug } from './recheck-saved.ts';
import { failingTestsIn, type SavedTestOutcome, type SavedFileResult } from './saved.ts';

export class PreviouslySavedScenarios {
  /** Each file, with the result of running it. */
  readonly runs: { readonly file: string; readonly run: SavedFileResult }[] = [];
  private readonly context: SessionContext;
  private readonly bar: ProgressDisplay;
  /** By a bug's key (see `bugIdOfSymptom`): the first saved test that shows that bug. */
  private readonly byGroup = new Map<string, SavedTestOutcome>();
  failingOnOtherSeeds = 0;

  constructor(context: SessionContext, bar: ProgressDisplay) {
    this.context = context;
    this.bar = bar;
  }

  /** The tests that still fail, other than by a known bug. */
  get failures(): readonly SavedTestOutcome[] {
    return this.runs.flatMap(({ run }) => failingTestsIn(run));
  }

  /**
   * How many saved files still fail, including files that pass as saved but fail when rechecked,
   * for example with another seed.
   */
  get failing(): number {
    return (
      this.runs.filter(({ run }) => failingTestsIn(run).length > 0).length +
      this.failingOnOtherSeeds
    );
  }

  get unreadable(): number {
    return this.runs.filter(({ run }) => run.kind === 'unreadable').length;
  }

  /**
   * The earlier saved test, if any, that shows the bug with this key. Such a bug needs no new file.
   */
  showing(group: string): SavedTestOutcome | undefined {
    return this.byGroup.get(group);
  }

  async runSaved(names: readonly string[]): Promise<void> {
    const { session, bugChecker, folder, host } = this.context;
    for (const [done, name] of names.entries()) {
      if (host.interrupted.aborted) return;
      if (!folder.has(name)) continue;
      const file = folder.shownFile(name);
      const facts = `running saved scenarios: ${done} of ${names.length} done`;
      const state = () => ({ share: done / names.length, facts });
      const run = await this.add(
        file,
        await whileShowingProgress(this.bar, state, () => bugChecker.run(file)),
      );
      for (const outcome of failingTestsIn(run)) {
        const group = bugIdOfSymptom(symptomOf(outcome.result, session));
        if (!this.byGroup.has(group)) this.byGroup.set(group, outcome);
      }
    }
    this.context.reporter.savedDone();
  }

  /** Rechecks each saved failure that now passes, and reports whether its bug is fixed. */
  async recheck(totals: FuzzTotals): Promise<void> {
    const passing = this.runs.flatMap(({ file, run }) => {
      const outcome = run.kind === 'ran' && run.outcomes.length === 1 ? run.outcomes[0] : undefined;
      if (outcome === undefined || isFailure(outcome)) return [];
      const { test, sources } = outcome;
      const mayDiffer = changedRunNotes({ ...test, sources }, true).length > 0;
      if (!mayDiffer && !hasStatementChecksum(sources.get(file) ?? '')) return [];
      return (outcome.known?.reasons.length ?? 0) > 0 ? [] : outcome;
    });
    const others = this.failures
      .flatMap(({ result }) => result.failure?.finding ?? [])
      .map(bugKeyOf);
    for (const [done, outcome] of passing.entries()) {
      const facts = `rechecking saved scenarios: ${done} of ${passing.length} done`;
      const state = () => ({ share: done / passing.length, facts });
      const answer = await whileShowingProgress(this.bar, state, () =>
        recheckSavedBug(outcome, totals, others, this.context),
      );
      if (answer.answer === 'still-fails' && answer.shown !== undefined)
        this.failingOnOtherSeeds += 1;
      this.context.reporter.rechecked(outcome, answer);
    }
  }

  /** Reports the scenarios of known bugs that now fail in another way. */
  async showListed(): Promise<void> {
    const { bugChecker, reporter } = this.context;
    const outcomes = await bugChecker.listed();
    for (const file of new Set(outcomes.map(({ result }) => result.file))) {
      const own = outcomes.filter(({ result }) => result.file === file);
      const run = { kind: 'ran', outcomes: own, isListed: true } as const;
      this.runs.push({ file, run });
      reporter.saved(file, run);
    }
  }

  private async add(file: string, given: SavedFileResult): Promise<SavedFileResult> {
    const { bugChecker, reporter } = this.context;
    const outcomes: SavedTestOutcome[] = [];
    for (const each of given.kind === 'ran' ? given.outcomes : [])
      outcomes.push(await bugChecker.withPage(each));
    const run = given.kind === 'ran' ? { ...given, outcomes } : given;
    this.runs.push({ file, run });
    reporter.saved(file, run);
    return run;
  }
}
