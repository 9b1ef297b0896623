// `whitewater run`: finds the files, opens the outputs, and runs the tests, either once or whenever
// a file changes.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { callSaver } from '../../system/adapter/calls.ts';
import { beginStderrFile } from '../../system/adapter/stderr-file.ts';
import { engineOf, loadModules } from '../../system/engine-loader.ts';
import { EXIT, type ExitStatus, UsageError } from '../../system/exit.ts';
import { collectFiles, filesOrInput } from '../../system/files/collect.ts';
import { refuseUsersWork } from '../../system/files/target.ts';
import type { Host } from '../../system/host.ts';
import { pageKeeper } from '../../system/page/keep.ts';
import { createProgress } from '../../system/progress.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../../sim/view/index.ts';
import { commandLineWithOptions } from '../command-line.ts';
import { printErrorForUser } from '../mistakes.ts';
import { openFile, openReporter } from '../report/create.ts';
import { cheapFirst } from '../suite/cheap-first.ts';
import { explainsOnlyFirstFailure } from '../suite/first-failure.ts';
import { remembersFailures, withRememberedFailures } from '../suite/remembered-failures.ts';
import { LastFailures } from './last-failures.ts';
import type { RunOptions } from './options.ts';
import { type RunFilesResult, runFiles } from './run.ts';
import { runInFreshThread } from './second-run.ts';
import { resolveSeedOption } from './seed.ts';
import type { RunTools } from './tools.ts';
import { requestOf } from './tracing.ts';
import type { WatchedCommand } from './watch.ts';

/**
 * Runs `whitewater run`. `command` is the parsed command line, which `--watch` needs to apply the
 * project file again.
 */
export async function runCommand(
  paths: readonly string[],
  typed: RunOptions,
  host: Host,
  command?: CommandUnknownOpts,
): Promise<ExitStatus> {
  const options = {
    ...typed,
    ...resolveSeedOption(typed.seed),
    ...(typed.debugger && { jobs: 1 }),
  };
  const { update, watch, replOnFailure } = options;
  const fileOption =
    (update && '--update') ??
    (options.updateKnown ? '--update-known' : undefined) ??
    (watch && '--watch') ??
    (replOnFailure && '--repl-on-failure');
  if (paths.includes('-') && fileOption !== undefined) {
    throw new UsageError(`${fileOption} needs a file, not standard input`, 'save the test first');
  }
  if (options.debugger && options.adapter === undefined)
    throw new UsageError('--debugger is for an adapter', 'name it with --adapter');
  requestOf(options);
  const outputs = { '--output': options.output, '--trace-out': options.traceOut };
  for (const [option, typed] of Object.entries(outputs))
    if (typed !== undefined)
      refuseUsersWork(typed, { option, folder: host.folder, writes: 'report' });
  // This call only validates `--calls-out`, so that a mistake is reported before watching begins.
  callSaver(options, host);
  beginStderrFile(options, host.folder);
  if (watch) {
    // Reject a missing path now, because it is probably a typo. Once watching has begun, a missing
    // path may only have been renamed or deleted briefly.
    await collectFiles(paths, host.folder, { picksTests: true });
    const { watchFiles } = await import('./watch.ts');
    const { createProjectRereader } = await import('./reread-project.ts');
    const { seed, isDrawn, isSuite, topics } = options;
    const fixed = { seed, isDrawn, ...(topics && { isSuite, topics }) };
    const lastFailures = new LastFailures();
    const run: WatchedCommand['run'] = (today, ownHost) =>
      runOnce(paths, { ...today, ...fixed }, ownHost, lastFailures);
    const reread = command && createProjectRereader(command, host);
    return watchFiles({ paths: isSuite ? [] : paths, options, reread, run }, host);
  }
  const { status, failed } = remembersFailures(options)
    ? await withRememberedFailures(host.folder, (last) => runOnce(paths, options, host, last))
    : await runOnce(paths, options, host);
  if (!replOnFailure || failed === undefined) return status;
  const { runRepl } = await import('../repl/repl.ts');
  const opened = await runRepl(
    { ...failed, isKnown: true },
    { ...options, seed: failed.seed },
    host,
  );
  return opened === EXIT.interrupted ? opened : status;
}

async function runOnce(
  paths: readonly string[],
  options: RunOptions,
  host: Host,
  lastFailures?: LastFailures,
): Promise<RunFilesResult> {
  const saveCalls = callSaver(options, host);
  const found = paths.includes('-')
    ? await filesOrInput(paths, host)
    : await collectFiles(paths, host.folder, { picksTests: true });
  const modules = await loadModules(
    { ...options, verifiesLater: true },
    host.folder,
    undefined,
    host.interrupted,
  );
  const engine = engineOf(modules);
  const awaitsFirst =
    options.bail ?? options.watch ?? explainsOnlyFirstFailure(options, engine.implementation);
  const files = options.isSuite && awaitsFirst ? cheapFirst(found, engine.implementation) : found;
  const shrink: RunTools['shrink'] = async (test, seed) => {
    const { shrinkFailure } = await import('./shrink-failure.ts');
    return shrinkFailure(test, seed, { modules, host, tested: options });
  };
  const keepPage = await pageKeeper(options, engine, host);
  // With `--debugger`, freeze the clock, so that time at a breakpoint brings up no progress bar.
  const progress = await createProgress(options.debugger ? { ...host, now: () => 0 } : host);
  const overviews = [];
  if (options.html !== undefined) {
    const { OverviewReporter } = await import('../overview/of-tests.ts');
    const command = commandLineWithOptions(
      commandLine(paths, options, pickTargetOptions(options)),
      {
        strict: options.strict,
        checkDeterminism: options.checkDeterminism,
      },
    );
    overviews.push(new OverviewReporter(options.html, { options, engine, host, command }));
  }
  const { reporter, close } = openReporter(options, engine, host, ...overviews);
  const traced =
    options.traceOut === undefined ? null : openFile(options.traceOut, '--trace-out', host);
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
    known: options.debugger ? undefined : modules.known,
    raft: modules.raft,
    commandWith: (tested: TestTargetOptions) => commandLine(paths, options, tested),
    secondRun: runInFreshThread,
  };
  try {
    const end = await runFiles(files, options, { ...tools, traceFile: traced?.output });
    if (end.mistake !== undefined)
      await printErrorForUser(end.mistake, (text) => host.err.write(text));
    const { notable } = end;
    if (notable !== undefined) {
      const { test, seed } = notable;
      await saveCalls?.((raft) =>
        engineOf({ ...modules, raft }).start(test, { seed, trace: false }),
      );
    }
    return end;
  } finally {
    engine.end?.();
    traced?.close();
    close();
  }
}

/** The command line that runs the same tests, with the options in `tested`. */
function commandLine(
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
