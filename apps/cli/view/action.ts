// `whitewater view`: writes one run as an HTML file, and opens it.

import { createReadStream, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import { runToVerdict } from '../../system/runs/execute.ts';
import { type ExitStatus, describeSystemError, UsageError } from '../../system/common/exit.ts';
import { readText } from '../../system/files/read.ts';
import { refuseToOverwriteUserFile } from '../../system/files/target.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { rerunAsScenario } from '../../system/page/carry.ts';
import { packageVersion } from '../../system/common/version.ts';
import { commandName, shellQuoted, targetFlagsText } from '../../command-line/index.ts';
import { readTrace } from '../../page-data/index.ts';
import { resolveSeedOrReplayId, type RunToReplayOptions } from '../shared/fuzzing/named-run.ts';
import { DEFAULT_PROFILE, parseRandomRunOptions } from '../shared/fuzzing/options.ts';
import { isRunSeed } from '../shared/fuzzing/run-seed.ts';
import { looksLikeReplayId } from '../shared/common/replay-id.ts';
import { isRecordedTraceFile } from '../shared/common/trace-file.ts';
import {
  runFileForViewer,
  showInViewer,
  type ViewedRun,
  viewedRunOf,
  type ViewerOptions,
} from '../shared/viewer/show.ts';

export type ViewOptions = ViewerOptions & RunToReplayOptions;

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
    : isSeedOrReplayId(typed, host)
      ? runSeedForViewer
      : runFileForViewer;
  return showInViewer(await view(typed, options, host), options, host);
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

function runSeedForViewer(
  typed: string,
  options: ViewOptions,
  host: CommandHost,
): Promise<ViewedRun> {
  return viewedRunOf(options, host, async (engine) => {
    const { spec, finish, warnings } = resolveSeedOrReplayId(typed, options, engine, host);
    const run = engine.runner.startRandom(spec);
    const replayId = finish(await runToVerdict(engine, run, host.interrupted));
    const replay = {
      file: run.test.file,
      seed: null,
      line: null,
      name: null,
      replayId,
      tested: options,
    };
    return { ...(await rerunAsScenario(run, replay, engine, host.interrupted)), warnings };
  });
}
