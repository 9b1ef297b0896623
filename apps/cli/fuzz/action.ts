// `whitewater fuzz`: makes many random runs, and saves, shrinks and reports those that fail.

import { randomUUID } from 'node:crypto';
import { mergeStrictness, defaultFailOn } from '../../../dsl/index.ts';
import { testedCodeIdentityOf } from '../../system/code/code.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { packageVersion } from '../../system/common/version.ts';
import { counted, grouped, printable } from '../../../sim/view/index.ts';
import type { TestTargetOptions } from '../../command-line/index.ts';
import type { FuzzSession, SessionProgress } from '../shared/session/schemas.ts';
import { FuzzSessionFolder } from '../shared/fuzzing/session.ts';
import { runSession } from '../shared/fuzzing/run-session.ts';
import { createLocalBugChecker } from '../shared/fuzzing/bug-checker.ts';
import {
  DEFAULT_PROFILE,
  fuzzCommandLine,
  type FuzzOptions,
  fuzzesExistingTests,
  readFuzzOptions,
  runnerSettingsOf,
  type RawFuzzOptions,
  withRunLimit,
} from '../shared/fuzzing/options.ts';
import { createFuzzReporter } from '../shared/fuzzing/reports/reporters.ts';
import { sessionRestartMessage, whyProgressIsStale } from '../shared/fuzzing/progress/resume.ts';
import { isRunSeed, replayCommandForSeed } from '../shared/fuzzing/run-seed.ts';
import {
  prepareFuzzTargetOptions,
  loadFuzzTarget,
  type FuzzTarget,
} from '../shared/fuzzing/subject.ts';
import { ThreadExecutor } from '../shared/fuzzing/thread-executor.ts';
import { isBriefSession } from '../shared/session/useful-jobs.ts';
import { readTestsToFuzz, planFaultInjectionRuns } from './tests.ts';
import { withKnownBugVerification } from './verifying.ts';
import {
  type SessionSetup,
  createLazyWorker,
  THREADED_SETUP,
  type Workers,
} from '../shared/session/workers.ts';
import { openReportOutputs } from '../shared/report/outputs.ts';

/** Runs a fuzz session, or goes on with one that was interrupted. */
export async function fuzzCommand(
  typed: RawFuzzOptions,
  host: CommandHost,
  setup: SessionSetup = THREADED_SETUP,
): Promise<ExitStatus> {
  // `--edition` applies only to the generated runs. Saved failures keep their own edition.
  const { edition, ...options } = readFuzzOptions(typed);
  const given = prepareFuzzTargetOptions(options, host);
  // Start the worker threads early, so that their adapter processes start in parallel with the main
  // thread's adapter. With a list of known bugs, the workers must wait until the list is loaded.
  const isEarly = given.adapter !== undefined && given.known === undefined && !options.queue;
  await using early = isEarly
    ? setup.openWorkers(
        options.jobs,
        given,
        host.interrupted,
        isBriefSession(options) ? 'brief' : 'long',
      )
    : undefined;
  // Each known bug's scenario is rerun to see whether the bug still occurs. With `--queue` or
  // `--shard`, do these reruns up front: other machines cannot run the scenarios, and all shards
  // must agree on which bugs still occur.
  const verifiesLater = !options.queue && options.shard === undefined;
  const subject = await loadFuzzTarget({ ...options, verifiesLater }, host, setup, given);
  return await runFuzzSession(subject, { typed, options, edition, host, setup, early });
}

interface FuzzCommandContext {
  readonly typed: RawFuzzOptions;
  readonly options: Omit<FuzzOptions, 'edition'>;
  readonly edition: FuzzOptions['edition'];
  readonly host: CommandHost;
  readonly setup: SessionSetup;
  /** The worker threads, if they were started before the implementation was loaded. */
  readonly early: Workers | undefined;
}

async function runFuzzSession(
  subject: FuzzTarget,
  { typed, options: given, edition, host, setup, early }: FuzzCommandContext,
): Promise<ExitStatus> {
  let options = given;
  const { seed, profile, overrides, coverage = false, jobs, shard, queue } = options;
  const audit = options.checkDeterminism ?? false;
  const { tested } = subject;
  using engine = subject.engine;
  const { stage, failOn = defaultFailOn(engine.raft?.about, stage), waive } = options;
  const strictness = mergeStrictness({
    failOn: failOn === 'convention' ? undefined : failOn,
    waive,
    stage,
  });
  const settings = { seed, profile, overrides, coverage, audit, ...subject.names, ...strictness };
  const share = shard && { ...shard, runs: options.runs };
  const { files = [], suite = false } = options;
  const tests = fuzzesExistingTests(options)
    ? await readTestsToFuzz(options, engine, host)
    : undefined;
  const named = { ...settings, tests: tests && { files, suite } };
  const folder = new FuzzSessionFolder(options.out, host.folder, named, share);
  const signal = host.interrupted;
  const code = testedCodeIdentityOf(options, host.folder);
  const stored = await folder.load({ ...options, edition });
  // A continued session keeps the defaults of its edition.
  if (shard === undefined) {
    // The first reading has taken the queue's URL out of the environment.
    const again = { ...typed, edition: stored.edition, queue: queue?.shown };
    const { runs, range, bail, isQuick = false } = readFuzzOptions(again);
    options = { ...options, runs, range, bail, isQuick };
  }
  const commandWith = (changed: object): string =>
    fuzzCommandLine({
      ...typed,
      seed,
      queue: queue?.again,
      fresh: undefined,
      cause: typed.cause === false ? false : undefined,
      shrink: typed.shrink === false ? false : undefined,
      ...changed,
    });
  const command = commandWith({});
  const warnings = options.fresh ? [] : folder.warnings((other) => commandWith({ seed: other }));
  const usual = {
    ...(seed === '1' && { seed: undefined }),
    ...(profile === DEFAULT_PROFILE && { profile: undefined }),
    ...(options.out === 'whitewater-out' && { out: undefined }),
  };
  using outputs = openReportOutputs(options, host);
  const reporter = createFuzzReporter(outputs, engine, host);
  const workload = isBriefSession(options) ? 'brief' : 'long';
  const opened =
    queue && tests === undefined
      ? createLazyWorker(setup, tested, signal)
      : (early ?? setup.openWorkers(jobs, tested, signal, workload));
  await using _late = opened === early ? undefined : opened;
  const workers = engine.known ? withKnownBugVerification(opened, engine.known, signal) : opened;
  await using auditors = audit && !queue ? setup.openWorkers(jobs, tested, signal) : null;
  const surveying = { options: { ...options, edition }, edition: stored.edition, workers, host };
  const repeated = tests && (await planFaultInjectionRuns(tests, surveying));
  if (repeated === null) {
    host.err.write(`interrupted before the first run. To try again: ${command}\n`);
    return EXIT_STATUS.interrupted;
  }
  const { variants, skipped: skippedTests } = repeated ?? {};
  if (variants !== undefined) options = withRunLimit(options, variants.length);
  const sessionOf = (progress: SessionProgress): FuzzSession => ({
    version: packageVersion(),
    edition: progress.edition,
    ...settings,
    ...(repeated && { tests: repeated.tests }),
  });
  // Resuming repeats a sample of the stored runs, to detect changed code. Without a stored
  // sample, all runs may have to be repeated, so reject too low a `--runs` before that slow step.
  if (stored.samples === undefined) throwIfRunLimitExceeded(stored, options);
  const resumption = { progress: stored, session: sessionOf(stored), code, options };
  const { upgradedFrom } = folder;
  const stale = await whyProgressIsStale({
    ...resumption,
    workers,
    host,
    variants,
    upgradedFrom,
  });
  if (signal.aborted && stored.totals.runs > 0) {
    host.err.write(`interrupted before the fuzz session could continue. To continue: ${command}\n`);
    return EXIT_STATUS.interrupted;
  }
  if (stale !== undefined && stored.totals.runs > 0)
    warnings.push(sessionRestartMessage(stale, stored, folder));
  const loaded =
    stale === undefined ? stored : await folder.load({ ...options, edition, fresh: true });
  const { instance = randomUUID() } = loaded;
  const before = { ...loaded, code, tests: repeated?.tests.checksum, ...(queue && { instance }) };
  const session = sessionOf(before);
  for (const warning of warnings) host.err.write(`warning: ${printable(warning)}\n`);
  throwIfRunLimitExceeded(before, options);
  if (isRunSeed(seed) && tests === undefined) {
    const replay = replayCommandForSeed(session, options);
    host.err.write(
      `hint: --seed ${seed} makes new runs, from ${seed}.0 on. To repeat run ${seed}: ${replay}\n`,
    );
  }
  const bugChecker = await createLocalBugChecker(subject, { session, options, workers, host });
  const tools = {
    session,
    options,
    host,
    folder,
    reporter,
    bugChecker,
    command,
    commandWith: ({ waive, stage }: TestTargetOptions) =>
      commandWith({ ...usual, waive, stage, updateKnown: undefined }),
    variants,
    commandForAll:
      variants &&
      commandWith({ ...usual, runs: variants.length, minutes: undefined, seconds: undefined }),
  };
  // These modules are imported lazily, so that a plain fuzz session starts without them.
  await using fleet =
    queue &&
    (await (await import('./attach-queue.ts')).attachToQueue(queue, instance, subject, tools));
  const saveShard =
    shard && (await (await import('./save-shard.ts')).prepareShardSaver(shard, subject, tools));
  const threads = {
    workers,
    auditors,
    jobs: setup.usefulJobs?.(options) ?? jobs,
    signal,
    variants,
  };
  const executor =
    fleet?.executor ?? new ThreadExecutor(runnerSettingsOf(session, options), threads);
  reporter.begin({ session, ...options, resumed: before.totals.runs, warnings, skippedTests });
  fleet?.greet();
  return await runSession({ ...tools, executor, progressStore: folder, saveShard }, before);
}

/** Throws a `UsageError` if the resumed fuzz session has already made more runs than `--runs`. */
function throwIfRunLimitExceeded(
  { totals: { runs } }: SessionProgress,
  { runs: limit, out }: FuzzOptions,
): void {
  if (runs <= limit) return;
  throw new UsageError(
    `${counted(runs, 'run')} of this fuzz session were made already, which is more than ${grouped(limit)}`,
    `to continue it, type --runs ${runs} or more; to start again, add --fresh`,
    `or name another folder than ${out} with --out`,
  );
}
