// The work of a fuzz session other than making its runs: running saved scenarios, and consulting
// and updating the list of known bugs.

import { atStage, CORE, type RaftFactory, symptomOf } from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import type { SignatureRates } from '../../../bugs/known/format.ts';
import type { KnownBugSummary } from '../../../bugs/known/summary.ts';
import { createFailurePageWriter } from '../../../system/page/keep.ts';
import { isFailure } from '../report/reporter.ts';
import { newFailuresOfKnownBugs } from '../session/listed-failures.ts';
import { type ReachableCoverage, reachableCoverageOf } from './coverage.ts';
import { rateSettingsOf, signatureCountsOf } from './known/rises.ts';
import { addFailuresToKnownBugs } from './known/update-known.ts';
import type { FuzzOptions } from './options.ts';
import {
  failingTestsIn,
  runSavedFile,
  type SavedFileRunOptions,
  type SavedTestOutcome,
  type SavedFileResult,
} from './saved/saved.ts';
import type { FailedRun, FuzzSession, FuzzTotals } from '../session/schemas.ts';
import type { FuzzTarget } from './subject.ts';
import type { TaskResultOf, TaskArgumentsOf, Workers } from '../session/workers.ts';

export interface SavedAndKnownBugChecker {
  readonly reach: ReachableCoverage;
  /** Absent if scenarios cannot run on this machine. */
  readonly engine?: Engine;
  /** The adapter's library, on which scenarios run. Absent for the built-in Raft. */
  readonly raft?: RaftFactory | undefined;
  run(file: string, options?: SavedFileRunOptions): Promise<SavedFileResult>;
  /** Runs the saved scenario of a bug, and returns the outcome and the failure's signature. */
  examine(
    file: string,
    run: FailedRun,
    skipsCause: boolean,
  ): Promise<{ outcome: SavedTestOutcome | null; signature: string }>;
  /** With `--html`, writes the HTML page of a failed test, and adds its path to the outcome. */
  withPage(outcome: SavedTestOutcome): Promise<SavedTestOutcome>;
  /**
   * The outcomes of known bugs' scenarios that now end in a user-visible failure that the list of
   * known bugs does not accept.
   */
  listed(): Promise<readonly SavedTestOutcome[]>;
  /**
   * With `--update-known`, adds these failures to the list of known bugs. Returns whether the list
   * now accepts all of them.
   */
  list(failures: readonly (SavedTestOutcome | null)[], totals: FuzzTotals): boolean;
  /** The rates that the list of known bugs has recorded for a fuzz session with these options. */
  readonly rates?: SignatureRates | undefined;
  /** Whether `--update-known` would refuse the adapter or the `--fail-on` of this fuzz session. */
  readonly refusesUpdate?: boolean | undefined;
  /**
   * Passes the results of the runs to the list of known bugs, which rechecks the entries that no
   * run showed, to see whether they are fixed.
   */
  searched?(totals: FuzzTotals): Promise<void>;
  example?(order: TaskArgumentsOf<'example'>): Promise<TaskResultOf<'example'>>;
  knownSummary(totals: FuzzTotals): KnownBugSummary | undefined;
}

/**
 * Creates the `SavedAndKnownBugChecker` that runs saved scenarios on this machine. Throws a
 * `UsageError` if the pages of `--html` cannot be written.
 */
export async function createLocalBugChecker(
  { engine }: FuzzTarget,
  context: { session: FuzzSession; options: FuzzOptions; workers: Workers; host: CommandHost },
): Promise<SavedAndKnownBugChecker> {
  const { session, options, workers, host } = context;
  const { known, raft } = engine;
  const rated = session.tests === undefined ? known : undefined;
  const rates = rated?.ratesFor(rateSettingsOf(session));
  const whyUnrated = rated?.whyUnrated(rateSettingsOf(session));
  const keepPage = await createFailurePageWriter(options, engine, host);
  const run = (file: string, more?: SavedFileRunOptions): Promise<SavedFileResult> =>
    runSavedFile(file, { engine, workers, host, tested: options, ...more });
  return {
    reach: reachableCoverageOf(atStage(raft?.about ?? CORE.about, session.stage), session.edition),
    engine,
    raft,
    run,
    async examine(file, failed, skipsCause) {
      const ran = await run(file, { skipsCause });
      const failing = failingTestsIn(ran).at(0);
      const signature = failing ? symptomOf(failing.result, session).signature : failed.signature;
      return { signature, outcome: ran.kind === 'ran' ? (ran.outcomes[0] ?? null) : null };
    },
    async withPage(outcome) {
      if (!isFailure(outcome)) return outcome;
      return { ...outcome, replay: (await keepPage?.(outcome)) ?? outcome.replay };
    },
    listed: async () =>
      known
        ? newFailuresOfKnownBugs({
            known,
            engine,
            host,
            tested: options,
          })
        : [],
    list: (failures, totals) =>
      known !== undefined &&
      options.updateKnown === true &&
      addFailuresToKnownBugs(known, failures, { session, totals }, host),
    rates,
    refusesUpdate: known?.refusesUpdate,
    async searched(totals) {
      known?.meet(totals.bugs.flatMap(({ first }) => first.finding ?? []));
      const sample = options.shard === undefined && signatureCountsOf(session, totals);
      if (sample) await known?.searched(sample, host.interrupted);
    },
    async example(order) {
      const answered = await workers.ask('example', order);
      return answered.kind === 'answer' ? answered.answer : null;
    },
    knownSummary: ({ seen, inexact }) =>
      known && {
        ...known.summary(seen, inexact),
        ...(rates && { rates }),
        ...(whyUnrated && { whyUnrated }),
      },
  };
}
