// `whitewater replay`: repeats the run of a seed or a replay id with its trace, and optionally
// saves it as a scenario.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { callSaver } from '../../system/adapter/calls.ts';
import { beginStderrFile } from '../../system/adapter/stderr-file.ts';
import {
  type Engine,
  type EngineOptions,
  engineOf,
  loadModules,
} from '../../system/engine-loader.ts';
import { executeTest, withFailureCause, runToEnd } from '../../system/execute.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { fingerprinted } from '../../system/files/fingerprint.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { targetPath } from '../../system/files/target.ts';
import { type Host, writeJson } from '../../system/host.ts';
import { asScenario } from '../../system/page/carry.ts';
import { pageKeeper } from '../../system/page/keep.ts';
import { createProgress } from '../../system/progress.ts';
import {
  commandName,
  grouped,
  printable,
  shellQuoted,
  raftName,
  type TestTargetOptions,
  pickTargetOptions,
  targetFlagsText,
} from '../../../sim/view/index.ts';
import { caveatLines } from '../report/account.ts';
import { findCauseWithAnnouncement, reportsBeforeCauseSearch } from '../report/announce.ts';
import { openFile, createNamedReporter } from '../report/create.ts';
import type { TestOutcome } from '../report/reporter.ts';
import type { TraceOptions } from '../run/options.ts';
import { ResultTotals } from '../run/tally.ts';
import { Tracing } from '../run/tracing.ts';
import { openNamedRun, specIfSeed } from './named-run.ts';
import type { TypedRunShapeOptions } from './options.ts';
import { seedOptionsText } from './run-seed.ts';
import { savedRun } from './saved/saved-run.ts';
import { statementsIn } from '../../system/failures/statements.ts';

/** The options of `replay` as typed on the command line. */
export interface TypedReplayOptions extends TraceOptions, EngineOptions, TypedRunShapeOptions {
  readonly verbose?: boolean | undefined;
  readonly anyway?: boolean | undefined;
  readonly html?: string | undefined;
  readonly save?: string | undefined;
  readonly replOnFailure?: boolean | undefined;
  readonly json?: boolean | undefined;
}

/** Runs `whitewater replay`: repeats the random run whose seed or replay id is `word`. */
export async function replayCommand(
  word: string,
  typed: TypedReplayOptions,
  host: Host,
): Promise<ExitStatus> {
  const given = word.trim();
  const ofSeed = specIfSeed(given, typed);
  const target =
    typed.save === undefined
      ? null
      : targetPath(typed.save, { option: '--save', folder: host.folder, writes: 'scenario' });
  const saveCalls = callSaver(typed, host);
  beginStderrFile(typed, host.folder);
  const modules = await loadModules({ ...typed, verifiesLater: true }, host.folder);
  const { spec, replayId, warnings } = openNamedRun(given, typed, modules, host);
  // A printed trace cannot be taken back. So first make the run without a trace, and check whether
  // the known bugs that the run matches are fixed, because that would change where the run ends.
  await modules.known?.settled(
    () => runToEnd(new modules.RandomRun(spec, { raft: modules.raft }), host.interrupted, {}),
    host.interrupted,
  );
  const run = new modules.RandomRun(spec, { trace: true, raft: modules.raft });
  const { test } = run;
  const random = modules.createRandomPort(spec.overrides);
  const engine: Engine = { ...engineOf(modules, random), start: () => run };
  const keepPage = await pageKeeper(typed, engineOf(modules), host);
  const reporterName = typed.json === true ? 'json' : 'text';
  const reporter = createNamedReporter(host.out, reporterName, engine, typed);
  const { implementation } = engine;
  reporter.begin({ files: 1, seed: spec.seed, drawn: false, implementation });
  const traced =
    typed.traceOut === undefined ? undefined : openFile(typed.traceOut, '--trace-out', host);
  const tracing = new Tracing(test, typed, reporter, traced?.output);
  const settings = { seed: spec.seed, trace: true };
  const result = await executeTest(
    engine,
    test,
    settings,
    host.interrupted,
    tracing.listener(host),
  );
  const replay = {
    file: test.file,
    seed: null,
    line: null,
    name: null,
    ticket: replayId,
    tested: typed,
  };
  const progress = await createProgress(host);
  const known = modules.known?.match(result);
  const { interrupted } = host;
  const plan = (): string => run.planText([`replay id ${replayId}`]);
  const isNews = result.failure !== undefined && known?.isAccepted !== true;
  // Suggested commands use the typed seed, which is shorter. `--verbose` shows the replay id.
  const shown =
    ofSeed === undefined || typed.json === true || typed.verbose === true || typed.anyway === true
      ? replay
      : { ...replay, seedOptions: seedOptionsText(spec, typed), ticket: spec.seed };
  const outcomeOf = (ended: TestResult, { sources }: TestCase): TestOutcome => ({
    warnings,
    codeChanged: host.codeChanged?.(),
    known,
    result: ended,
    sources,
    path: tracing.path,
    replay: shown,
  });
  const isReported = reportsBeforeCauseSearch(typed);
  const explain: Parameters<typeof savedRun>[3] = (on, failed, ended, reported = ended) => {
    if (typed.json === true) return withFailureCause(on, failed, ended, interrupted, progress);
    if (isReported) reporter.failing?.(outcomeOf(reported, failed));
    return findCauseWithAnnouncement(on, failed, ended, { host, progress, isReported });
  };
  const saved = isNews
    ? await savedRun({ plan: plan(), result, file: typed.save }, engineOf(modules), host, explain)
    : undefined;
  // The saved scenario has different line numbers from the random run's own text. The file of
  // `--trace-out` holds the run's own text, so that file needs a result with the run's line
  // numbers.
  let own = result;
  if (isNews && saved === undefined) own = await explain(engine, test, result);
  else if (isNews && traced !== undefined)
    own = await withFailureCause(engine, test, result, interrupted, progress);
  const outcome = outcomeOf(saved?.result ?? own, saved?.test ?? test);
  progress.hide();
  tracing.end(own, replay, engine);
  traced?.close();
  const tally = new ResultTotals(host);
  tally.count(outcome);
  if (keepPage === undefined || result.failure === undefined) reporter.tested(outcome);
  else {
    const finished = saved ?? (await asScenario(run, replay, engineOf(modules), interrupted));
    reporter.tested({ ...outcome, replay: await keepPage({ ...finished, replay }) });
  }
  if (typed.json !== true && (result.failure === undefined || typed.verbose === true)) {
    const id = replayId === given ? '' : ` Replay id, for bug reports: ${replayId}`;
    host.out.write(
      `${result.failure === undefined ? '' : '\n'}Ran on ${printable(raftName({ ...typed, stage: spec.stage }, implementation))}.${id}\n`,
    );
  }
  if (typed.save !== undefined && target !== null && !interrupted.aborted) {
    const text = plan();
    replaceFile(target, fingerprinted(text), typed.save);
    if (typed.json === true) {
      writeJson(host.out, { type: 'saved', file: typed.save, statements: statementsIn(text) });
    } else host.out.write(`${savedScenarioNotice(typed.save, text, typed)}\n`);
  }
  await saveCalls?.((raft) => new modules.RandomRun(spec, { raft }));
  const stale = caveatLines({ gaps: [], knownFindings: modules.known?.summary({}) });
  for (const line of stale) host.err.write(`${printable(line)}\n`);
  if (result.skipped !== undefined)
    throw new UsageError(`the run was skipped, so nothing was tested: ${result.skipped.reason}`);
  const { status } = tally.summary(1, interrupted.aborted);
  if (typed.replOnFailure !== true || status !== EXIT.failed) return status;
  const { runRepl } = await import('../repl/repl.ts');
  const text = plan();
  const file = { path: resolve(host.folder, 'replay.raft'), shown: 'replay.raft' };
  const opening = { file, text, test: 0, isKnown: true };
  const opened = await runRepl(opening, { ...pickTargetOptions(typed), seed: spec.seed }, host);
  return opened === EXIT.interrupted ? opened : status;
}

function savedScenarioNotice(file: string, plan: string, tested: TestTargetOptions): string {
  return [
    `saved ${file}: ${grouped(statementsIn(plan))} statements; to run it, and to shrink it:`,
    `  ${commandName()} run ${shellQuoted(file)}${targetFlagsText(tested)}`,
    `  ${commandName()} shrink ${shellQuoted(file)}${targetFlagsText(tested)}`,
  ].join('\n');
}
