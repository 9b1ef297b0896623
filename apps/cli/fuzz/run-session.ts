// The course of a fuzz session, wherever its runs are made: saved scenarios first, then the runs, then their bugs.

import { SILENCE } from '../../system/execute.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { FailureFolder } from '../../system/failures/folder.ts';
import type { Host } from '../../system/host.ts';
import {
  createProgress,
  type Progress as Bar,
  speedText,
  timeLeftText,
} from '../../system/progress.ts';
import {
  checkAdapterLine,
  counted,
  grouped,
  type TestTargetOptions,
  pickTargetOptions,
  usedWaivers,
} from '../../../sim/view/index.ts';
import { idleWaiverNotes } from '../report/option-notes.ts';
import { type ShownWarning, shownWarning } from '../report/warnings.ts';
import type { Ending, FuzzSession, Progress, Summary, Totals } from './schemas.ts';
import { type FuzzSessionFolder, replayIdIn } from './session.ts';
import { isMissing, missingIn, rulesIn } from './coverage.ts';
import { EarlierFiles } from './saved/earlier-files.ts';
import type { Examiner } from './examiner.ts';
import { Findings } from './findings.ts';
import type { FuzzOptions } from './options.ts';
import type { FuzzReporter, FuzzSessionSummary } from './reports/report.ts';
import { withSample } from './progress/resume.ts';
import { risesOf, unratedIn } from './known/rises.ts';
import { makeRuns, type Runner } from './runs.ts';
import { isLast, joined, type VariantSource } from './summary.ts';
import { groupOf } from './totals.ts';
import { momentsIn } from './variants/moments.ts';
import { stageAdvice } from '../report/suggested-stage.ts';

/** What a fuzz session works with. */
export interface Tools {
  readonly session: FuzzSession;
  readonly options: FuzzOptions;
  readonly host: Host;
  readonly folder: FuzzSessionFolder;
  readonly reporter: FuzzReporter;
  readonly runner: Runner;
  readonly examiner: Examiner;
  /** Where the progress is kept. */
  readonly journal: Pick<FuzzSessionFolder, 'saveProgress' | 'forgetProgress'>;
  /** The command that goes on with it. */
  readonly command: string;
  /** The command that makes its runs with other options. */
  readonly commandWith: (tested: TestTargetOptions) => string;
  /**
   * Only if the session repeats tests: the source of its runs, unless shards have made them, and
   * the command that makes all of these runs.
   */
  readonly variants?: VariantSource | undefined;
  readonly commandForAll?: string | undefined;
  /** For a shard: saves what it came to, and returns the name of the file. */
  readonly saveShard?: ((ending: Ending) => string) | undefined;
}

/** Every step can be repeated: what was finished before an interruption is found done. */
export async function runSession(tools: Tools, before: Progress): Promise<ExitStatus> {
  const { session, command, examiner, host, journal, options, reporter, runner } = tools;
  const bar = await createProgress(host);
  const begun = host.now();
  const earlier = new EarlierFiles(tools, bar);
  const findings = new Findings(tools, bar, earlier);
  const isShard = options.shard !== undefined;
  journal.saveProgress(before);
  // What concerns the whole fuzz session is left to `merge`.
  if (!isShard) await earlier.runSaved(before.earlier);
  const started = host.now();
  const { summary, elapsedMs } = await search(tools, before, bar, findings);
  const searched = host.now();
  const { totals, different } = summary;
  await earlier.recheck(totals);
  await earlier.showListed();
  const bugs = await findings.show(totals, before);
  const { failing: savedFailing } = earlier;
  const { smalls } = findings;
  await examiner.searched?.(totals);
  const risen = isShard ? [] : await risesOf(totals, tools);
  const missing = missingIn(session, totals, examiner.reach);
  const uncovered = isShard ? { ...missing, reason: 'in a shard' } : missing;
  const isUncovered = session.coverage && uncovered.reason === null && isMissing(uncovered);
  if (session.coverage) reporter.coverage(totals, uncovered);
  const interrupted = host.interrupted.aborted;
  const isListed =
    !interrupted && examiner.list([...earlier.failures, ...findings.failures], totals);
  const known = examiner.knownSummary(totals);
  const status = statusOf({
    interrupted,
    internal: different.length > 0,
    failed:
      isUncovered ||
      (risen.length > 0 && known?.recorded === undefined) ||
      earlier.failingOnOtherSeeds > 0 ||
      (totals.failed + savedFailing > 0 && !isListed),
    usage: earlier.unreadable > 0 || isEmpty(totals),
  });
  const waivers = usedWaivers(totals.waived ?? {}, examiner.reach.waivers);
  const optionNotes = isShard ? [] : idleWaiverNotes(session.waive ?? [], waivers);
  const ending: FuzzSessionSummary = {
    session,
    command,
    totals,
    interrupted,
    status,
    bugs,
    savedFailing,
    milliseconds: Math.round((runner.milliseconds ?? 0) + host.now() - begun),
    searchMilliseconds: Math.round(runner.milliseconds ?? searched - started),
    different: different.length,
    runsHere: totals.runs - before.totals.runs,
    moments:
      session.tests && momentsIn(session.tests, totals, isShard ? undefined : tools.commandForAll),
    gaps: totals.gaps,
    rules: rulesIn(totals, examiner.reach),
    failOn: session.failOn ?? 'convention',
    stage: session.stage,
    suggestedStage: stageAdvice(
      findings.suggestedStage(totals),
      pickTargetOptions(tools.options),
      tools.commandWith,
    ),
    ruleWarnings: warningsIn(totals, tools),
    waivers,
    ...(optionNotes.length > 0 && { optionNotes }),
    nextStep: examiner.reach.nextStep,
    commonCause: findings.commonCause,
    knownFindings: known && {
      ...known,
      ...unratedIn(known, totals, tools),
      ...(risen.length > 0 && { risen }),
    },
    shardFile: interrupted
      ? undefined
      : tools.saveShard?.({ summary, smalls, elapsedMs: elapsedMs + host.now() - searched }),
  };
  let overview: string | undefined;
  try {
    if (options.html !== undefined) {
      const { writeSessionOverview } = await import('./reports/overview.ts');
      overview = writeSessionOverview(
        options.html,
        ending,
        { reports: findings.reports, saved: earlier.runs },
        tools,
      );
    }
  } finally {
    reporter.end({ ...ending, overview });
  }
  if (!interrupted) journal.forgetProgress();
  if (status === EXIT.usage && isEmpty(totals)) throw nothingTested(totals, options);
  return status;
}

/** Makes the runs that are left, and reports each new way to fail. */
async function search(
  tools: Tools,
  before: Progress,
  bar: Bar,
  findings: Findings,
): Promise<Omit<Ending, 'smalls'>> {
  const { session, options, host, journal, reporter, runner } = tools;
  const { bail = false, range, timeMs } = options;
  const wanted = range.to - range.from;
  const started = host.now();
  const elapsed = (): number => before.elapsedMs + host.now() - started;
  let summary: Summary = { totals: before.totals, different: before.different };
  let { samples = [] } = before;
  const from = range.from + before.totals.runs;
  const order = {
    runner,
    bail,
    range: { from, to: isLast(summary, bail) ? from : range.to },
    totals: () => summary.totals,
    isOver: () => elapsed() >= timeMs,
    signal: host.interrupted,
  };
  const count = (made: Summary): void => {
    const old = new Set(summary.totals.bugs.map(groupOf));
    const found = made.totals.bugs.filter((bug) => !old.has(groupOf(bug)));
    if (found.length + made.different.length > 0) bar.hide();
    for (const bug of found) findings.announce(bug);
    samples = withSample(samples, range.from + summary.totals.runs, made);
    summary = joined(summary, withoutFirstPlans(made));
    const { totals, different } = summary;
    for (const run of made.different) reporter.differed(replayIdIn(session, run.index), run);
    journal.saveProgress({ ...before, totals, different, samples, elapsedMs: elapsed() });
    show();
  };
  const show = (): void => {
    const { totals } = summary;
    bar.update(Math.max(totals.runs / wanted, elapsed() / timeMs), () =>
      [
        wanted === Infinity
          ? counted(totals.runs, 'run')
          : `${grouped(totals.runs)} of ${counted(wanted, 'run')}`,
        ...(timeMs === Infinity ? [] : [timeLeftText(timeMs - elapsed())]),
        speedText(totals.runs - before.totals.runs, host.now() - started),
        ...(runner.state === undefined ? [] : [runner.state]),
        ...(totals.failed === 0 ? [] : [`${grouped(totals.failed)} failed`]),
      ].join(', '),
    );
  };
  // One run on a server can take long.
  const timer = setInterval(show, 1_000);
  await makeRuns(order, count).finally(() => {
    clearInterval(timer);
    bar.hide();
  });
  if (summary.isSilent) host.err.write(`${SILENCE}\n`);
  return { summary, elapsedMs: elapsed() };
}

/** A test with one more fault has no replay id, so it is saved, in a folder that later fuzz sessions do not run. */
function warningsIn({ warnings = [] }: Totals, tools: Tools): ShownWarning[] {
  const { session, options, variants, folder, host } = tools;
  const replay = { file: '', seed: null, line: null, name: null, tested: options };
  const examples = new FailureFolder(folder.shownFile('warnings'), host.folder);
  return warnings.map((one) => {
    if (session.tests === undefined)
      return shownWarning(one, { ...replay, ticket: replayIdIn(session, one.index) });
    const name = examples.freeName(`${session.seed}.${one.index}-${session.tests.checksum}.raft`);
    const text = variants?.at(one.index).text;
    if (text !== undefined) examples.save(name, text);
    return shownWarning(one, { ...replay, file: examples.shownFile(name) });
  });
}

/** The first status that applies. */
function statusOf(facts: Record<Exclude<keyof typeof EXIT, 'ok'>, boolean>): ExitStatus {
  const order = ['interrupted', 'internal', 'failed', 'usage'] as const;
  return EXIT[order.find((name) => facts[name]) ?? 'ok'];
}

/** A known panic at every start tests as little as a refusal. */
function isEmpty({ runs, skipped, accepted, ticks }: Totals): boolean {
  return skipped === runs || (skipped + accepted === runs && ticks === 0);
}

function nothingTested({ runs }: Totals, options: FuzzOptions): UsageError {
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

/** Those are on disk by now, and the progress is written again after each range. */
function withoutFirstPlans(summary: Summary): Summary {
  const bugs = summary.totals.bugs.map((bug) => ({ ...bug, first: { ...bug.first, plan: null } }));
  return { ...summary, totals: { ...summary.totals, bugs } };
}
