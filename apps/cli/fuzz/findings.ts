// The bugs of a fuzz session on their way to the report. `apps/system/failures/` groups, saves and shrinks them.

import { basename } from 'node:path';
import { allotShrinkBudgets, BUDGET_RUNS } from '../../../fuzz/index.ts';
import { bugKeyOfSymptom, type StageSuggestion, symptomOf } from '../../../sim/index.ts';
import { shortFormOf, pickTargetOptions } from '../../../sim/view/index.ts';
import {
  blocksOf,
  familiesOf,
  isAvoidable,
  partitioned,
  type Settings,
} from '../../system/failures/ranking.ts';
import { optionsIn, statementLines, statementsIn } from '../../system/failures/statements.ts';
import { asReady, Triage } from '../../system/failures/triage.ts';
import { type Progress as Bar, whileShowing } from '../../system/progress.ts';
import type { CommonCause } from '../report/common-cause.ts';
import { stageAdvice, unrefuted } from '../report/suggested-stage.ts';
import { commonCauseOfRuns } from './common-cause.ts';
import type { BugReport } from './reports/report.ts';
import type { Tools } from './run-session.ts';
import type { EarlierFiles } from './saved/earlier-files.ts';
import type { SavedOutcome } from './saved/saved.ts';
import type { Bug, FailedRun, Progress, Small, Totals } from './schemas.ts';
import { filesOf, searchText } from './session.ts';
import { groupIn, groupOf, indexesOf, lowestIndexes } from './totals.ts';

/** An earlier file shows the bug, so it gets none of its own. */
const UNSAVED = { plan: null, shrunk: null, text: null, outcome: null } as const;

type FoundCause = NonNullable<Awaited<ReturnType<typeof commonCauseOfRuns>>>;

export class Findings {
  /** The scenario of each new bug; null if it has none. */
  readonly failures: (SavedOutcome | null)[] = [];
  readonly smalls: Small[] = [];
  /** The bugs, as they were reported. */
  readonly reports: BugReport[] = [];
  commonCause: CommonCause | undefined;
  private readonly tools: Tools;
  private readonly bar: Bar;
  private readonly earlier: EarlierFiles;
  private readonly triage: Triage<FailedRun>;
  /** By run: the work for shrinking it. */
  private readonly budgets = new Map<number, number>();

  constructor(tools: Tools, bar: Bar, earlier: EarlierFiles) {
    const { session, options, folder, host, runner } = tools;
    this.tools = tools;
    this.bar = bar;
    this.earlier = earlier;
    const shrink = ({ index }: FailedRun, text: string) => {
      // A number of runs that was typed takes the place of the session's budget.
      const { shrinkRuns: runs } = options;
      const budget =
        runs === undefined ? { runs: BUDGET_RUNS, work: this.budgets.get(index) } : { runs };
      return runner.shrink({ text, ...budget }, index);
    };
    this.triage = new Triage({
      folder,
      signal: host.interrupted,
      filesOf: (run) => filesOf(run, session),
      shrink: options.shrink === false ? undefined : shrink,
    });
  }

  /** Saves and names the first run of a bug. */
  announce(bug: Bug): void {
    try {
      if (this.isNew(bug)) this.triage.record(bug.first);
    } finally {
      this.tools.reporter.failed?.(bug.first);
    }
  }

  /** Saves, shrinks and shows every bug, and removes no earlier file. Returns how many bugs there are. */
  async show(totals: Totals, before: Progress): Promise<number> {
    const { host, options, reporter, runner } = this.tools;
    this.record(totals, before);
    let cause = host.interrupted.aborted ? undefined : await commonCauseOfRuns(totals, this.tools);
    const families = familiesOf(totals.bugs, ({ smallest }) => smallest, familyOf);
    // The report begins with the common cause.
    const order = [...new Set([cause?.cases[0].bug ?? [], families].flat(2))];
    const ready = new Map<Bug, BugReport>();
    const pool = { width: Math.max(options.jobs, runner.width), stop: () => runner.stop() };
    const verb = options.shrink === false ? 'explaining' : 'shrinking';
    const state = () => ({
      share: ready.size / order.length,
      facts: `${verb} failures: ${ready.size} of ${order.length} done`,
    });
    const showAll = async (): Promise<void> => {
      for await (const [bug, report] of asReady(order, (one) => this.reportOf(one, totals), pool)) {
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
        if (!isShown) reporter.waiting?.(report);
      }
    };
    if (order.length > 0) await whileShowing(this.bar, state, showAll);
    this.smalls.sort((one, other) => one.index - other.index);
    this.reports.sort((one, other) => one.smallest.index - other.smallest.index);
    for (const report of this.reports) {
      if (report.known === null) this.failures.push(report.outcome);
      reporter.bug?.(report);
    }
    return this.reports.length;
  }

  private isNew(bug: Bug): boolean {
    return this.earlier.showing(groupOf(bug)) === undefined;
  }

  /** Puts the shortest run of each new bug on disk before anything is shrunk, and allots the work for that. */
  private record({ bugs, ...search }: Totals, before: Progress): void {
    const { session } = this.tools;
    const fresh = bugs.filter((bug) => this.isNew(bug));
    const budgets = allotShrinkBudgets(
      search,
      fresh.map(({ smallest }) => smallest),
    );
    const resumed = new Map(before.totals.bugs.map((bug) => [groupOf(bug), bug.smallest]));
    for (const [at, bug] of fresh.entries()) {
      this.budgets.set(bug.smallest.index, budgets[at]);
      this.triage.record(bug.smallest);
      for (const run of [bug.first, resumed.get(groupOf(bug)) ?? bug.first]) {
        if (!before.earlier.includes(filesOf(run, session).plan))
          this.triage.replace(run, bug.smallest);
      }
    }
  }

  /** How a bug looks once it is small. */
  private async reportOf(bug: Bug, totals: Totals): Promise<BugReport> {
    const { session, examiner, host } = this.tools;
    const { runs, smallest } = bug;
    const key = bugKeyOfSymptom(smallest);
    const found = {
      signature: bug.signature,
      key,
      runs,
      firstRun: bug.first.index,
      indexes: indexesOf(bug),
      smallest,
    };
    const known = this.earlier.showing(groupOf(bug))?.result.file;
    if (known !== undefined) return { ...found, ...UNSAVED, known };
    const rate = { count: runs, runs: totals.runs - totals.skipped, options: searchText(session) };
    const saved = await this.triage.save(smallest, session.tests ? undefined : rate);
    const report = { ...found, ...saved, known: null, outcome: null };
    const file = saved.shrunk ?? saved.plan;
    if (file === null || host.interrupted.aborted) return report;
    const isSpent = this.budgets.get(smallest.index) === 0;
    const { outcome, signature } = await examiner.examine(file, smallest, isSpent);
    if (bug.key === undefined)
      return {
        ...report,
        outcome,
        signature,
        known: this.earlier.showing(signature)?.result.file ?? null,
      };
    const symptom = outcome && symptomOf(outcome.result, session);
    // Version 0.8.0 named its groups by `bugKeyOfSymptom`.
    if (symptom === null || [groupIn(session, symptom), bugKeyOfSymptom(symptom)].includes(bug.key))
      return { ...report, outcome, signature };
    const instead = outcome?.result.failure?.message ?? 'it passed';
    return {
      ...report,
      problem: saved.problem ?? `when ${file} was repeated, it did not show this bug: ${instead}`,
    };
  }

  private showCommonCause({ cause }: FoundCause, report: BugReport, totals: Totals): void {
    const { folder, reporter } = this.tools;
    const { rule, message } = cause;
    const { failure } = report.outcome?.result ?? {};
    // A shard of an earlier version may have shrunk it to another rule.
    const isOther = rule !== undefined && failure !== undefined && failure.finding?.rule !== rule;
    const file = isOther ? report.plan : (report.shrunk ?? report.plan ?? report.known);
    const statements = statementLines(folder.textOf(file) ?? '');
    const suggestedStage = unrefuted(failure?.suggestedStage, totals);
    const advice = stageAdvice(
      suggestedStage,
      pickTargetOptions(this.tools.options),
      this.tools.commandWith,
    );
    this.commonCause = {
      ...cause,
      ...(advice && { suggestedStage, command: advice.command, hello: undefined }),
      message: isOther ? message : (failure?.message ?? message),
      smallest: { place: file ?? report.smallest.ticket, statements },
    };
    reporter.commonCause?.(this.commonCause);
  }

  /** The first that a bug has, and no run refutes. */
  suggestedStage(totals: Totals): StageSuggestion | undefined {
    const outcomes = this.reports.map(
      ({ outcome, smallest, signature }) =>
        outcome ?? this.earlier.showing(groupIn(this.tools.session, { ...smallest, signature })),
    );
    return outcomes
      .map((outcome) => outcome?.result.failure?.suggestedStage)
      .find((one) => unrefuted(one, totals));
  }

  private async showFamily(all: readonly BugReport[], earlier: readonly string[]): Promise<void> {
    const { session, examiner, folder, reporter } = this.tools;
    for (const { smallest, signature, text } of all)
      this.smalls.push({ index: smallest.index, signature, text });
    const sizes = new Map(all.map((report) => [report.smallest, this.sizeOf(report)]));
    const sizeOf = ({ smallest }: BugReport): number => sizes.get(smallest) ?? 0;
    const nameOf = (report: BugReport): string =>
      groupIn(session, { ...report.smallest, signature: report.signature });
    // Before edition 0.8, bugs that looked like several can have one signature once they are small.
    const kept = partitioned(
      all.toSorted((one, other) => sizeOf(one) - sizeOf(other)),
      nameOf,
    ).map(joined);
    const needed = new Set(kept.filter(({ known }) => known === null).flatMap(filesIn));
    for (const files of all.map(filesIn)) {
      if (files.some((file) => earlier.includes(basename(file)))) continue;
      for (const file of files)
        if (!needed.has(file) && file !== this.commonCause?.smallest.place)
          folder.remove(basename(file));
    }
    const shown: BugReport[] = [];
    for (const report of kept) {
      const { known, outcome } = report;
      const own =
        known === null ? { outcome: outcome && (await examiner.withPage(outcome)) } : UNSAVED;
      shown.push({ ...report, ...own });
    }
    this.reports.push(...shown);
    const settingsOf = (report: BugReport): Settings => {
      const { failure } = (report.outcome ?? this.earlier.showing(nameOf(report)))?.result ?? {};
      const text = folder.textOf(report.known ?? report.shrunk);
      return { needed: failure ? shortFormOf(failure).needs : [], kept: optionsIn(text ?? '') };
    };
    this.bar.hide();
    for (const block of blocksOf(shown, ({ smallest }) => smallest, settingsOf))
      reporter.block?.(block);
  }

  private sizeOf({ shrunk, plan, known }: BugReport): number {
    const text = this.tools.folder.textOf(known ?? shrunk ?? plan);
    return text === null ? Number.MAX_SAFE_INTEGER : statementsIn(text);
  }
}

/** Only bugs of one family can share a block, or turn out to be one. */
function familyOf({ key, smallest }: Bug): string {
  const rule = key === undefined ? undefined : smallest.finding?.rule;
  return JSON.stringify([smallest.property, rule, isAvoidable(smallest)]);
}

/** The first, with the runs of all. */
function joined(reports: readonly BugReport[]): BugReport {
  const runs = reports.reduce((sum, report) => sum + report.runs, 0);
  const indexes = lowestIndexes(reports.flatMap((report) => report.indexes));
  return {
    ...reports[0],
    runs,
    indexes,
    firstRun: Math.min(...reports.map(({ firstRun }) => firstRun)),
  };
}

function filesIn({ plan, shrunk }: BugReport): string[] {
  return [plan, shrunk].flatMap((file) => file ?? []);
}
