// The engine is the interface through which commands parse and run scenarios. Its modules are
// loaded on first use, which keeps `--help` fast. Tests can supply their own engine.

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type {
  Diagnostic,
  FilePort,
  Formatted,
  ParsedFile,
  TestCase,
  TestResult,
} from '../../dsl/index.ts';
import {
  type Implementation,
  type KnownPattern,
  patternsApplyingIn,
  type RaftFactory,
  patternsWithRules,
  type TraceEvent,
} from '../../sim/index.ts';
import type { TestTargetOptions } from '../../sim/view/index.ts';
import type { openAdapter } from './adapter/command.ts';
import { loadBugPlantingTool } from './clone.ts';
import { UsageError } from './exit.ts';
import { hasStatementChecksum } from './files/seal.ts';
import type { KnownBugList } from './known/list.ts';
import { describeTestForMatching } from './known/own-tests.ts';
import { defaultEditionForFile, findEnclosingProject } from './project-search.ts';
import { withDefaultRunOptions } from './with-options.ts';
import type * as Language from '../../dsl/index.ts';
import type * as Storms from '../../fuzz/index.ts';

/** Which Raft a command tests, and how. It is plain data, so it can be sent to a worker thread. */
export interface EngineOptions extends TestTargetOptions {
  /** False with `--no-cause`, which turns off the search for a failure's cause. */
  readonly cause?: boolean | undefined;
  /** Whether a debugger may pause the adapter. */
  readonly debugger?: true | undefined;
  /**
   * The files of `--stderr-out`, for the adapter's standard error, and of `--calls-out`, for the
   * protocol calls of a run.
   */
  readonly stderrOut?: string | undefined;
  readonly callsOut?: string | undefined;
  /**
   * Whether this thread may be pinned to one CPU core with its adapter. By default, true except on
   * the main thread, because the threads that it starts would inherit the pinning.
   */
  readonly sharesCore?: boolean;
  readonly updateKnown?: boolean | undefined;
  /**
   * If true, a known bug's scenario is rerun, to check that the bug is not fixed, only when a
   * result matches that bug. Otherwise the scenarios of all known bugs are rerun at the start.
   */
  readonly verifiesLater?: boolean | undefined;
  /**
   * For a worker thread: the known bugs that apply, so that the thread need not read the list of
   * known bugs again.
   */
  readonly patterns?: readonly KnownPattern[] | undefined;
}

/** Options of one run. */
export interface RunSettings {
  /** The seed for tests without a `seed` line. */
  readonly seed: string;
  readonly trace: boolean;
  /** Whether the first run keeps a trace, so that a failure's report needs no second run. */
  readonly runsOnce?: boolean | undefined;
  /** Whether to skip a test whose faults or cluster size are outside the library's fault model. */
  readonly staysInModel?: boolean | undefined;
  /** Whether to record which coverage points the run reaches. */
  readonly coverage?: boolean;
  /**
   * The options with which each worker thread loads its own copy of the simulator and the adapter.
   */
  readonly tested?: EngineOptions | undefined;
  /** A Raft implementation to use for this run, instead of the one that the command has loaded. */
  readonly raft?: RaftFactory;
}

/** A test in progress, which the caller advances step by step. `TestRun` in dsl/ implements it. */
export interface RunningTest {
  /** Advances the test by at most about `ticks` ticks. Returns true once the test has ended. */
  advance(ticks: number): boolean;
  readonly ticks: number;
  /** The seed of the run's random choices. */
  readonly seed: string;
  /** The number of nodes in the cluster, including those that have not started. */
  readonly nodes: number;
  /**
   * Returns the events since the last call, which the run may then discard. Empty without a trace.
   */
  takeEvents(): readonly TraceEvent[];
  interrupt(): void;
  result(): TestResult;
}

/** Parses, formats and runs scenarios against one Raft implementation. */
export interface Engine {
  /** The implementation under test. Absent for the built-in Raft. */
  readonly implementation?: Implementation | undefined;
  /** Ends the adapter's process until it is needed again. */
  readonly end?: () => void;
  parseFile(path: string, text: string, files: FilePort): ParsedFile;
  renderDiagnostic(diagnostic: Diagnostic, source: string): string;
  formatSource(path: string, text: string): Formatted;
  start(test: TestCase, settings: RunSettings): RunningTest;
  /**
   * Searches for what caused a test's failure, and adds it to the result. Absent with `--no-cause`.
   */
  readonly findCause?:
    ((test: TestCase, result: TestResult) => Generator<number, TestResult, void>) | undefined;
  /**
   * Applies the checks of `--strict` to a test's result. Only a passed test can get another result.
   */
  strictResult(
    test: TestCase,
    all: readonly TestCase[],
    result: TestResult,
  ): Generator<undefined, TestResult>;
}

/**
 * The exports of the modules `dsl` and `fuzz`, together with the adapter, planted bug and known
 * bugs that the command has loaded.
 */
export type EngineModules = typeof Language &
  typeof Storms & {
    /** The implementation under test. Absent for the built-in Raft. */
    readonly raft?: RaftFactory;
    /** The name of the planted bug, which is that of its folder. */
    readonly plantedBug?: string;
    /** With a planted bug: starts a test on the built-in Raft without that bug. */
    readonly twin?: Language.CauseOptions['twin'];
    /** True with `--no-cause`, which turns off the search for a failure's cause. */
    readonly skipsCause?: boolean;
    /** Overrides the budget of simulated work that the search for a failure's cause may use. */
    readonly causeWork?: number | undefined;
    /**
     * With `--known`: the signatures of the known bugs that apply. Only the main thread also has
     * the whole list of known bugs, in `known`.
     */
    readonly patterns?: readonly KnownPattern[];
    readonly known?: KnownBugList;
  };

/** Starts the program of `--adapter`. Tests replace `open` with an in-process adapter. */
export const ADAPTER_LAUNCHER = {
  async open(...given: Parameters<typeof openAdapter>): Promise<RaftFactory> {
    return (await import('./adapter/command.ts')).openAdapter(...given);
  },
};

/**
 * Loads an `Engine` for the Raft that `tested` names, by default the built-in Raft. Errors: a
 * `UsageError` if the adapter or the planted bug does not work.
 */
export async function loadEngine(tested?: TestTargetOptions, folder?: string): Promise<Engine> {
  return createEngineFrom(await loadEngineModules(tested, folder));
}

/**
 * Loads an `Engine` for the built-in Raft, with the edition of the project that contains `folder`
 * or one of `paths`. Errors: a `UsageError`.
 */
export async function loadProjectEngine(paths: readonly string[], folder: string): Promise<Engine> {
  return loadEngine({ projectEdition: findEnclosingProject(folder, paths)?.edition() }, folder);
}

/** Wraps loaded modules in the `Engine` interface. */
export function createEngineFrom(
  modules: EngineModules,
  random = modules.createRandomPort(),
): Engine {
  const { findCause, twin, formatSource, parseFile, renderDiagnostic, TestRun, raft } = modules;
  return {
    implementation: raft?.about,
    end: () => raft?.end(),
    parseFile,
    renderDiagnostic,
    formatSource,
    start: (test, settings) => new TestRun(test, { raft, ...settings, random }),
    findCause: modules.skipsCause
      ? undefined
      : (test, result) =>
          findCause(test, result, { random, raft, twin, budgetWork: modules.causeWork }),
    strictResult: (test, all, result) =>
      modules.strictResult(test, all, result, { seed: result.seed, random, raft }),
  };
}

/**
 * Imports the modules `dsl` and `fuzz`, and starts the adapter or plants the bug that `options`
 * name. Planting needs Whitewater's sources. `isStopped` is polled while the adapter's answer is
 * late. `signal` aborts the reruns of known bugs. Errors: a `UsageError` if the adapter or the
 * planted bug does not work.
 */
export async function loadEngineModules(
  options: EngineOptions = {},
  folder = '.',
  isStopped?: () => boolean,
  signal?: AbortSignal,
): Promise<EngineModules> {
  const { failOn, waive, stage } = options;
  let modules = await loadModulesForRaft(options, folder, isStopped);
  if (failOn !== undefined) modules = withDefaultRunOptions(modules, () => ({ failOn }));
  if (stage !== undefined) modules = withDefaultRunOptions(modules, () => ({ stage }));
  modules = await withKnownBugList(modules, options, folder, signal);
  // Add the waivers only after the scenarios of known bugs have run, because a waiver fixes no bug.
  if (waive !== undefined) modules = withDefaultRunOptions(modules, () => ({ waive }));
  const parseFile: EngineModules['parseFile'] = (path, text, files, limits, above) => {
    const edition = defaultEditionForFile(options, resolve(folder, path), text);
    const file = modules.parseFile(path, text, files, limits, above, edition);
    // A saved failure without a `fail on` line was found with `--fail-on convention`, so rerun it
    // with that setting.
    const usual = failOn ?? modules.raft?.about.failOn ?? 'convention';
    const saved =
      usual !== 'convention' &&
      hasStatementChecksum(file.text) &&
      ({ failOn: 'convention' } as const);
    const isSaved =
      stage !== undefined && hasStatementChecksum(file.text) && ({ isSaved: true } as const);
    return { ...file, tests: file.tests.map((test) => ({ ...saved, ...test, ...isSaved })) };
  };
  return { ...modules, parseFile, skipsCause: options.cause === false };
}

async function withKnownBugList(
  modules: EngineModules,
  options: EngineOptions,
  folder: string,
  signal?: AbortSignal,
): Promise<EngineModules> {
  const { known: file, updateKnown = false, verifiesLater = false, patterns } = options;
  if (patterns !== undefined) return withKnownBugPatterns(modules, patterns, folder);
  if (file === undefined && !updateKnown) return modules;
  try {
    if (file === undefined)
      throw new UsageError('--update-known needs the file to write', 'add --known known.json');
    const { KnownBugList } = await import('./known/list.ts');
    const known = new KnownBugList(file, options, modules, folder);
    if (updateKnown) await known.beginUpdate(signal);
    else if (!verifiesLater) await known.verify(signal);
    return { ...withKnownBugPatterns(modules, known.patterns, folder), known };
  } catch (error) {
    modules.raft?.end();
    throw error;
  }
}

/** Passes the known bugs to every run. Later changes to `patterns` apply from the next run on. */
function withKnownBugPatterns(
  modules: EngineModules,
  patterns: readonly KnownPattern[],
  folder: string,
): EngineModules {
  const shared = (test?: TestCase) => ({ known: knownBugsApplyingTo(patterns, folder, test) });
  return { ...withDefaultRunOptions(modules, shared), patterns };
}

/** The known bugs that apply to a run. `test` is absent for a random run. */
export function knownBugsApplyingTo(
  patterns: readonly KnownPattern[],
  folder: string,
  test?: TestCase,
): KnownPattern[] {
  return patternsWithRules(
    patternsApplyingIn(patterns, test && describeTestForMatching(test, folder)),
  );
}

async function loadModulesForRaft(
  tested: EngineOptions,
  folder: string,
  isStopped?: () => boolean,
): Promise<EngineModules> {
  const { bug: typedBug, adapter, adapterTimeout, stderrOut, sharesCore = !isMainThread } = tested;
  const stderrPath = stderrOut && resolve(folder, stderrOut);
  if (typedBug === undefined) {
    const real = {
      ...(await import('../../dsl/index.ts')),
      ...(await import('../../fuzz/index.ts')),
    };
    if (adapter === undefined) return real;
    const options = { adapter, adapterTimeout, stderrPath, sharesCore, project: tested.project };
    return {
      ...real,
      raft: await ADAPTER_LAUNCHER.open({ ...options, isDebugged: tested.debugger }, isStopped),
    };
  }
  const bug = resolve(folder, typedBug);
  const { bugHint, loadBug, plantBug } = await loadBugPlantingTool();
  try {
    const { TestRun } = await import('../../dsl/index.ts');
    return {
      ...(await plantBug(loadBug(bug))),
      plantedBug: basename(bug),
      twin: (test, options) => new TestRun(test, options),
    };
  } catch (error) {
    const reason = (error instanceof Error ? error.message : String(error)).replaceAll('\n', '; ');
    throw new UsageError(
      reason,
      existsSync(join(bug, 'bug.json')) ? undefined : await bugHint(bug),
    );
  }
}
