// Loads the engine of a command from its options, with its list of known bugs. The simulator is imported on
// first use, which keeps `--help` fast.

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type { TestCase } from '../../dsl/index.ts';
import {
  type KnownPattern,
  patternsApplyingIn,
  type RaftFactory,
  patternsWithRules,
} from '../../sim/index.ts';
import type { openAdapter } from '../system/adapter/command.ts';
import { loadBugPlantingTool } from '../system/common/clone.ts';
import { UsageError } from '../system/common/exit.ts';
import type { KnownBugList } from '../bugs/known/list.ts';
import { describeTestForMatching } from '../bugs/known/own-tests.ts';
import { defaultEditionForFile, findEnclosingProject } from '../system/project/project-search.ts';
import type { EngineOptions, BareEngine } from '../system/runs/engine.ts';

/**
 * The engine of a command. Its list of known bugs reruns scenarios on the bare engine. Disposing of it ends
 * its adapter's process.
 */
export interface Engine extends BareEngine, Disposable {
  /** With `--known`, on the main thread. */
  readonly known?: KnownBugList | undefined;
}

/** Starts the program of `--adapter`. Tests replace `open` with an in-process adapter. */
export const ADAPTER_LAUNCHER = {
  async open(...given: Parameters<typeof openAdapter>): Promise<RaftFactory> {
    return (await import('../system/adapter/command.ts')).openAdapter(...given);
  },
};

/**
 * Loads an `Engine` for the built-in Raft, with the edition of the project that contains `folder`
 * or one of `paths`. Errors: a `UsageError`.
 */
export async function loadProjectEngine(paths: readonly string[], folder: string): Promise<Engine> {
  return loadEngine({ projectEdition: findEnclosingProject(folder, paths)?.edition() }, folder);
}

/**
 * Loads the simulator, and loads the service, starts the adapter or plants the bug that `options` name. Planting needs
 * Whitewater's sources. `isStopped` is polled while the adapter's answer is late. `signal` aborts
 * the reruns of known bugs. Errors: a `UsageError` if the adapter or the planted bug does not work.
 */
export async function loadEngine(
  options: EngineOptions = {},
  folder = '.',
  isStopped?: () => boolean,
  signal?: AbortSignal,
): Promise<Engine> {
  const { waive } = options;
  // The scenarios of known bugs run on `plain`, which has no waivers, because a waiver fixes no bug.
  using untilLoaded = new DisposableStack();
  const plain = untilLoaded.use(await loadPlainEngine(options, folder, isStopped));
  const list = await loadKnownBugs(plain, options, folder, signal);
  untilLoaded.move();
  const { patterns } = list;
  const knownFor = patterns && ((test?: TestCase) => knownBugsApplyingTo(patterns, folder, test));
  const parseFile: Engine['parseFile'] = (path, text, files, limits, above) => {
    const edition = defaultEditionForFile(options, resolve(folder, path), text);
    return plain.parseFile(path, text, files, limits, above, edition);
  };
  return { ...plain, ...list, parseFile, runner: plain.runner.with({ waive, knownFor }) };
}

/** Later changes to the returned `patterns` apply from the next run on. */
async function loadKnownBugs(
  engine: Engine,
  options: EngineOptions,
  folder: string,
  signal?: AbortSignal,
): Promise<Pick<Engine, 'patterns' | 'known'>> {
  const { known: file, updateKnown = false, verifiesLater = false, patterns } = options;
  if (patterns !== undefined) return { patterns };
  if (file === undefined && !updateKnown) return {};
  if (file === undefined)
    throw new UsageError('--update-known needs the file to write', 'add --known known.json');
  const { KnownBugList } = await import('../bugs/known/list.ts');
  const known = new KnownBugList(file, options, engine, folder);
  if (updateKnown) await known.beginUpdate(signal);
  else if (!verifiesLater) await known.verify(signal);
  return { patterns: known.patterns, known };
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

/** An engine with the Raft under test and its strictness, but without known bugs and waivers. */
async function loadPlainEngine(
  tested: EngineOptions,
  folder: string,
  isStopped?: () => boolean,
): Promise<Engine> {
  const { bug, failOn, stage } = tested;
  const service = await loadServiceOf(tested, folder);
  const dsl = await import('../../dsl/index.ts');
  const planted = bug === undefined ? undefined : await loadPlantedBuild(resolve(folder, bug));
  const { parseFile, renderDiagnostic, formatSource } = planted ?? dsl;
  const { FuzzRunner } = planted ?? (await import('../../fuzz/index.ts'));
  const raft = planted ? undefined : await openAdapterOf(tested, folder, isStopped);
  return {
    parseFile,
    renderDiagnostic,
    formatSource,
    runner: new FuzzRunner({ ...service?.options, raft, failOn, stage, unplanted: planted && dsl }),
    raft,
    implementation: raft?.about,
    ...(service && { service: service.name }),
    ...(bug !== undefined && { plantedBug: basename(resolve(folder, bug)) }),
    searchesCause: tested.cause !== false,
    [Symbol.dispose]() {
      raft?.end();
      service?.process?.dispose();
    },
  };
}

async function loadServiceOf(tested: EngineOptions, folder: string) {
  const { project } = tested;
  if (project?.service === undefined) return undefined;
  if (project.isProgram === true) {
    const { loadMachineProgram } = await import('./machine-program.ts');
    return loadMachineProgram(project, project.service, tested, folder);
  }
  const { loadService } = await import('./service.ts');
  return { ...(await loadService(project, project.service, folder)), process: undefined };
}

async function openAdapterOf(
  tested: EngineOptions,
  folder: string,
  isStopped?: () => boolean,
): Promise<RaftFactory | undefined> {
  const { adapter, adapterTimeout, stderrOut, project, sharesCore = !isMainThread } = tested;
  if (adapter === undefined) return undefined;
  const stderrPath = stderrOut && resolve(folder, stderrOut);
  const { withoutPowerCuts } = tested;
  const options = { adapter, adapterTimeout, stderrPath, sharesCore, project, withoutPowerCuts };
  return ADAPTER_LAUNCHER.open({ ...options, isDebugged: tested.debugger }, isStopped);
}

async function loadPlantedBuild(bug: string) {
  const { bugHint, loadBug, plantBug } = await loadBugPlantingTool();
  try {
    return await plantBug(loadBug(bug));
  } catch (error) {
    const reason = (error instanceof Error ? error.message : String(error)).replaceAll('\n', '; ');
    throw new UsageError(
      reason,
      existsSync(join(bug, 'bug.json')) ? undefined : await bugHint(bug),
    );
  }
}
