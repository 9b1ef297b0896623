// `whitewater replay`: repeats the run of a seed or a replay id with its trace, and optionally
// saves it as a scenario.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { nameOf } from '../../../sim/index.ts';
import { createAdapterCallSaver } from '../../system/adapter/calls.ts';
import { resetStderrFile } from '../../system/adapter/stderr-file.ts';
import { loadEngine } from '../../engine/load.ts';
import type { EngineOptions } from '../../system/runs/engine.ts';
import { withFailureCause, runToEnd, executeAttempt } from '../../system/runs/execute.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { saveOutput } from '../../system/files/save-output.ts';
import { checkedOutputPath } from '../../system/files/target.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { rerunAsScenario } from '../../system/page/carry.ts';
import { createFailurePageWriter } from '../../system/page/keep.ts';
import { createProgressDisplay } from '../../system/common/progress.ts';
import { printable } from '../../../sim/view/index.ts';
import { pickTargetOptions } from '../../command-line/index.ts';
import { caveatLines } from '../shared/report/account.ts';
import { findCauseWithAnnouncement, reportsBeforeCauseSearch } from '../shared/report/announce.ts';
import { bundledKnownBugsNotes } from '../shared/report/option-notes.ts';
import { openOutputFile } from '../shared/report/outputs.ts';
import type { TestOutcome } from '../shared/report/reporter.ts';
import { type TraceOptions, type ReportOptions, printsText } from '../shared/common/run-options.ts';
import { ResultTotals } from '../shared/testing/tally.ts';
import { TraceDispatcher } from '../shared/testing/tracing.ts';
import { resolveSeedOrReplayId, runSpecIfSeed } from '../shared/fuzzing/named-run.ts';
import type { RawRandomRunOptions } from '../shared/fuzzing/options.ts';
import { ReplayReport } from './report.ts';
import { replayFlagsText } from '../shared/fuzzing/run-seed.ts';
import { saveRunAsScenario } from './saved-run.ts';
import { countStatements } from '../../bugs/failures/statements.ts';

/** The options of `replay` as typed on the command line. */
export interface RawReplayOptions
  extends TraceOptions, EngineOptions, RawRandomRunOptions, ReportOptions {
  readonly verbose?: boolean | undefined;
  readonly anyway?: boolean | undefined;
  readonly html?: string | undefined;
  readonly save?: string | undefined;
  readonly replOnFailure?: boolean | undefined;
}

/** Runs `whitewater replay`: repeats the random run whose seed or replay id is `word`. */
export async function replayCommand(
  word: string,
  typed: RawReplayOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const given = word.trim();
  const ofSeed = runSpecIfSeed(given, typed);
  const target =
    typed.save === undefined
      ? null
      : checkedOutputPath(typed.save, {
          option: '--save',
          folder: host.folder,
          writes: 'scenario',
        });
  const saveCalls = createAdapterCallSaver(typed, host);
  resetStderrFile(typed, host.folder);
  using engine = await loadEngine({ ...typed, verifiesLater: true }, host.folder);
  const { spec, warnings, finish, currentIdOf } = resolveSeedOrReplayId(given, typed, engine, host);
  // A printed trace cannot be taken back. So first make the run without a trace, and check whether
  // the known bugs that the run matches are fixed, because that would change where the run ends.
  await engine.known?.settled(
    () => runToEnd(engine.runner.startRandom(spec), host.interrupted, {}),
    host.interrupted,
  );
  const attempt = engine.runner.attemptRandom(spec, { trace: true });
  const { run } = attempt;
  const { test } = run;
  const keepPage = await createFailurePageWriter(typed, engine, host);
  const report = new ReplayReport(spec, typed, engine, host);
  const { implementation } = engine;
  const traced =
    typed.traceOut === undefined ? undefined : openOutputFile(typed.traceOut, '--trace-out', host);
  const tally = new ResultTotals(host);
  const tracing = new TraceDispatcher(test, typed, report.live, traced?.output);
  const result = await executeAttempt(engine, attempt, host.interrupted, tracing.listener(host));
  const replayId = finish(result);
  const replay = {
    file: test.file,
    seed: null,
    line: null,
    name: null,
    replayId,
    tested: typed,
  };
  const progress = await createProgressDisplay(host);
  const known = engine.known?.match(result);
  const { interrupted } = host;
  // The id dates the saved run. A failure has now been seen with this release. A run that passes keeps the typed
  // id, so that its file goes on saying if it may not be the run that failed.
  const savedId = result.failure === undefined ? replayId : currentIdOf(result);
  const plan = (): string => run.planText([`replay id ${savedId}`]);
  const isNews = result.failure !== undefined && known?.isAccepted !== true;
  // The text's suggested commands use the typed seed, which is shorter. `--verbose` shows the replay id.
  const shown =
    ofSeed === undefined || typed.verbose === true || typed.anyway === true
      ? replay
      : { ...replay, seedOptions: replayFlagsText(spec, typed), replayId: spec.seed };
  const outcomeOf = (ended: TestResult, { sources }: TestCase): TestOutcome => ({
    warnings,
    codeChanged: host.codeChanged?.(),
    known,
    result: ended,
    sources,
    path: tracing.path,
    replay,
  });
  const isReported = reportsBeforeCauseSearch(typed);
  const explain: Parameters<typeof saveRunAsScenario>[3] = (
    on,
    failed,
    ended,
    reported = ended,
  ) => {
    if (!printsText(typed)) return withFailureCause(on, failed, ended, interrupted, progress);
    if (isReported) report.live.failing?.({ ...outcomeOf(reported, failed), replay: shown });
    return findCauseWithAnnouncement(on, failed, ended, { host, progress, isReported });
  };
  const saved = isNews
    ? await saveRunAsScenario({ plan: plan(), result, file: typed.save }, engine, host, explain)
    : undefined;
  // The saved scenario has different line numbers from the random run's own text. The file of
  // `--trace-out` holds the run's own text, so that file needs a result with the run's line
  // numbers.
  const drawing = { ...engine, runner: engine.runner.forSpec(spec) };
  let own = result;
  if (isNews && saved === undefined) own = await explain(drawing, test, result);
  else if (isNews && traced !== undefined)
    own = await withFailureCause(drawing, test, result, interrupted, progress);
  const outcome = outcomeOf(saved?.result ?? own, saved?.test ?? test);
  progress.hide();
  tracing.end(own, replay, engine);
  traced?.close();
  tally.countRun(outcome);
  tally.count(outcome);
  let paged: TestOutcome['replay'] | undefined;
  if (keepPage !== undefined && result.failure !== undefined) {
    const finished = saved ?? (await rerunAsScenario(run, replay, engine, interrupted));
    paged = await keepPage({ ...finished, replay, warnings });
  }
  report.tested(
    { ...outcome, replay: paged ?? replay },
    { ...outcome, replay: paged ?? shown },
    savedId === given ? undefined : savedId,
  );
  if (typed.save !== undefined && target !== null && !interrupted.aborted) {
    const text = plan();
    saveOutput(typed.save, 'scenario', text, host.folder);
    report.saved(typed.save, countStatements(text));
  }
  await saveCalls?.((raft) => engine.runner.startRandom(spec, { raft }));
  const library = isNews && !engine.known && implementation ? nameOf(implementation) : undefined;
  const optionNotes = bundledKnownBugsNotes(library, host.folder);
  const caveats = { knownFindings: engine.known?.summary({}), optionNotes };
  for (const line of caveatLines({ gaps: [], ...caveats })) host.err.write(`${printable(line)}\n`);
  const summary = { ...tally.summary(1, interrupted.aborted), ...caveats, runTwice: false };
  const status = result.skipped === undefined ? summary.status : EXIT_STATUS.usage;
  report.end({ ...summary, stage: spec.stage, status });
  if (result.skipped !== undefined)
    throw new UsageError(`the run was skipped, so nothing was tested: ${result.skipped.reason}`);
  if (typed.replOnFailure !== true || status !== EXIT_STATUS.failed) return status;
  const { runRepl } = await import('../shared/repl/repl.ts');
  const text = plan();
  const file = { path: resolve(host.folder, 'replay.raft'), shown: 'replay.raft' };
  const opening = { file, text, test: 0, isKnown: true };
  const opened = await runRepl(opening, { ...pickTargetOptions(typed), seed: spec.seed }, host);
  return opened === EXIT_STATUS.interrupted ? opened : status;
}
