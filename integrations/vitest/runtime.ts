// Runs the tests of a scenario file in a worker of vitest, in the same way as the command.

import { resolve } from 'node:path';
import type { TaskMeta } from 'vitest';
import { type Limits, parseFile, type TestCase, type Verdict } from '../../dsl/index.ts';
import type { Gap, Level, RuleWarning } from '../../sim/index.ts';
import { buildProject } from '../../apps/system/code/build.ts';
import { loadEngine, type Engine } from '../../apps/engine/load.ts';
import { judgeTest } from '../../apps/engine/verdict.ts';
import { UsageError } from '../../apps/system/common/exit.ts';
import type { FinishedTest } from '../../apps/system/page/carry.ts';
import { createFailurePageWriter } from '../../apps/system/page/keep.ts';
import { defaultEditionForFile } from '../../apps/system/project/project-search.ts';
import { detectShell } from '../../apps/system/common/started.ts';
import { defuseCiCommands } from '../../apps/system/common/inert.ts';
import { raftName, ruleNotes, withoutControlCharacters } from '../../sim/view/index.ts';
import {
  type Replay,
  setCommandShell,
  replayOf,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../apps/command-line/index.ts';
import { errorAt, failureError } from './failure.ts';

/** Everything that the tests of a file depend on. Plain data. */
export interface FileSetup extends TestTargetOptions {
  /** Its path in reports. */
  readonly path: string;
  /** The text of the file and of all it uses, by path. */
  readonly sources: readonly (readonly [path: string, text: string])[];
  /** Absolute path of the folder of the run. */
  readonly folder: string;
  readonly seed: string;
  readonly limits: Partial<Limits>;
  /** The folder for the pages of failures, if they are kept. */
  readonly html?: string | undefined;
  /** What starts Whitewater in `folder`. */
  readonly command?: string;
}

/** The result of a scenario, for reporters: `task.meta.whitewater`. */
export interface WhitewaterTaskMeta {
  readonly seed: string;
  readonly verdict: Verdict;
  readonly ticks: number;
  /** The hash that `whitewater run` prints. */
  readonly hash: string;
  /** The Raft that ran, such as `the built-in Raft`. */
  readonly raft?: string;
  /** How much its failure matters. */
  readonly level?: Level;
  /** What it skipped, excused or left unchecked; absent if nothing. */
  readonly gaps?: readonly Gap[];
  /** The rules that broke with weaker evidence than `failOn`; absent if none did. */
  readonly warnings?: readonly RuleWarning[];
  /** The HTML file that shows its failure. */
  readonly page?: string;
}

declare module 'vitest' {
  interface TaskMeta {
    /** The result of a scenario; absent for other tests. */
    whitewater?: WhitewaterTaskMeta;
  }
}

/** The part of a vitest task that is used here. */
interface Task {
  readonly meta: TaskMeta;
}

/** Ends a test as skipped. */
type Skip = (reason: string) => void;

/** A mistake in a file. */
interface Mistake {
  readonly file: string;
  readonly span: { readonly line: number; readonly column: number };
  readonly message: string;
  readonly hint?: string;
  readonly refusals?: readonly string[];
}

/** The functions that the module of a file calls. */
export interface RaftFile {
  /** Runs a test. If it does not pass, rejects with an error that points into the file. */
  run(index: number, task: Task, signal?: AbortSignal, skip?: Skip): Promise<void>;
  /** Throws a mistake in the file. */
  mistake(mistake: Mistake): never;
  /** Prints a warning about the file. */
  warn(mistake: Mistake): void;
}

/** A file, which is parsed when its first test runs. `startedMs` tells when vitest began this run. */
export function raftFile(setup: FileSetup, startedMs?: () => number | undefined): RaftFile {
  let parsed: readonly TestCase[] | undefined;
  const tests = (): readonly TestCase[] => (parsed ??= testsOf(setup));
  let built: Promise<void> | undefined;
  return {
    async run(index, task, signal, skip) {
      await (built ??= build(setup, startedMs, signal));
      using engine = await engineFor(setup);
      await play(tests(), index, { setup, engine, task, signal, skip });
    },
    mistake: (found) => mistake(found, setup.folder),
    warn({ file, span, message, hint }) {
      const advice = hint === undefined ? '' : `\nhint: ${withoutControlCharacters(hint)}`;
      console.warn(
        `${file}:${span.line}:${span.column}: ${withoutControlCharacters(message)}${advice}`,
      );
    },
  };
}

/** Throws a mistake in a file. */
export function mistake({ file, span, message, hint, refusals }: Mistake, folder = '/'): never {
  const lines = [
    withoutControlCharacters(message),
    ...(hint === undefined ? [] : [`hint: ${withoutControlCharacters(hint)}`]),
    ...(refusals ?? []).map((refusal) => `note: ${withoutControlCharacters(refusal)}`),
  ];
  throw errorAt('RaftMistake', lines.join('\n'), [{ file, ...span }], folder);
}

/** Files run side by side, but only one of them builds at a time. */
async function build(
  { project, folder }: FileSetup,
  started?: () => number | undefined,
  signal?: AbortSignal,
): Promise<void> {
  if (project === undefined) return;
  let output = '';
  const err = { write: (text: string) => void (output += text) };
  // A worker can outlive vitest.
  const orphaned = new AbortController();
  const abort = (): void => orphaned.abort();
  process.once('disconnect', abort);
  const interrupted = AbortSignal.any([orphaned.signal, ...(signal ? [signal] : [])]);
  const onWarning = (line: string): void => console.warn(`whitewater: ${line}`);
  try {
    await buildProject(project, { folder, err, interrupted, onWarning, startedMs: started?.() });
  } catch (error) {
    throw explained(error, folder, output);
  } finally {
    process.off('disconnect', abort);
  }
}

/** Starts the adapter, if there is one. */
async function engineFor(setup: FileSetup): Promise<Engine> {
  try {
    return await loadEngine({ ...pickTargetOptions(setup), verifiesLater: true }, setup.folder);
  } catch (error) {
    throw explained(error, setup.folder);
  }
}

function explained(error: unknown, folder: string, output = ''): unknown {
  if (!(error instanceof UsageError)) return error;
  const lines = [error.message, ...error.hint].map(withoutControlCharacters);
  return errorAt('RaftMistake', [...lines, output].join('\n').trimEnd(), [], folder);
}

function testsOf(setup: FileSetup): readonly TestCase[] {
  const { path, sources, limits, folder } = setup;
  const texts = new Map(sources);
  const text = texts.get(path) ?? '';
  const edition = defaultEditionForFile(setup, resolve(folder, path), text);
  const files = { read: (used: string) => texts.get(used) };
  return parseFile(path, text, files, limits, undefined, edition).tests;
}

interface Play {
  readonly setup: FileSetup;
  readonly engine: Engine;
  readonly task: Task;
  readonly signal: AbortSignal | undefined;
  readonly skip: Skip | undefined;
}

async function play(tests: readonly TestCase[], index: number, from: Play): Promise<void> {
  const { setup, engine, task, signal, skip } = from;
  const { raft } = engine;
  const test = tests[index];
  if (test === undefined) throw new Error(`${setup.path} has no test ${index}`);
  const { stage } = setup;
  const stop = signal ?? new AbortController().signal;
  const settings = { seed: setup.seed, trace: false };
  const { result, known } = await judgeTest(engine, test, settings, { signal: stop, cause: true });
  const { isAccepted = false, reasons = [] } = known ?? {};
  const { seed, verdict, ticks, hash, output, notes, gaps, warnings } = result;
  const level = result.failure?.level;
  task.meta.whitewater = {
    seed,
    verdict,
    ticks,
    hash,
    raft: raftName({ stage, service: engine.service }, raft?.about),
    ...(level && { level }),
    ...(gaps && { gaps }),
    ...(warnings && { warnings }),
  };
  for (const line of output.flatMap(({ text }) => text))
    print(`> ${withoutControlCharacters(line)}`);
  for (const note of notes) print(`note: ${withoutControlCharacters(note)}`);
  for (const { kind, text } of gaps ?? []) print(`${kind}: ${withoutControlCharacters(text)}`);
  for (const note of ruleNotes(result)) print(withoutControlCharacters(note));
  if (isAccepted) print(`known bug: ${withoutControlCharacters(reasons.at(-1) ?? '')}`);
  if (verdict === 'passed' || isAccepted) return;
  if (result.skipped !== undefined && skip !== undefined)
    return skip(withoutControlCharacters(result.skipped.reason));
  setCommandShell(detectShell());
  const again = replayOf(result, test, tests, pickTargetOptions(setup));
  const replay = await withPage(
    { test, result, replay: { ...again, program: setup.command } },
    from,
  );
  if (replay.page !== undefined)
    task.meta.whitewater = { ...task.meta.whitewater, page: replay.page };
  throw failureError(result, test, replay, setup.folder);
}

/** A page that cannot be written must not hide the failure. */
async function withPage(ran: FinishedTest, { setup, engine, signal }: Play): Promise<Replay> {
  const host = { folder: setup.folder, interrupted: signal ?? new AbortController().signal };
  const hasOwnLimits = Object.keys(setup.limits).length > 0;
  try {
    const keepPage = await createFailurePageWriter(setup, engine, host);
    return (await keepPage?.({ ...ran, hasOwnLimits })) ?? ran.replay;
  } catch (error) {
    console.warn(`no page was written: ${(error as Error).message}`);
    return ran.replay;
  }
}

function print(line: string): void {
  console.log(defuseCiCommands(line));
}
