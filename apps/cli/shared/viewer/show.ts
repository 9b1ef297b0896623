// For `view` and the REPL: runs a test, writes its run as an HTML file, and opens that.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TestResult } from '../../../../dsl/index.ts';
import { counted, printable, testTitle } from '../../../../sim/view/index.ts';
import { replayOf, type TestTargetOptions } from '../../../command-line/index.ts';
import { type Engine, loadEngine } from '../../../engine/load.ts';
import { judgeTest } from '../../../engine/verdict.ts';
import type { CarriedRun } from '../../../page-data/index.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../../system/common/host.ts';
import { createProgressDisplay } from '../../../system/common/progress.ts';
import { openBrowser } from '../../../system/page/browser.ts';
import { type FinishedTest, noticeOf, prepareRunForPage } from '../../../system/page/carry.ts';
import { DEFAULT_PAGES_FOLDER, freePagePath, writeViewerPage } from '../../../system/page/write.ts';
import { searchingText } from '../../../system/runs/execute.ts';
import { resolveSeedOption } from '../common/seed.ts';
import { loadSelectedTests } from '../session/load.ts';

export interface ViewerOptions extends TestTargetOptions {
  readonly seed: string;
  readonly grep?: string | undefined;
  readonly strict?: true | undefined;
  readonly out?: string | undefined;
  readonly open: boolean;
  readonly json?: true | undefined;
}

export interface ViewedRun {
  readonly run: CarriedRun;
  readonly result: TestResult;
  readonly warnings?: readonly string[] | undefined;
}

export async function showInViewer(
  { run, result, warnings = [] }: ViewedRun,
  options: ViewerOptions,
  host: CommandHost,
): Promise<ExitStatus> {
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

/** Loads the Raft under test, and prepares the page of the run that `make` makes on it. */
export async function viewedRunOf(
  options: ViewerOptions,
  host: CommandHost,
  make: (engine: Engine) => Promise<FinishedTest>,
): Promise<ViewedRun> {
  using engine = await loadEngine(options, host.folder);
  const finished = await make(engine);
  const { result, warnings } = finished;
  if (result.skipped !== undefined) {
    const { line, reason } = result.skipped;
    throw new UsageError(
      `${result.file}:${line}: the test is skipped: ${reason}`,
      'to view it on the built-in Raft, use --built-in instead of an adapter',
    );
  }
  return { run: await prepareRunForPage(finished, engine, host.interrupted), result, warnings };
}

/** Runs the chosen tests of a file. The page shows the first that fails, or else the first that passes. */
export function runFileForViewer(
  typed: string,
  options: ViewerOptions,
  host: CommandHost,
): Promise<ViewedRun> {
  return viewedRunOf(options, host, async (engine) => {
    const { tests, all } = await loadSelectedTests(typed, options.grep, engine, host);
    const settings = { seed: resolveSeedOption(options.seed).seed, trace: false };
    const signal = host.interrupted;
    const bar = await createProgressDisplay(host);
    const others: FinishedTest[] = [];
    for (const test of tests) {
      const onTicks = (ticks: number): void =>
        bar.update(
          others.length / tests.length,
          () => `${printable(test.name)}, ${counted(ticks, 'tick')}`,
        );
      const progress = (share: number | undefined): void => {
        if (share !== undefined) bar.update(share, () => searchingText(test));
      };
      const steps = { signal, progress, strict: options.strict && all, cause: true };
      const { result, isStrict = false } = await judgeTest(engine, test, settings, steps, onTicks);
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
  });
}
