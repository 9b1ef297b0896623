// Runs the tests of a scenario file in a worker of vitest, in the same way as the command.

import type { TaskMeta } from 'vitest';
import {
  type Limits,
  parseFile,
  type TestCase,
  TestRun,
  withCause,
  type Verdict,
} from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import type { EditionName, Gap, Level, RuleWarning, Strictness } from '../../sim/index.ts';
import { engineOf, loadModules, type Modules } from '../../apps/system/engine-loader.ts';
import { UsageError } from '../../apps/system/exit.ts';
import { isSealed } from '../../apps/system/files/seal.ts';
import { withOtherLibraryNote } from '../../apps/system/other-library.ts';
import type { Finished } from '../../apps/system/page/carry.ts';
import { pageKeeper } from '../../apps/system/page/keep.ts';
import { inert } from '../../apps/system/inert.ts';
import { raftName, type Replay, replayOf, ruleNotes, visible } from '../../sim/view/index.ts';
import { errorAt, failureError } from './failure.ts';

/** Ticks after which the worker handles messages of vitest, and Ctrl-C. */
const PIECE_TICKS = 256;

/** Everything that the tests of a file depend on. Plain data. */
export interface FileSetup extends Strictness {
  /** Its path in reports. */
  readonly path: string;
  /** The text of the file and of all it uses, by path. */
  readonly sources: readonly (readonly [path: string, text: string])[];
  /** Absolute path of the folder of the run. */
  readonly folder: string;
  readonly adapter?: string | undefined;
  /** Whether a command in `folder` must ask for the built-in Raft. */
  readonly builtIn?: boolean;
  readonly seed: string;
  readonly edition?: EditionName | undefined;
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

/** A file, which is parsed when its first test runs. */
export function raftFile(setup: FileSetup): RaftFile {
  let parsed: readonly TestCase[] | undefined;
  const tests = (): readonly TestCase[] => (parsed ??= testsOf(setup));
  return {
    async run(index, task, signal, skip) {
      const modules = await modulesFor(setup);
      try {
        await play(tests(), index, { setup, modules, task, signal, skip });
      } finally {
        modules.raft?.end();
      }
    },
    mistake: (found) => mistake(found, setup.folder),
    warn({ file, span, message, hint }) {
      const advice = hint === undefined ? '' : `\nhint: ${visible(hint)}`;
      console.warn(`${file}:${span.line}:${span.column}: ${visible(message)}${advice}`);
    },
  };
}

/** Throws a mistake in a file. */
export function mistake({ file, span, message, hint, refusals }: Mistake, folder = '/'): never {
  const lines = [
    visible(message),
    ...(hint === undefined ? [] : [`hint: ${visible(hint)}`]),
    ...(refusals ?? []).map((refusal) => `note: ${visible(refusal)}`),
  ];
  throw errorAt('RaftMistake', lines.join('\n'), [{ file, ...span }], folder);
}

/** Starts the adapter, if there is one. */
async function modulesFor({ adapter, folder, failOn, waive }: FileSetup): Promise<Modules> {
  try {
    return await loadModules({ adapter, failOn, waive }, folder);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw errorAt(
      'RaftMistake',
      [error.message, ...error.hint].map(visible).join('\n'),
      [],
      folder,
    );
  }
}

function testsOf({ path, sources, limits, edition }: FileSetup): readonly TestCase[] {
  const texts = new Map(sources);
  const { tests } = parseFile(
    path,
    texts.get(path) ?? '',
    { read: (used) => texts.get(used) },
    limits,
  );
  // A failure that was saved without `fail on` was found with `convention`.
  const saved = isSealed(texts.get(path) ?? '') && ({ failOn: 'convention' } as const);
  return tests.map((test) => ({ ...saved, ...test, edition: test.edition ?? edition }));
}

interface Play {
  readonly setup: FileSetup;
  readonly modules: Modules;
  readonly task: Task;
  readonly signal: AbortSignal | undefined;
  readonly skip: Skip | undefined;
}

async function play(tests: readonly TestCase[], index: number, from: Play): Promise<void> {
  const {
    setup,
    modules: { raft },
    task,
    signal,
    skip,
  } = from;
  const test = tests[index];
  if (test === undefined) throw new Error(`${setup.path} has no test ${index}`);
  const { adapter, builtIn, edition, failOn, waive } = setup;
  const options = { seed: setup.seed, random: createRandomPort(), failOn, waive, raft };
  const run = new TestRun(test, options);
  while (signal?.aborted !== true && !run.advance(PIECE_TICKS)) {
    await new Promise<void>((resolve) => setImmediate(resolve));
  }
  if (signal?.aborted === true) run.interrupt();
  const result = withOtherLibraryNote(withCause(test, run.result(), options), test, raft?.about);
  const { seed, verdict, ticks, hash, output, notes, gaps, warnings } = result;
  const level = result.failure?.level;
  task.meta.whitewater = {
    seed,
    verdict,
    ticks,
    hash,
    raft: raftName({}, raft?.about),
    ...(level && { level }),
    ...(gaps && { gaps }),
    ...(warnings && { warnings }),
  };
  for (const line of output.flatMap(({ text }) => text)) print(`> ${visible(line)}`);
  for (const note of notes) print(`note: ${visible(note)}`);
  for (const { kind, text } of gaps ?? []) print(`${kind}: ${visible(text)}`);
  for (const note of ruleNotes(result)) print(visible(note));
  if (verdict === 'passed') return;
  if (result.skipped !== undefined && skip !== undefined)
    return skip(visible(result.skipped.reason));
  const again = replayOf(result, test, tests, { adapter, builtIn, edition, failOn, waive });
  const replay = await withPage(
    { test, result, replay: { ...again, program: setup.command } },
    from,
  );
  if (replay.page !== undefined)
    task.meta.whitewater = { ...task.meta.whitewater, page: replay.page };
  throw failureError(result, test, replay, setup.folder);
}

/** A page that cannot be written must not hide the failure. */
async function withPage(finished: Finished, { setup, modules, signal }: Play): Promise<Replay> {
  const host = { folder: setup.folder, interrupted: signal ?? new AbortController().signal };
  const hasOwnLimits = Object.keys(setup.limits).length > 0;
  try {
    const keepPage = await pageKeeper(setup, engineOf(modules), host);
    return (await keepPage?.({ ...finished, hasOwnLimits })) ?? finished.replay;
  } catch (error) {
    console.warn(`no page was written: ${(error as Error).message}`);
    return finished.replay;
  }
}

function print(line: string): void {
  console.log(inert(line));
}
