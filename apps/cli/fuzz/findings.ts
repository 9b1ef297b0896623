// The scenarios in the folder of a fuzz session: runs those that were there, and saves, shrinks and shows new ones.

import { basename } from 'node:path';
import { BUDGET_RUNS } from '../../../fuzz/index.ts';
import { type Progress, secondsText, whileShowing } from '../../system/progress.ts';
import { commonCauseOfRuns } from './common-cause.ts';
import type { CommonCause } from '../report/common-cause.ts';
import type { Bug, Small, Totals } from './schemas.ts';
import { filesOf } from './session.ts';
import type { Tools } from './run-session.ts';
import { signaturesOf } from './examiner.ts';
import type { BugReport } from './report.ts';
import { failingIn, type SavedOutcome, type SavedRun } from './saved.ts';
import { statementLines, statementsIn } from '../../system/failures/statements.ts';

/** An earlier file shows the bug, so it gets none of its own. */
const UNSAVED = { plan: null, shrunk: null, text: null } as const;

interface Phase {
  readonly what: string;
  readonly done: number;
  readonly all: number;
}

export class Findings {
  /** The scenario of each failure that is not known; null if it has none. */
  readonly failures: (SavedOutcome | null)[] = [];
  readonly smalls: Small[] = [];
  /** The files of earlier fuzz sessions, and what became of them. */
  readonly saved: { readonly file: string; readonly run: SavedRun }[] = [];
  /** The bugs, as they were reported. */
  readonly reports: BugReport[] = [];
  commonCause: CommonCause | undefined;
  savedFailing = 0;
  savedUnreadable = 0;
  private readonly tools: Tools;
  private readonly progress: Progress;
  private readonly started: number;
  private readonly shrinking = { what: 'shrinking failures', done: 0, all: 0 };
  /** A file that shows a bug, by the signature of its failure. */
  private readonly savedAs = new Map<string, string>();

  constructor(tools: Tools, progress: Progress) {
    this.tools = tools;
    this.progress = progress;
    this.started = tools.host.now();
  }

  /** A bug that an earlier fuzz session has saved needs no search. */
  async runEarlier(names: readonly string[]): Promise<void> {
    const { session, examiner, folder, host, reporter } = this.tools;
    for (const [done, name] of names.entries()) {
      if (host.interrupted.aborted) return;
      if (!folder.has(name)) continue;
      const file = folder.shownFile(name);
      const phase = { what: 'running saved scenarios', done, all: names.length };
      const run = await this.during(phase, () => examiner.run(file));
      const outcomes: SavedOutcome[] = [];
      for (const each of run.kind === 'ran' ? run.outcomes : [])
        outcomes.push(await examiner.withPage(each));
      const shown = run.kind === 'ran' ? { ...run, outcomes } : run;
      this.saved.push({ file, run: shown });
      reporter.saved(file, shown);
      if (run.kind === 'unreadable') this.savedUnreadable += 1;
      const failing = failingIn(run);
      if (failing.length > 0) this.savedFailing += 1;
      this.failures.push(...failing);
      for (const signature of signaturesOf(run, session)) {
        if (!this.savedAs.has(signature)) this.savedAs.set(signature, file);
      }
    }
  }

  /** Reports the scenarios of known findings that have come to fail in another way. */
  async showListed(): Promise<void> {
    const { examiner, reporter } = this.tools;
    const outcomes = await examiner.listed();
    for (const file of new Set(outcomes.map(({ result }) => result.file))) {
      const own = outcomes.filter(({ result }) => result.file === file);
      const run = { kind: 'ran', outcomes: own, isListed: true } as const;
      this.saved.push({ file, run });
      reporter.saved(file, run);
      this.savedFailing += 1;
      this.failures.push(...own);
    }
  }

  /** Saves, shrinks and shows every bug, and removes no `earlier` file. Returns how many bugs there are. */
  async show(totals: Totals, earlier: readonly string[]): Promise<number> {
    const { examiner, folder, reporter } = this.tools;
    const { bugs } = totals;
    this.shrinking.all = bugs.filter(({ signature }) => !this.savedAs.has(signature)).length;
    const first = await this.showCommonCause(totals);
    await this.saveAll(
      bugs.filter((bug) => bug !== first?.bug && !this.savedAs.has(bug.signature)),
    );
    const reports: BugReport[] = [];
    const phase = { what: 'explaining failures', done: 0, all: bugs.length };
    await this.during(phase, async () => {
      for (const bug of bugs)
        phase.done = reports.push(bug === first?.bug ? first.report : await this.reportOf(bug));
    });
    this.smalls.push(
      ...reports.map(({ smallest: { index }, signature, text }) => ({ index, signature, text })),
    );
    const kept = this.distinct(reports);
    const needed = new Set(kept.filter(({ known }) => known === null).flatMap(filesIn));
    if (first?.file) needed.add(first.file);
    // A plan may fail in another way than its shrunk form, and stays with it all the same.
    const isEarlier = (file: string): boolean => earlier.includes(basename(file));
    for (const files of reports.map(filesIn)) {
      if (files.some(isEarlier)) continue;
      for (const file of files) if (!needed.has(file)) folder.remove(basename(file));
    }
    for (const report of kept) {
      const { outcome, known } = report;
      if (known === null) this.failures.push(outcome);
      const shown =
        known === null
          ? { ...report, outcome: outcome && (await examiner.withPage(outcome)) }
          : { ...report, ...UNSAVED, outcome: null };
      this.reports.push(shown);
      reporter.bug(shown);
    }
    return kept.length;
  }

  /** Comes before the other bugs are shrunk, which can take long. Returns the bug that it shows, and its file. */
  private async showCommonCause(totals: Totals) {
    const { folder, host, reporter } = this.tools;
    if (host.interrupted.aborted) return undefined;
    const found = await commonCauseOfRuns(totals, this.tools);
    if (found === undefined) return undefined;
    const [{ bug }] = found.cases;
    if (!this.savedAs.has(bug.signature)) await this.saveAll([bug]);
    const report = await this.reportOf(bug);
    const { rule, message } = found.cause;
    const { failure } = report.outcome?.result ?? {};
    // Shrinking keeps the property, but not always the rule.
    const isOther = rule !== undefined && failure !== undefined && failure.finding?.rule !== rule;
    const file = isOther ? report.plan : (report.shrunk ?? report.plan ?? report.known);
    const statements = statementLines(folder.textOf(file) ?? '');
    this.commonCause = {
      ...found.cause,
      message: isOther ? message : (failure?.message ?? message),
      smallest: { place: file ?? bug.smallest.ticket, statements },
    };
    reporter.commonCause?.(this.commonCause);
    return { bug, report, file };
  }

  private async saveAll(bugs: readonly Bug[]): Promise<void> {
    const { session, folder, host, options, reporter, runner } = this.tools;
    const plans = bugs.flatMap(({ smallest }) => {
      const { plan: text, property, index } = smallest;
      return text === null ? [] : [{ text, property, index, names: filesOf(smallest, session) }];
    });
    for (const { text, names } of plans) folder.keep(names.plan, text);
    // Without a property, the implementation did not answer, and each candidate would wait as long.
    const open = plans.filter(
      ({ names, property }) => !folder.has(names.shrunk) && property !== 'stalled',
    );
    this.shrinking.done += bugs.length - open.length;
    if (options.shrink === false || open.length === 0 || host.interrupted.aborted) return;
    reporter.shrinking(open.length);
    const shrink = async ({ text, names, index }: (typeof plans)[number]): Promise<void> => {
      if (host.interrupted.aborted) return;
      const shrunk = await runner.shrink({ text, runs: options.shrinkRuns ?? BUDGET_RUNS }, index);
      if (shrunk !== null) folder.keep(names.shrunk, shrunk);
      this.shrinking.done += 1;
    };
    await this.during(this.shrinking, () => Promise.all(open.map(shrink)));
  }

  /** Shows the progress of a phase, whose `done` the work may raise. */
  private during<Result>(phase: Phase, work: () => Promise<Result>): Promise<Result> {
    const state = () => {
      const { what, done, all } = phase;
      const time = secondsText(this.tools.host.now() - this.started);
      return { share: done / all, facts: `${what}: ${done} of ${all} done, ${time}` };
    };
    return phase.all === 0 ? work() : whileShowing(this.progress, state, work);
  }

  /** How a bug looks once it is small. */
  private async reportOf(bug: Bug): Promise<BugReport> {
    const { session, examiner, folder, host } = this.tools;
    const { signature, runs, smallest } = bug;
    const names = filesOf(smallest, session);
    const [plan, shrunk] = [names.plan, names.shrunk].map((name) =>
      folder.has(name) ? folder.shownFile(name) : null,
    ) as [string | null, string | null];
    const found = { signature, runs, firstRun: bug.first.index, smallest };
    const report = {
      ...found,
      plan,
      shrunk,
      text: folder.textOf(shrunk),
      known: null,
      outcome: null,
    };
    const known = this.savedAs.get(signature);
    if (known !== undefined) return { ...report, ...UNSAVED, known };
    const file = shrunk ?? plan;
    if (file === null || host.interrupted.aborted) return report;
    const small = await examiner.examine(file, bug);
    return { ...report, ...small, known: this.savedAs.get(small.signature) ?? null };
  }

  /**
   * Bugs that looked like several may fail in the same way once they are small. Of those the smallest is kept, with the
   * runs of all.
   */
  private distinct(reports: readonly BugReport[]): BugReport[] {
    const sized = reports.map((report) => {
      const text = this.tools.folder.textOf(report.shrunk ?? report.plan) ?? '';
      return { report, size: statementsIn(text) || Infinity };
    });
    const kept = new Map<string, BugReport>();
    for (const { report } of sized.sort((a, b) => (a.size < b.size ? -1 : 1))) {
      const { signature, runs, firstRun } = report;
      const same = kept.get(signature) ?? { ...report, runs: 0 };
      const first = Math.min(same.firstRun, firstRun);
      kept.set(signature, { ...same, runs: same.runs + runs, firstRun: first });
    }
    return [...kept.values()].sort((a, b) => a.smallest.index - b.smallest.index);
  }
}

function filesIn({ plan, shrunk }: BugReport): string[] {
  return [plan, shrunk].flatMap((file) => file ?? []);
}
