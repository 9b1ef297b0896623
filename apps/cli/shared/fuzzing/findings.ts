// Takes the bugs of a fuzz session from their first failure to the report. `apps/bugs/failures/`
// groups, saves and shrinks them.

import { basename } from 'node:path';
import { type TestResult, isAdapterTimeout } from '../../../../dsl/index.ts';
import { allotShrinkBudgets, BUDGET_RUNS } from '../../../../fuzz/index.ts';
import {
  bugIdOfSymptom,
  isTimeout,
  bugKeyOfSymptom,
  type StageSuggestion,
  symptomOf,
  WORKLOAD_HEADLINE,
} from '../../../../sim/index.ts';
import { shortFormOf } from '../../../../sim/view/index.ts';
import { pickTargetOptions } from '../../../command-line/index.ts';
import {
  bySeverity,
  groupBugsIntoReportBlocks,
  groupBugsWorstFirst,
  needsInvalidRequest,
  type NeededClusterOptions,
} from '../../../bugs/failures/ranking.ts';
import {
  clusterOptionsIn,
  statementLines,
  countStatements,
} from '../../../bugs/failures/statements.ts';
import { FailureSaver } from '../../../bugs/failures/triage.ts';
import { unrepeatedRunText } from '../../../bugs/failures/unrepeated.ts';
import { type ProgressDisplay, whileShowingProgress } from '../../../system/common/progress.ts';
import { packageVersion } from '../../../system/common/version.ts';
import type { CommonCause } from '../report/common-cause.ts';
import { stageAdvice, unrefutedStageSuggestion } from '../report/suggested-stage.ts';
import { RunPool, sourceOf } from '../session/pool.ts';
import { commonCauseOfRuns } from './common-cause.ts';
import type { BugReport } from './reports/report.ts';
import type { SessionContext } from './run-session.ts';
import type { PreviouslySavedScenarios } from './saved/earlier-files.ts';
import type { SavedTestOutcome } from './saved/saved.ts';
import type { Bug, FailedRun, SessionProgress, ShrunkRun, FuzzTotals } from '../session/schemas.ts';
import { fileNamesOfFailedRun, runOptionsText } from './session.ts';
import { groupKeyOfBug, runIndexesOfBug, lowestRunIndexes } from '../session/totals.ts';

/**
 * The fields of a bug's report if a scenario of an earlier fuzz session already shows the bug, so
 * that no new files are saved.
 */
const NO_SAVED_FILES = { plan: null, shrunk: null, text: null, outcome: null } as const;

type CommonCauseWithRuns = NonNullable<Awaited<ReturnType<typeof commonCauseOfRuns>>>;

export class SessionBugs {
  /** For each new bug, the outcome of running its saved scenario, or null if none was run. */
  readonly failures: (SavedTestOutcome | null)[] = [];
  readonly shrunkRuns: ShrunkRun[] = [];
  /** The report of each bug, after merging bugs that turned out to be the same. */
  readonly reports: BugReport[] = [];
  commonCause: CommonCause | undefined;
  private readonly context: SessionContext;
  private readonly bar: ProgressDisplay;
  private readonly earlier: PreviouslySavedScenarios;
  private readonly triage: FailureSaver<FailedRun>;
  /** By run index: how much simulation work may be spent on shrinking that run. */
  private readonly budgets = new Map<number, number>();

  constructor(context: SessionContext, bar: ProgressDisplay, earlier: PreviouslySavedScenarios) {
    const { session, options, folder, host, executor } = context;
    this.context = context;
    this.bar = bar;
    this.earlier = earlier;
    const shrink = ({ index }: FailedRun, text: string) => {
      // An explicit `--shrink-runs` replaces the shrink budget that was allotted to this run.
      const { shrinkRuns: runs } = options;
      const budget =
        runs === undefined ? { runs: BUDGET_RUNS, work: this.budgets.get(index) } : { runs };
      return executor.shrink({ text, ...budget }, index);
    };
    this.triage = new FailureSaver({
      folder,
      signal: host.interrupted,
      filesOf: (run) => fileNamesOfFailedRun(run, session),
      shrink: options.shrink === false ? undefined : shrink,
    });
  }

  /**
   * Announces the first failed run of a bug, and saves that run unless an earlier saved scenario
   * shows the bug.
   */
  announce(bug: Bug): void {
    try {
      if (this.isNew(bug)) this.triage.record(bug.first);
    } finally {
      this.context.reporter.failed(bug.first);
    }
  }

  /**
   * Saves, shrinks and reports every bug, keeping the files of earlier sessions. Returns the number
   * of bugs, not counting adapter timeouts.
   */
  async show(totals: FuzzTotals, before: SessionProgress): Promise<number> {
    const { host, options, reporter, executor } = this.context;
    this.record(totals, before);
    let cause = host.interrupted.aborted
      ? undefined
      : await commonCauseOfRuns(totals, this.context);
    const families = groupBugsWorstFirst(totals.bugs, ({ smallest }) => smallest, bugFamilyKeyOf);
    // The worst bug comes first, and then the common cause, with which the report begins.
    const order = [
      ...new Set([families.at(0)?.[0] ?? [], cause?.cases[0].bug ?? [], families].flat(2)),
    ];
    const ready = new Map<Bug, BugReport>();
    const pool = new RunPool(sourceOf(order), {
      width: Math.max(options.jobs, executor.width),
      make: (bug) => this.reportOf(bug, totals),
      stop: () => executor.stop(),
    });
    const verb = options.shrink === false ? 'explaining' : 'shrinking';
    const state = () => ({
      share: ready.size / order.length,
      facts: `${verb} failures: ${ready.size} of ${order.length} done`,
    });
    const show = async (report: BugReport, bug: Bug): Promise<void> => {
      ready.set(bug, report);
      this.bar.hide();
      if (cause?.cases[0].bug === bug) cause = void this.showCommonCause(cause, report, totals);
      let isShown = false;
      while (cause === undefined && families.at(0)?.every((one) => ready.has(one))) {
        const family = families.shift() ?? [];
        await this.showFamily(
          family.flatMap((one) => ready.get(one) ?? []),
          before.earlier,
        );
        isShown ||= family.includes(bug);
      }
      if (!isShown) reporter.waiting(report);
    };
    if (order.length > 0) await whileShowingProgress(this.bar, state, () => pool.asReady(show));
    this.shrunkRuns.sort((one, other) => one.index - other.index);
    this.reports.sort((one, other) => one.smallest.index - other.smallest.index);
    for (const report of this.reports) {
      if (report.known === null) this.failures.push(report.outcome);
      reporter.bug(report);
    }
    return this.reports.filter(({ smallest }) => !isTimeout(smallest)).length;
  }

  /** After `show`: the index of the last run that showed a bug which no earlier run had shown. */
  lastDiscovery(): number | undefined {
    const bugs = this.reports.filter(({ smallest }) => !isTimeout(smallest));
    return bugs.length === 0 ? undefined : Math.max(...bugs.map(({ firstRun }) => firstRun));
  }

  private isNew(bug: Bug): boolean {
    return !isOfWorkload(bug) && this.earlier.showing(groupKeyOfBug(bug)) === undefined;
  }

  /** Saves the shortest run of each new bug before any shrinking, and allots the shrink budgets. */
  private record({ bugs, ...search }: FuzzTotals, before: SessionProgress): void {
    const { session } = this.context;
    const fresh = bugs
      .filter((bug) => this.isNew(bug))
      .sort((one, other) => bySeverity(one.smallest, other.smallest));
    const budgets = allotShrinkBudgets(
      search,
      fresh.map(({ smallest }) => smallest),
      this.context.bugChecker.raft?.about,
    );
    const resumed = new Map(before.totals.bugs.map((bug) => [groupKeyOfBug(bug), bug.smallest]));
    for (const [at, bug] of fresh.entries()) {
      this.budgets.set(bug.smallest.index, budgets[at]);
      this.triage.record(bug.smallest);
      for (const run of [bug.first, resumed.get(groupKeyOfBug(bug)) ?? bug.first]) {
        if (!before.earlier.includes(fileNamesOfFailedRun(run, session).plan))
          this.triage.replace(run, bug.smallest);
      }
    }
  }

  /** Saves and shrinks a bug, and reruns the result to build the bug's report. */
  private async reportOf(bug: Bug, totals: FuzzTotals): Promise<BugReport> {
    const { session, bugChecker, host } = this.context;
    const { runs, smallest } = bug;
    const key = bugKeyOfSymptom(smallest);
    const found = {
      signature: bug.signature,
      key,
      runs,
      firstRun: bug.first.index,
      indexes: runIndexesOfBug(bug),
      smallest,
    };
    if (isOfWorkload(bug)) return { ...found, ...NO_SAVED_FILES, known: null };
    const known = this.earlier.showing(groupKeyOfBug(bug))?.result.file;
    if (known !== undefined) return { ...found, ...NO_SAVED_FILES, known };
    const rate = {
      count: runs,
      runs: totals.runs - totals.skipped,
      options: runOptionsText(session),
    };
    const saved = await this.triage.save(smallest, session.tests ? undefined : rate);
    const report = { ...found, ...saved, known: null, outcome: null };
    const file = saved.shrunk ?? saved.plan;
    if (file === null || host.interrupted.aborted) return report;
    const isSpent = this.budgets.get(smallest.index) === 0;
    const { outcome, signature } = await bugChecker.examine(file, smallest, isSpent);
    if (bug.key === undefined)
      return {
        ...report,
        outcome,
        signature,
        known: this.earlier.showing(signature)?.result.file ?? null,
      };
    const symptom = outcome && symptomOf(outcome.result, session);
    // Check that the saved scenario shows the same bug. Compare both forms of the bug's key,
    // because version 0.8.0 stored the result of `bugKeyOfSymptom`, and 2.0.0 an invariant's signature.
    const keys = symptom && [bugIdOfSymptom(symptom), bugKeyOfSymptom(symptom), symptom.signature];
    if (keys === null || keys.includes(bug.key)) return { ...report, outcome, signature };
    const unrepeated =
      outcome && this.whyNotRepeated(smallest, file === saved.plan, outcome.result);
    const instead = outcome?.result.failure?.message ?? 'it passed';
    return {
      ...report,
      problem:
        unrepeated ??
        saved.problem ??
        `when ${file} was repeated, it did not show this bug: ${instead}`,
    };
  }

  /**
   * If a bug's scenario does not repeat, both results and the likely reason. `again` is the result
   * of the shrunk scenario, or else of the recorded run, which must end as `run` did.
   */
  private whyNotRepeated(
    run: FailedRun,
    isRecorded: boolean,
    again: TestResult,
  ): string | undefined {
    const { session, bugChecker } = this.context;
    const { failure } = again;
    if (failure?.secondRun !== undefined)
      return `its scenario does not repeat: ${[failure.observed, ...failure.why].join('; ')}`;
    // The shards of another release may have made other runs.
    if (!isRecorded || again.hash === run.hash || session.version !== packageVersion())
      return undefined;
    const hasTimedOut = isTimeout(run) || isAdapterTimeout(again);
    const tested = { raft: bugChecker.raft, service: bugChecker.engine?.service };
    return unrepeatedRunText([run, again], tested, hasTimedOut);
  }

  private showCommonCause(
    { cause }: CommonCauseWithRuns,
    report: BugReport,
    totals: FuzzTotals,
  ): void {
    const { folder, reporter } = this.context;
    const { rule, message } = cause;
    const { failure } = report.outcome?.result ?? {};
    // A shard from an earlier Whitewater version may have shrunk the run to a violation of a
    // different rule than the common cause names.
    const isOther = rule !== undefined && failure !== undefined && failure.finding?.rule !== rule;
    const file = isOther ? report.plan : (report.shrunk ?? report.plan ?? report.known);
    const statements = statementLines(folder.textOf(file) ?? '');
    const suggestedStage = unrefutedStageSuggestion(failure?.suggestedStage, totals);
    const advice = stageAdvice(
      suggestedStage,
      pickTargetOptions(this.context.options),
      this.context.commandWith,
    );
    this.commonCause = {
      ...cause,
      ...(advice && { suggestedStage, command: advice.command, hello: undefined }),
      message: isOther ? message : (failure?.message ?? message),
      smallest: { place: file ?? report.smallest.ticket, statements },
    };
    reporter.commonCause(this.commonCause);
  }

  /**
   * The `--stage` to suggest, if a failure looks as if a part of the Raft is not written yet, and
   * no other run shows that part working.
   */
  suggestedStage(totals: FuzzTotals): StageSuggestion | undefined {
    const outcomes = this.reports.map(
      ({ outcome, smallest, signature }) =>
        outcome ?? this.earlier.showing(bugIdOfSymptom({ ...smallest, signature })),
    );
    return outcomes
      .map((outcome) => outcome?.result.failure?.suggestedStage)
      .find((one) => unrefutedStageSuggestion(one, totals));
  }

  private async showFamily(all: readonly BugReport[], earlier: readonly string[]): Promise<void> {
    const { bugChecker, folder, reporter } = this.context;
    for (const { smallest, signature, text } of all)
      this.shrunkRuns.push({ index: smallest.index, signature, text });
    const sizes = new Map(all.map((report) => [report.smallest, this.sizeOf(report)]));
    const sizeOf = ({ smallest }: BugReport): number => sizes.get(smallest) ?? 0;
    const nameOf = (report: BugReport): string =>
      bugIdOfSymptom({ ...report.smallest, signature: report.signature });
    const smallestFirst = all.toSorted((one, other) => sizeOf(one) - sizeOf(other));
    const kept = [...Map.groupBy(smallestFirst, nameOf).values()].map(mergeBugReports);
    const needed = new Set(kept.filter(({ known }) => known === null).flatMap(savedFilesOf));
    for (const files of all.map(savedFilesOf)) {
      if (files.some((file) => earlier.includes(basename(file)))) continue;
      for (const file of files)
        if (!needed.has(file) && file !== this.commonCause?.smallest.place)
          folder.remove(basename(file));
    }
    const shown: BugReport[] = [];
    for (const report of kept) {
      const { known, outcome } = report;
      const own =
        known === null
          ? { outcome: outcome && (await bugChecker.withPage(outcome)) }
          : NO_SAVED_FILES;
      shown.push({ ...report, ...own });
    }
    this.reports.push(...shown);
    const settingsOf = (report: BugReport): NeededClusterOptions => {
      const { failure } = (report.outcome ?? this.earlier.showing(nameOf(report)))?.result ?? {};
      const text = folder.textOf(report.known ?? report.shrunk);
      return {
        needed: failure ? shortFormOf(failure).needs : [],
        kept: clusterOptionsIn(text ?? ''),
      };
    };
    this.bar.hide();
    for (const block of groupBugsIntoReportBlocks(shown, ({ smallest }) => smallest, settingsOf))
      reporter.block(block);
  }

  private sizeOf({ shrunk, plan, known }: BugReport): number {
    const text = this.context.folder.textOf(known ?? shrunk ?? plan);
    return text === null ? Number.MAX_SAFE_INTEGER : countStatements(text);
  }
}

/**
 * A key that is equal for bugs of the same property and rule. Only such bugs can be reported
 * together, or turn out to be the same bug.
 */
function bugFamilyKeyOf({ key, smallest }: Bug): string {
  const rule = key === undefined ? undefined : smallest.finding?.rule;
  return JSON.stringify([smallest.property, rule, needsInvalidRequest(smallest)]);
}

/**
 * Merges several reports of one bug: returns the first report, with the runs of all the reports.
 */
function mergeBugReports(reports: readonly BugReport[]): BugReport {
  const runs = reports.reduce((sum, report) => sum + report.runs, 0);
  const indexes = lowestRunIndexes(reports.flatMap((report) => report.indexes));
  return {
    ...reports[0],
    runs,
    indexes,
    firstRun: Math.min(...reports.map(({ firstRun }) => firstRun)),
  };
}

/** A saved test does not call the workload, so only `replay` repeats such a mistake. */
function isOfWorkload({ smallest }: Bug): boolean {
  return smallest.headline === WORKLOAD_HEADLINE;
}

function savedFilesOf({ plan, shrunk }: BugReport): string[] {
  return [plan, shrunk].flatMap((file) => file ?? []);
}
