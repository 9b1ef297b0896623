// For `run` and `suite`: finds the files, opens the outputs, and runs the tests, either once or whenever
// a file changes.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { createAdapterCallSaver } from '../../../system/adapter/calls.ts';
import { resetStderrFile } from '../../../system/adapter/stderr-file.ts';
import { loadEngine } from '../../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../../system/common/exit.ts';
import { collectFiles, collectFilesOrStdin } from '../../../system/files/collect.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { createFailurePageWriter } from '../../../system/page/keep.ts';
import { createProgressDisplay } from '../../../system/common/progress.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../../command-line/index.ts';
import { commandLineWithOptions } from '../common/command-line.ts';
import { printErrorForUser } from '../common/mistakes.ts';
import { openReporter } from '../report/create.ts';
import { openOutputFile } from '../report/outputs.ts';
import { sortCheapestFilesFirst } from '../suite/cheap-first.ts';
import { explainsOnlyFirstFailure } from '../suite/first-failure.ts';
import { runsLastFailuresFirst, withRememberedFailures } from '../suite/remembered-failures.ts';
import { LastFailures } from '../suite/last-failures.ts';
import type { RunOptions } from '../common/run-options.ts';
import { type RunFilesResult, runFiles } from './run.ts';
import { runInFreshThread } from '../session/second-run.ts';
import { resolveSeedOption } from '../common/seed.ts';
import type { RunDependencies } from './tools.ts';
import { parseRequestOption } from './tracing.ts';
import type { WatchedCommand } from './watch.ts';

/**
 * Runs the tests in `paths`. `command` is the parsed command line, which `--watch` needs to apply the
 * project file again.
 */
export async function runTests(
  paths: readonly string[],
  typed: RunOptions,
  host: CommandHost,
  command?: CommandUnknownOpts,
): Promise<ExitStatus> {
  const options = {
    ...typed,
    ...resolveSeedOption(typed.seed),
    ...(typed.debugger && { jobs: 1 }),
  };
  const { watch, replOnFailure } = options;
  if (options.debugger && options.adapter === undefined)
    throw new UsageError('--debugger is for an adapter', 'name it with --adapter');
  parseRequestOption(options);
  // This call only validates `--calls-out`, so that a mistake is reported before watching begins.
  createAdapterCallSaver(options, host);
  resetStderrFile(options, host.folder);
  if (watch) {
    // Reject a missing path now, because it is probably a typo. Once watching has begun, a missing
    // path may only have been renamed or deleted briefly.
    await collectFiles(paths, host.folder, { picksTests: true });
    const { watchFiles } = await import('./watch.ts');
    const { runInNewProcess } = await import('./watched-process.ts');
    const { createProjectRereader } = await import('./reread-project.ts');
    const { seed, isDrawn, isSuite, topics } = options;
    const fixed = { seed, isDrawn, ...(topics && { isSuite, topics }) };
    let lastFailures = new LastFailures();
    const run: WatchedCommand['run'] = async (today, ownHost) => {
      const now = { ...today, ...fixed };
      if (now.project?.service === undefined)
        return runTestFilesOnce(paths, now, ownHost, lastFailures);
      const order = { paths, options: now, failures: lastFailures.all };
      const { used, failures } = await runInNewProcess(order, ownHost);
      lastFailures = new LastFailures(failures);
      return { used };
    };
    const reread = command && createProjectRereader(command, host);
    return watchFiles({ paths: isSuite ? [] : paths, options, reread, run }, host);
  }
  const { status, failed } = runsLastFailuresFirst(options)
    ? await withRememberedFailures(host.folder, (last) =>
        runTestFilesOnce(paths, options, host, last),
      )
    : await runTestFilesOnce(paths, options, host);
  if (!replOnFailure || failed === undefined) return status;
  const { runRepl } = await import('../repl/repl.ts');
  const opened = await runRepl(
    { ...failed, isKnown: true },
    { ...options, seed: failed.seed },
    host,
  );
  return opened === EXIT_STATUS.interrupted ? opened : status;
}

/** The whole work of a process that `runInNewProcess` has started. */
export async function runTestsForWatcher(host: CommandHost): Promise<ExitStatus> {
  const { serveWatcher } = await import('./watched-process.ts');
  return serveWatcher(host, async ({ paths, options, failures }, ownHost) => {
    const lastFailures = new LastFailures(failures);
    const { used } = await runTestFilesOnce(paths, options, ownHost, lastFailures);
    return { used, failures: lastFailures.all };
  });
}

async function runTestFilesOnce(
  paths: readonly string[],
  options: RunOptions,
  host: CommandHost,
  lastFailures?: LastFailures,
): Promise<RunFilesResult> {
  const saveCalls = createAdapterCallSaver(options, host);
  const found = paths.includes('-')
    ? await collectFilesOrStdin(paths, host)
    : await collectFiles(paths, host.folder, { picksTests: true });
  using engine = await loadEngine(
    { ...options, verifiesLater: true },
    host.folder,
    undefined,
    host.interrupted,
  );
  const awaitsFirst =
    options.bail ?? options.watch ?? explainsOnlyFirstFailure(options, engine.implementation);
  const files =
    options.isSuite && awaitsFirst ? sortCheapestFilesFirst(found, engine.implementation) : found;
  const shrink: RunDependencies['shrink'] = async (test, seed) => {
    const { shrinkFailure } = await import('./shrink-failure.ts');
    return shrinkFailure(test, seed, { engine, host, tested: options });
  };
  const keepPage = await createFailurePageWriter(options, engine, host);
  // With `--debugger`, freeze the clock, so that time at a breakpoint brings up no progress bar.
  const progress = await createProgressDisplay(options.debugger ? { ...host, now: () => 0 } : host);
  const overviews = [];
  if (options.html !== undefined) {
    const { OverviewReporter } = await import('../overview/of-tests.ts');
    const command = commandLineWithOptions(
      commandLineForSameTests(paths, options, pickTargetOptions(options)),
      {
        strict: options.strict,
        checkDeterminism: options.checkDeterminism,
      },
    );
    overviews.push(new OverviewReporter(options.html, { options, engine, host, command }));
  }
  const { reporter, close } = openReporter(options, engine, host, ...overviews);
  const traced =
    options.traceOut === undefined ? null : openOutputFile(options.traceOut, '--trace-out', host);
  const tools = {
    host,
    engine,
    reporter,
    progress,
    shrink,
    keepPage,
    lastFailures,
    // With `--debugger`, known bugs are still accepted, but their scenarios are not rerun, because
    // those runs would hit the breakpoints too.
    known: options.debugger ? undefined : engine.known,
    raft: engine.raft,
    commandWith: (tested: TestTargetOptions) => commandLineForSameTests(paths, options, tested),
    secondRun: runInFreshThread,
  };
  try {
    const end = await runFiles(files, options, { ...tools, traceFile: traced?.output });
    if (end.mistake !== undefined)
      await printErrorForUser(end.mistake, (text) => host.err.write(text));
    const { notable } = end;
    if (notable !== undefined) {
      const { test, seed } = notable;
      await saveCalls?.((raft) => engine.runner.start(test, { seed, raft }));
    }
    return end;
  } finally {
    traced?.close();
    close();
  }
}

/** The command line that runs the same tests, with the options in `tested`. */
function commandLineForSameTests(
  paths: readonly string[],
  options: RunOptions,
  tested: TestTargetOptions,
): string {
  const { topics, grep, seed, seeds } = options;
  const words = topics === undefined ? ['run', ...paths] : ['suite', ...topics];
  return commandLineWithOptions([commandName(), ...words.map(shellQuoted)].join(' '), {
    grep,
    seed: seed === '1' ? undefined : seed,
    seeds: seeds && `${seeds.first}..${seeds.last}`,
    ...tested,
  });
}
