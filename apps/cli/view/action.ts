// `whitewater view`: writes one run as an HTML file, and opens it.

import { createReadStream, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import type { TestResult } from '../../../dsl/index.ts';
import { type Engine, loadEngine } from '../../engine/load.ts';
import { executeTest, withFailureCause, runToVerdict } from '../../system/runs/execute.ts';
import {
  EXIT_STATUS,
  type ExitStatus,
  describeSystemError,
  UsageError,
} from '../../system/common/exit.ts';
import { readText } from '../../system/files/read.ts';
import { refuseToOverwriteUserFile } from '../../system/files/target.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { openBrowser } from '../../system/page/browser.ts';
import {
  noticeOf,
  rerunAsScenario,
  prepareRunForPage,
  type FinishedTest,
} from '../../system/page/carry.ts';
import { freePagePath, DEFAULT_PAGES_FOLDER, writeViewerPage } from '../../system/page/write.ts';
import { createProgressDisplay } from '../../system/common/progress.ts';
import { packageVersion } from '../../system/common/version.ts';
import { counted, printable, testTitle } from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  replayOf,
  type TestTargetOptions,
  targetFlagsText,
} from '../../command-line/index.ts';
import { type CarriedRun, readTrace } from '../../page-data/index.ts';
import { loadSelectedTests } from '../shared/session/load.ts';
import { resolveSeedOption } from '../shared/common/seed.ts';
import { runStrictReruns } from '../shared/common/strict-reruns.ts';
import {
  resolveSeedOrReplayId,
  type RunToReplay,
  type RunToReplayOptions,
} from '../shared/fuzzing/named-run.ts';
import { DEFAULT_PROFILE, parseRandomRunOptions } from '../shared/fuzzing/options.ts';
import { isRunSeed } from '../shared/fuzzing/run-seed.ts';
import { looksLikeReplayId } from '../shared/common/replay-id.ts';
import { isRecordedTraceFile } from '../shared/common/trace-file.ts';

export interface ViewOptions extends RunToReplayOptions {
  readonly seed: string;
  readonly grep?: string | undefined;
  readonly strict?: true | undefined;
  readonly out?: string | undefined;
  readonly open: boolean;
  readonly json?: true | undefined;
}

interface ViewedRun {
  readonly run: CarriedRun;
  readonly result: TestResult;
  readonly warnings?: readonly string[] | undefined;
}

/**
 * Writes and opens the viewer. Exits with 0 even if the test fails; bad input throws a
 * `UsageError`.
 */
export async function viewCommand(
  typed: string,
  options: ViewOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  if (options.out !== undefined)
    refuseToOverwriteUserFile(options.out, {
      option: '--out',
      folder: host.folder,
      writes: 'report',
    });
  if (!isSeedOrReplayId(typed, host)) rejectRandomRunOptions(typed, options);
  rejectPage(typed, host);
  const view = isRecordedTraceFile(resolve(host.folder, typed))
    ? loadTraceForViewer
    : runTestForViewer;
  const { run, result, warnings = [] } = await view(typed, options, host);
  if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
  const page = options.out ?? freePagePath(run, DEFAULT_PAGES_FOLDER, host.folder);
  await writeViewerPage(run, page, host.folder);
  // The warnings have been printed already.
  const notices = run.notices.filter((notice) => !warnings.map(noticeOf).includes(notice));
  for (const notice of notices) host.err.write(`note: ${notice}\n`);
  const { file, test, seed, verdict, ticks, hash } = result;
  const raft = run.implementation ?? 'the built-in Raft';
  if (options.json)
    writeJson(host.out, {
      type: 'page',
      codeChanged: host.codeChanged?.(),
      page,
      file,
      test,
      seed,
      verdict,
      ticks,
      hash,
      warnings: [...warnings, ...notices],
      raft,
    });
  else
    host.out.write(
      `${printable(`wrote ${page}: ${testTitle(result)} (${verdict} on ${raft}, seed ${seed})`)}\n`,
    );
  if (options.open) openBrowser(pathToFileURL(resolve(host.folder, page)).href);
  return EXIT_STATUS.ok;
}

/**
 * Whether the argument is a replay id, or a fuzz run's seed such as `1.47`. If a file has the same
 * name as the seed, the argument means the file.
 */
function isSeedOrReplayId(typed: string, { folder }: CommandHost): boolean {
  return looksLikeReplayId(typed) || (isRunSeed(typed) && !existsSync(resolve(folder, typed)));
}

function rejectRandomRunOptions(typed: string, options: ViewOptions): void {
  const { profile, overrides } = parseRandomRunOptions(options);
  const [option] = [
    ...(profile === DEFAULT_PROFILE ? [] : ['profile']),
    ...Object.keys(overrides),
    ...(options.anyway === true ? ['anyway'] : []),
  ] as (string | undefined)[];
  if (option === undefined) return;
  throw new UsageError(
    `--${option} is for a run of \`fuzz\`, but ${typed} is read as a file`,
    `leave out --${option}, or type the seed of a run, such as 1.47`,
  );
}

/** A page contains the simulator that wrote it, so it needs no command, and no later release changes its run. */
function rejectPage(typed: string, { folder }: CommandHost): void {
  if (!/\.html?$/i.test(typed)) return;
  const read = readText(resolve(folder, typed), typed);
  if (!read.ok || !/^<!doctype html>/i.test(read.text)) return;
  throw new UsageError(
    `${typed} is a page already`,
    'open it in a browser: it contains the release that wrote it, so its run has not changed',
    'to make the run with this release, type the command that the page shows',
  );
}

async function loadTraceForViewer(
  typed: string,
  options: ViewOptions,
  host: CommandHost,
): Promise<ViewedRun> {
  if (targetFlagsText(options) !== '' || options.strict || options.seed !== '1') {
    throw new UsageError(
      `${typed} is read as a recorded trace, so no option can change its run`,
      `type ${commandName()} view ${shellQuoted(typed)}, or name a .raft file`,
    );
  }
  try {
    const stream = createReadStream(resolve(host.folder, typed));
    const run = await readTrace(
      Readable.toWeb(stream) as ReadableStream<Uint8Array>,
      options.grep,
      packageVersion(),
    );
    return { run, result: run.recorded.result };
  } catch (error) {
    throw new UsageError(`cannot view ${typed}: ${describeSystemError(error)}`);
  }
}

async function runTestForViewer(
  typed: string,
  options: ViewOptions,
  host: CommandHost,
): Promise<ViewedRun> {
  const engine = await loadEngine(options, host.folder);
  try {
    const opened = isSeedOrReplayId(typed, host)
      ? resolveSeedOrReplayId(typed, options, engine, host)
      : undefined;
    const finished = opened
      ? await runReplayId(opened, options, engine, host)
      : await runTestsUntilFirstFailure(typed, options, engine, host);
    const { result } = finished;
    if (result.skipped !== undefined) {
      const { line, reason } = result.skipped;
      throw new UsageError(
        `${result.file}:${line}: the test is skipped: ${reason}`,
        'to view it on the built-in Raft, use --built-in instead of an adapter',
      );
    }
    return {
      run: await prepareRunForPage(
        { ...finished, warnings: opened?.warnings },
        engine,
        host.interrupted,
      ),
      result,
      warnings: opened?.warnings,
    };
  } finally {
    engine.raft?.end();
  }
}

async function runReplayId(
  { spec, finish }: RunToReplay,
  tested: TestTargetOptions,
  engine: Engine,
  host: CommandHost,
): Promise<FinishedTest> {
  const run = engine.runner.startRandom(spec);
  const { test } = run;
  const replayId = finish(await runToVerdict(engine, run, host.interrupted));
  const replay = { file: test.file, seed: null, line: null, name: null, replayId, tested };
  return rerunAsScenario(run, replay, engine, host.interrupted);
}

/** Runs the chosen tests of a file. Returns the first that fails, or else the first that passes. */
async function runTestsUntilFirstFailure(
  typed: string,
  options: ViewOptions,
  engine: Engine,
  host: CommandHost,
): Promise<FinishedTest> {
  const { tests, all } = await loadSelectedTests(typed, options.grep, engine, host);
  const settings = { seed: resolveSeedOption(options.seed).seed, trace: false };
  const signal = host.interrupted;
  const bar = await createProgressDisplay(host);
  const others: FinishedTest[] = [];
  for (const test of tests) {
    const progress = (ticks: number): void =>
      bar.update(
        others.length / tests.length,
        () => `${printable(test.name)}, ${counted(ticks, 'tick')}`,
      );
    let result = await executeTest(engine, test, settings, signal, { progress });
    result = await withFailureCause(engine, test, result, signal, bar);
    const judging = engine.runner.judged(test, result);
    result = (await runStrictReruns(judging, signal, () => undefined)) ?? result;
    const isStrict = options.strict === true && result.verdict === 'passed';
    if (isStrict) {
      const reruns = engine.runner.strict(test, all, result);
      result = (await runStrictReruns(reruns, signal, () => undefined)) ?? result;
    }
    bar.hide();
    const finished = {
      test,
      result,
      replay: { ...replayOf(result, test, all, options), isStrict },
    };
    if (result.failure !== undefined || signal.aborted) return finished;
    others.push(finished);
  }
  return others.find(({ result }) => result.verdict === 'passed') ?? others[0];
}
