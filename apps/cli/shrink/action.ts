// `whitewater shrink`: makes any failing test small.

import { resolve } from 'node:path';
import { type Failure, missingOwnCode, type TestCase } from '../../../dsl/index.ts';
import { withSavingRelease } from '../../../dsl/migrations/index.ts';
import { BUDGET_RUNS } from '../../../fuzz/index.ts';
import { loadEngine, type Engine } from '../../engine/load.ts';
import { executeTest } from '../../system/runs/execute.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { shrinkTest, type ShrunkScenario } from '../../bugs/failures/shrinking.ts';
import { countStatements } from '../../bugs/failures/statements.ts';
import { findExactlyOneFile } from '../../system/files/collect.ts';
import { withFingerprintComment } from '../../system/files/fingerprint.ts';
import { freeFileName } from '../../system/files/free-name.ts';
import { saveOutput } from '../../system/files/save-output.ts';
import { followSymlinks, checkedOutputPath } from '../../system/files/target.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import { createProgressDisplay, secondsText } from '../../system/common/progress.ts';
import { packageVersion } from '../../system/common/version.ts';
import { counted, grouped, printable, raftName } from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
  targetFlagsText,
} from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import { reportLayoutFor } from '../shared/report/failure.ts';
import { scenarioLines } from '../shared/report/shrunk.ts';
import { type LoadedFile, loadTests, pickTests } from '../shared/session/load.ts';
import { resolveSeedOption } from '../shared/common/seed.ts';
import { createShrinkWatcher } from '../shared/common/shrink-watcher.ts';
import { renderBugReport } from '../shared/fuzzing/reports/bug-text.ts';

/** The options of `shrink` as typed on the command line. */
export interface RawShrinkOptions extends TestTargetOptions {
  readonly out?: string | undefined;
  readonly runs?: number | undefined;
  readonly seed: string;
  readonly json?: boolean | undefined;
}

const SHRINK_RUNS_MAX = 1_000_000_000;

/** Shrinks the test that the path names. If interrupted, it saves the smallest scenario so far. */
export async function shrinkCommand(
  path: string,
  typed: RawShrinkOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const started = host.now();
  const budgetRuns = typed.runs ?? BUDGET_RUNS;
  const { seed } = resolveSeedOption(typed.seed);
  using engine = await loadEngine({ ...typed, sharesCore: true }, host.folder);
  const raft = raftName({ ...typed, service: engine.service }, engine.raft?.about);
  const file = await findExactlyOneFile(path, host.folder);
  const usual = `${file.shown.replace(/(\.plan)?\.raft$/i, '')}.shrunk.raft`;
  const out = typed.out ?? freeFileName(usual, host.folder, 'scenario');
  if (followSymlinks(resolve(host.folder, out)) === followSymlinks(file.path)) {
    throw new UsageError(
      `--out ${out} is the file that is to be shrunk`,
      'give another file, so that what it says is not lost',
    );
  }
  checkedOutputPath(out, {
    option: '--out',
    folder: host.folder,
    writes: 'scenario',
  });
  const loaded = loadTests(engine, file, host);
  const test = requireSingleTest(loaded);
  const missing = missingOwnCode(test, engine.runner.setup);
  if (missing !== undefined) throw new UsageError(missing.message, ...missing.why);
  const circumstances = { engine, seed, host };
  const progress = await createProgressDisplay(host);
  const shrunk = await shrinkTest(
    engine,
    test,
    { seed, budgetRuns },
    createShrinkWatcher(host, progress, budgetRuns),
  );
  progress.hide();
  if (shrunk === undefined) {
    if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
    throw nothingToShrinkError(file.shown, raft, typed);
  }
  const { problem } = shrunk;
  const text = withSavingRelease(shrunk.text, packageVersion());
  if (problem !== undefined) host.err.write(`warning: ${printable(problem)}\n`);
  saveOutput(out, 'scenario', text, host.folder);
  const failure = typed.json === true ? undefined : await rerunShrunkTest(out, text, circumstances);
  const milliseconds = host.now() - started;
  const ending = { file: file.shown, out, ...shrunk, text, budgetRuns };
  printShrinkReport({ ...ending, failure, milliseconds }, raft, typed, host);
  return host.interrupted.aborted ? EXIT_STATUS.interrupted : EXIT_STATUS.ok;
}

function requireSingleTest(loaded: LoadedFile): TestCase {
  const tests = pickTests(loaded);
  const [test] = tests;
  if (test !== undefined && tests.length === 1) return test;
  const { file } = loaded;
  const lines = [...new Set(tests.map(({ line }) => line))];
  const hint =
    lines.length > 1
      ? `say which by its line: ${lines.map((line) => `${file.shown}:${line}`).join(', ')}`
      : 'take its `for` line out, and write one of the values in its place';
  throw new UsageError(`${file.shown} has ${tests.length} tests there`, hint);
}

/** What is needed to rerun the shrunk test. */
interface RerunContext {
  readonly engine: Engine;
  readonly seed: string;
  readonly host: CommandHost;
}

function nothingToShrinkError(file: string, raft: string, typed: TestTargetOptions): UsageError {
  return new UsageError(
    `${file} does not fail on ${raft}: there is nothing to shrink`,
    `see what it does: ${commandName()} run ${shellQuoted(file)}${targetFlagsText(typed)} --trace`,
  );
}

/**
 * Runs the shrunk test, and returns its failure. Undefined if the test expects its violation, or
 * after an interruption.
 */
async function rerunShrunkTest(
  file: string,
  text: string,
  { engine, seed, host }: RerunContext,
): Promise<Failure | undefined> {
  const test = engine.parseFile(file, text, { read: () => undefined }).tests.at(0);
  if (test === undefined || host.interrupted.aborted) return undefined;
  return (await executeTest(engine, test, { seed, trace: false }, host.interrupted)).failure;
}

/** The result of `whitewater shrink`, with all that its report shows. */
interface ShrinkReport extends ShrunkScenario {
  readonly file: string;
  readonly out: string;
  /** How many statements the original test carried out. */
  readonly before: number;
  readonly budgetRuns: number;
  /** How the shrunk scenario fails. */
  readonly failure: Failure | undefined;
  readonly milliseconds: number;
}

function printShrinkReport(
  { file, out, before, text, runs, unfinished, budgetRuns, failure, milliseconds }: ShrinkReport,
  raft: string,
  typed: RawShrinkOptions,
  host: CommandHost,
): void {
  const isCut = unfinished === 'cut';
  const after = countStatements(text);
  const interrupted = host.interrupted.aborted;
  if (typed.json === true) {
    const object = { type: 'shrunk', file, out, before, after, runs, interrupted, isCut };
    return writeJson(host.out, {
      ...object,
      text: withFingerprintComment(text),
      raft,
      codeChanged: host.codeChanged?.(),
    });
  }
  const options = { seed: nonDefaultSeedOf(typed), ...pickTargetOptions(typed) };
  const commands = ['view', 'run'].map(
    (name) =>
      [
        name,
        commandLineWithOptions(`${commandName()} ${name} ${shellQuoted(out)}`, options),
      ] as const,
  );
  const look = reportLayoutFor(host.out, textStylesFor(host.out));
  const change =
    after < before
      ? `shrunk from ${counted(before, 'statement')} to ${grouped(after)}`
      : `nothing smaller than ${counted(before, 'statement')} found`;
  const spent = `(${counted(runs, 'run')} on ${printable(raft)}, ${secondsText(milliseconds)})`;
  const lines = [
    ...(failure === undefined
      ? [...scenarioLines(text), '', ...commands.map(([, command]) => `  ${command}`)]
      : renderBugReport({ failure, tags: [], scenario: text, commands }, look)),
    '',
    `${printable(file)}: ${change}${interrupted ? ', interrupted' : ''}  ${look.style.faint(spent)}`,
    ...(isCut ? [largerBudgetHint(file, budgetRuns, typed)] : []),
  ];
  host.out.write(`${lines.join('\n')}\n`);
}

/** The report line that suggests running `shrink` again with a larger `--runs` budget. */
function largerBudgetHint(file: string, budgetRuns: number, typed: RawShrinkOptions): string {
  const runs = Math.min(SHRINK_RUNS_MAX, Math.max(BUDGET_RUNS, 4 * budgetRuns));
  const options = {
    runs,
    seed: nonDefaultSeedOf(typed),
    out: typed.out,
    ...pickTargetOptions(typed),
  };
  const more = commandLineWithOptions(`${commandName()} shrink ${shellQuoted(file)}`, options);
  return `The budget ran out, so the scenario may shrink further: ${more}`;
}

/** The seed for a suggested command. Undefined for the default seed. */
function nonDefaultSeedOf({ seed }: RawShrinkOptions): string | undefined {
  return seed === '1' ? undefined : seed;
}
