// The steps of a fuzz session, wherever its runs are made: run the saved scenarios, make the runs,
// and then shrink and report the bugs.

import { REPEATED_TIMEOUTS_MESSAGE } from '../../../system/runs/execute.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import { FailureFolder } from '../../../bugs/failures/folder.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import {
  createProgressDisplay,
  type ProgressDisplay,
  speedText,
  timeLeftText,
} from '../../../system/common/progress.ts';
import { counted, grouped, usedWaivers } from '../../../../sim/view/index.ts';
import {
  checkAdapterLine,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../../command-line/index.ts';
import { unusedWaiverNotes, bundledKnownBugsNotes } from '../report/option-notes.ts';
import { type WarningWithCommand, warningWithCommand } from '../report/warnings.ts';
import type {
  SessionResults,
  FuzzSession,
  SessionProgress,
  RunRangeSummary,
  FuzzTotals,
} from '../session/schemas.ts';
import type { FuzzSessionFolder } from './session.ts';
import { replayIdAt } from '../session/run-ids.ts';
import { isCoverageMissing, missingCoverageIn, ruleCoverageIn } from './coverage.ts';
import { PreviouslySavedScenarios } from './saved/earlier-files.ts';
import type { SavedAndKnownBugChecker } from './bug-checker.ts';
import { SessionBugs } from './findings.ts';
import type { FuzzOptions } from './options.ts';
import type { FuzzReporter, FuzzSessionSummary } from './reports/report.ts';
import { lacksSuccess, missedSometimes } from './reports/service-lines.ts';
import { withSampledRuns } from './progress/resume.ts';
import { findRateIncreases, missingRatesAdvice } from './known/rises.ts';
import { makeRuns, type RangeExecutor } from './runs.ts';
import { endsSession, joinedSummaries, type FaultedTestSource } from './summary.ts';
import { groupKeyOfBug } from '../session/totals.ts';
import { countInjectionPoints } from './injection-points.ts';
import { stageAdvice } from '../report/suggested-stage.ts';

/** The settings and services that every step of a fuzz session uses. */
export interface SessionContext {
  readonly session: FuzzSession;
  readonly options: FuzzOptions;
  readonly host: CommandHost;
  readonly folder: FuzzSessionFolder;
  readonly reporter: FuzzReporter;
  /** Whether the runs were made by shards, which `merge` combines. */
  readonly isMerged?: true;
  readonly executor: RangeExecutor;
  readonly bugChecker: SavedAndKnownBugChecker;
  /** Saves the fuzz session's progress for resuming, and deletes it at the end. */
  readonly progressStore: Pick<FuzzSessionFolder, 'saveProgress' | 'forgetProgress'>;
  /** The command that resumes the session. */
  readonly command: string;
  /** Builds this session's command line with other target options, such as another `--stage`. */
  readonly commandWith: (tested: TestTargetOptions) => string;
  /**
   * For `fuzz FILE`: gives each run's test with its added fault. Absent if shards made the runs.
   */
  readonly variants?: FaultedTestSource | undefined;
  readonly commandForAll?: string | undefined;
  /** For a shard: saves its results, and returns the name of the file. */
  readonly saveShard?: ((ending: SessionResults) => string) | undefined;
}

/**
 * Runs or resumes a fuzz session. Each step skips the work that was done before an interruption.
 */
export async function runSession(
  context: SessionContext,
  before: SessionProgress,
): Promise<ExitStatus> {
  const { session, command, bugChecker, host, progressStore, options, reporter, executor } =
    context;
  const bar = await createProgressDisplay(host);
  const begun = host.now();
  const earlier = new PreviouslySavedScenarios(context, bar);
  const findings = new SessionBugs(context, bar, earlier);
  const isShard = options.shard !== undefined;
  progressStore.saveProgress(before);
  // A shard does not run the saved scenarios. `merge` runs them once for the whole session.
  if (!isShard) await earlier.runSaved(before.earlier);
  const started = host.now();
  const { summary, elapsedMs } = await makeRemainingRuns(context, before, bar, findings);
  const searched = host.now();
  const { totals, different } = summary;
  await earlier.recheck(totals);
  await earlier.showListed();
  const bugs = await findings.show(totals, before);
  const { failing: savedFailing } = earlier;
  await bugChecker.searched?.(totals);
  const risen = isShard ? [] : await findRateIncreases(totals, context);
  const missing = missingCoverageIn(session, totals, bugChecker.reach);
  const uncovered = isShard ? { ...missing, reason: 'in a shard' } : missing;
  const isUncovered = session.coverage && uncovered.reason === null && isCoverageMissing(uncovered);
  if (session.coverage) reporter.coverage(totals, uncovered);
  const interrupted = host.interrupted.aborted;
  const isListed =
    !interrupted && bugChecker.list([...earlier.failures, ...findings.failures], totals);
  const known = bugChecker.knownSummary(totals);
  const status = exitStatusOf({
    interrupted,
    internal: different.length > 0,
    failed:
      isUncovered ||
      lacksSuccess(totals, session, isShard) ||
      missedSometimes(totals, session, isShard).length > 0 ||
      (risen.length > 0 && known?.recorded === undefined) ||
      earlier.failingOnOtherSeeds > 0 ||
      (totals.failed + savedFailing > 0 && !isListed),
    usage: earlier.unreadable > 0 || hasTestedNothing(totals),
  });
  const waivers = usedWaivers(totals.waived ?? {}, bugChecker.reach.waivers);
  const mayBeListed = session.known === undefined && bugs + savedFailing > 0;
  const isMerged = isShard || context.isMerged === true;
  const optionNotes = [
    ...(isShard ? [] : unusedWaiverNotes(session.waive ?? [], waivers)),
    ...(mayBeListed ? bundledKnownBugsNotes(session.implementation, host.folder, isMerged) : []),
  ];
  const ending: FuzzSessionSummary = {
    session,
    command,
    totals,
    interrupted,
    status,
    bugs,
    lastNewBugRun: findings.lastDiscovery(),
    savedFailing,
    milliseconds: Math.round((executor.milliseconds ?? 0) + host.now() - begun),
    searchMilliseconds: Math.round(executor.milliseconds ?? searched - started),
    different: different.length,
    runsHere: totals.runs - before.totals.runs,
    injectionPoints:
      session.tests &&
      countInjectionPoints(session.tests, totals, isShard ? undefined : context.commandForAll),
    gaps: totals.gaps,
    rules: ruleCoverageIn(totals, bugChecker.reach),
    failOn: session.failOn ?? 'convention',
    stage: session.stage,
    suggestedStage: stageAdvice(
      findings.suggestedStage(totals),
      pickTargetOptions(context.options),
      context.commandWith,
    ),
    ruleWarnings: ruleWarningsWithCommands(totals, context),
    waivers,
    ...(optionNotes.length > 0 && { optionNotes }),
    nextStep: bugChecker.reach.nextStep,
    commonCause: findings.commonCause,
    knownFindings: known && {
      ...known,
      ...missingRatesAdvice(known, totals, context),
      ...(risen.length > 0 && { risen }),
    },
    shardFile: interrupted
      ? undefined
      : context.saveShard?.({
          summary,
          smalls: findings.shrunkRuns,
          elapsedMs: elapsedMs + host.now() - searched,
        }),
  };
  let overview: string | undefined;
  try {
    if (options.html !== undefined) {
      const { writeSessionOverview } = await import('./reports/overview.ts');
      overview = writeSessionOverview(
        options.html,
        ending,
        { reports: findings.reports, saved: earlier.runs },
        context,
      );
    }
  } finally {
    reporter.end({ ...ending, overview });
  }
  if (!interrupted) progressStore.forgetProgress();
  if (status === EXIT_STATUS.usage && hasTestedNothing(totals))
    throw nothingTestedError(totals, options);
  return status;
}

/** Makes the remaining runs, and announces each new bug. */
async function makeRemainingRuns(
  context: SessionContext,
  before: SessionProgress,
  bar: ProgressDisplay,
  findings: SessionBugs,
): Promise<Omit<SessionResults, 'smalls'>> {
  const { session, options, host, progressStore, reporter, executor } = context;
  const { bail = false, range, timeMs } = options;
  const wanted = range.to - range.from;
  const started = host.now();
  const elapsed = (): number => before.elapsedMs + host.now() - started;
  let summary: RunRangeSummary = { totals: before.totals, different: before.different };
  let { samples = [] } = before;
  const from = range.from + before.totals.runs;
  const order = {
    executor,
    bail,
    range: { from, to: endsSession(summary, bail) ? from : range.to },
    totals: () => summary.totals,
    isOver: () => elapsed() >= timeMs,
    signal: host.interrupted,
  };
  const count = (made: RunRangeSummary): void => {
    const old = new Set(summary.totals.bugs.map(groupKeyOfBug));
    const found = made.totals.bugs.filter((bug) => !old.has(groupKeyOfBug(bug)));
    if (found.length + made.different.length > 0) bar.hide();
    for (const bug of found) findings.announce(bug);
    samples = withSampledRuns(samples, range.from + summary.totals.runs, made);
    summary = joinedSummaries(summary, withoutFirstRecordedRuns(made));
    const { totals, different } = summary;
    for (const run of made.different) reporter.differed(replayIdAt(session, run.index), run);
    progressStore.saveProgress({ ...before, totals, different, samples, elapsedMs: elapsed() });
    show();
  };
  /** By the time limit, or else by the speed of the runs so far, whichever ends the search first. */
  const timeLeft = (): string[] => {
    const { runs } = summary.totals;
    const made = runs - before.totals.runs;
    const byRuns = made === 0 ? Infinity : ((host.now() - started) / made) * (wanted - runs);
    const byTime = timeMs - elapsed();
    if (byRuns < byTime) return [`about ${timeLeftText(byRuns)}`];
    return byTime === Infinity ? [] : [timeLeftText(byTime)];
  };
  const show = (): void => {
    const { totals } = summary;
    bar.update(Math.max(totals.runs / wanted, elapsed() / timeMs), () =>
      [
        wanted === Infinity
          ? counted(totals.runs, 'run')
          : `${grouped(totals.runs)} of ${counted(wanted, 'run')}`,
        ...timeLeft(),
        speedText(totals.runs - before.totals.runs, host.now() - started),
        ...(executor.state === undefined ? [] : [executor.state]),
        ...(totals.failed === 0 ? [] : [`${grouped(totals.failed)} failed`]),
      ].join(', '),
    );
  };
  // Refresh the progress on a timer too, because one run on a server can take long.
  const timer = setInterval(show, 1_000);
  await makeRuns(order, count).finally(() => {
    clearInterval(timer);
    bar.hide();
  });
  if (summary.isSilent) host.err.write(`${REPEATED_TIMEOUTS_MESSAGE}\n`);
  return { summary, elapsedMs: elapsed() };
}

/**
 * Returns the rule warnings, each with a command that reproduces it. A run of `fuzz FILE` has no
 * replay id, so its scenario is saved in the `warnings` subfolder, which later sessions do not run.
 */
function ruleWarningsWithCommands(
  { warnings = [] }: FuzzTotals,
  context: SessionContext,
): WarningWithCommand[] {
  const { session, options, variants, folder, host } = context;
  const replay = { file: '', seed: null, line: null, name: null, tested: options };
  const examples = new FailureFolder(folder.shownFile('warnings'), host.folder);
  return warnings.map((one) => {
    if (session.tests === undefined)
      return warningWithCommand(one, { ...replay, replayId: replayIdAt(session, one.index) });
    const name = examples.freeName(`${session.seed}.${one.index}-${session.tests.checksum}.raft`);
    const text = variants?.at(one.index).text;
    if (text !== undefined) examples.save(name, text);
    return warningWithCommand(one, { ...replay, file: examples.shownFile(name) });
  });
}

/** The exit status for the most severe of the conditions that are true. */
function exitStatusOf(facts: Record<Exclude<keyof typeof EXIT_STATUS, 'ok'>, boolean>): ExitStatus {
  const order = ['interrupted', 'internal', 'failed', 'usage'] as const;
  return EXIT_STATUS[order.find((name) => facts[name]) ?? 'ok'];
}

/** Whether nothing was tested: every run was skipped, or ended in a known panic at its start. */
function hasTestedNothing({ runs, skipped, accepted, ticks }: FuzzTotals): boolean {
  return skipped === runs || (skipped + accepted === runs && ticks === 0);
}

function nothingTestedError({ runs }: FuzzTotals, options: FuzzOptions): UsageError {
  if (runs === 0) {
    return new UsageError(
      'the time was over before a run had ended, so nothing was tested',
      'allow more time with --minutes; with --queue, start the workers first',
    );
  }
  return new UsageError(
    'every run was skipped or ended at its start, so nothing was tested',
    `the report says why; to check the adapter, type ${checkAdapterLine(options)}`,
  );
}

/**
 * Drops the recorded scenario of each bug's first run from a summary. That scenario is already
 * saved, and would otherwise be rewritten into the progress file after each range of runs.
 */
function withoutFirstRecordedRuns(summary: RunRangeSummary): RunRangeSummary {
  const bugs = summary.totals.bugs.map((bug) => ({ ...bug, first: { ...bug.first, plan: null } }));
  return { ...summary, totals: { ...summary.totals, bugs } };
}
