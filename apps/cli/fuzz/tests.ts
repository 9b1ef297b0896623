// Reads the tests of `fuzz FILE…`, runs each once unchanged, and derives from them the runs of a
// fuzz session, each of which adds one fault to a test.

import { join, relative, sep } from 'node:path';
import type { TestCase } from '../../../dsl/index.ts';
import { type FaultSurvey, Variants } from '../../../fuzz/index.ts';
import type { EditionName } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { checkAdapterLine, reproduceCommandLine } from '../../command-line/index.ts';
import type { Engine } from '../../engine/load.ts';
import { REPEATED_TIMEOUTS_MESSAGE, CONSECUTIVE_TIMEOUTS_MAX } from '../../system/runs/execute.ts';
import { noTestsError, UsageError } from '../../system/common/exit.ts';
import { collectFiles, type InputFile } from '../../system/files/collect.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { bundledScenariosFolder } from '../../bugs/known/suite-tests.ts';
import { createProgressDisplay } from '../../system/common/progress.ts';
import { packageRoot } from '../../system/common/version.ts';
import { hasErrors, loadFile, pickTests } from '../shared/session/load.ts';
import { createTextReporter } from '../shared/report/create.ts';
import { RunPool, sourceOf } from '../shared/session/pool.ts';
import { isInSuite } from '../shared/suite/score.ts';
import type { FuzzOptions } from '../shared/fuzzing/options.ts';
import { jsonChecksumOf } from '../shared/fuzzing/progress/progress-file.ts';
import type { FuzzedTestsInfo } from '../shared/session/schemas.ts';
import { crashOrHangText } from '../shared/fuzzing/summary.ts';
import type { Workers } from '../shared/session/workers.ts';
import { type SkippedTest, formatSkippedTest } from '../shared/fuzzing/injection-points.ts';
import type { InjectionPointSearchResult } from '../shared/session/survey-task.ts';

export interface TestToFuzz {
  readonly test: TestCase;
  /** The absolute path of the test's file. */
  readonly path: string;
  readonly isOfSuite: boolean;
}

/** The tests of `fuzz FILE`, their copies with one added fault, and those that were skipped. */
export interface FuzzedTests {
  readonly tests: FuzzedTestsInfo;
  readonly variants: Variants;
  readonly skipped: readonly SkippedTest[];
}

/** The suite's folder of random tests. `fuzz --suite` skips it, as plain `fuzz` makes such runs. */
const RANDOM_TESTS_FOLDER = 'random';
/** The most skipped tests that an error lists. */
const SKIPPED_TESTS_LISTED_MAX = 10;

/**
 * Reads the tests of the given files, and with `--suite` the suite's tests. Throws a `UsageError`
 * if a file is missing or has errors, after printing the file's diagnostics.
 */
export async function readTestsToFuzz(
  { files = [], suite }: Pick<FuzzOptions, 'files' | 'suite'>,
  engine: Engine,
  host: CommandHost,
): Promise<TestToFuzz[]> {
  const own = await collectFiles(files, host.folder, { picksTests: true });
  const given = own.flatMap((file) =>
    loadTestsOfFile(file, engine, host).map((test) => ({
      test,
      path: file.path,
      isOfSuite: false,
    })),
  );
  if (suite !== true && given.length === 0) throw noTestsError(files);
  const root = packageRoot();
  const shipped = (suite === true ? await collectFiles([bundledScenariosFolder()], root) : [])
    .filter(
      ({ path }) => !path.startsWith(join(bundledScenariosFolder(), RANDOM_TESTS_FOLDER, sep)),
    )
    .flatMap(({ path }) =>
      loadTestsOfFile(
        { path, shown: relative(root, path).replaceAll(sep, '/') },
        engine,
        host,
        root,
      )
        .filter(isInSuite)
        .map((test) => ({ test, path, isOfSuite: true })),
    );
  return [...given, ...shipped];
}

function loadTestsOfFile(
  file: InputFile,
  engine: Engine,
  host: CommandHost,
  folder = host.folder,
): TestCase[] {
  const read = loadFile(engine, file, folder);
  if (!read.ok) throw new UsageError(read.problem);
  const { parsed, refusals } = read.loaded;
  if (parsed.diagnostics.length + refusals.length > 0)
    createTextReporter(host.err, engine).diagnosed(parsed, refusals);
  if (hasErrors(parsed)) throw new UsageError(`${file.shown} has errors, so its tests cannot run`);
  return pickTests(read.loaded);
}

interface InjectionPointSearchContext {
  readonly options: FuzzOptions;
  /**
   * The fuzz session's edition, which the suite's tests use. Other files use the same edition as
   * under `whitewater run`.
   */
  readonly edition: EditionName;
  readonly workers: Workers;
  readonly host: CommandHost;
}

/**
 * Runs each test once unchanged, and plans the runs that add a fault to it. Returns null if
 * interrupted. Throws a `UsageError` if no test can run.
 */
export async function planFaultInjectionRuns(
  given: readonly TestToFuzz[],
  surveying: InjectionPointSearchContext,
): Promise<FuzzedTests | null> {
  const { files = [], suite = false, seed, edition } = surveying.options;
  const surveys = await findInjectionPointsOfTests(given, surveying);
  if (surveying.host.interrupted.aborted) return null;
  const skipped = given.flatMap(({ test: { file, line, name } }, at) => {
    const survey = surveys[at];
    return survey.outcome === 'skipped' ? { file, line, test: name, reason: survey.reason } : [];
  });
  const variants = new Variants(surveys, seed);
  if (variants.length === 0) throw noRunnableTestError(skipped);
  // Leave out the path, because another machine may have the same tests in another folder.
  const sums = surveys.map((one) =>
    one.outcome === 'skipped'
      ? ''
      : jsonChecksumOf({ ...one, script: { ...one.script, place: '' } }),
  );
  const counts = { repeated: given.length - skipped.length, skipped: skipped.length };
  const sizes = { moments: variants.points, runs: variants.length };
  const typed = { files: [...files], suite, ...(edition && { edition }) };
  const tests = { ...typed, ...counts, ...sizes, checksum: jsonChecksumOf(sums) };
  return { tests, variants, skipped };
}

async function findInjectionPointsOfTests(
  given: readonly TestToFuzz[],
  surveying: InjectionPointSearchContext,
): Promise<FaultSurvey[]> {
  const { options, workers, host } = surveying;
  const bar = await createProgressDisplay(host);
  const surveys: FaultSurvey[] = [];
  const pool = new RunPool(sourceOf(given), {
    width: options.jobs,
    make: (test) => findInjectionPointsOnWorker(test, surveying),
    stop: () => workers.stop(),
  });
  let silent = 0;
  const take = (made: InjectionPointSearchResult | null): void => {
    if (made === null) return pool.close();
    surveys.push(made.survey);
    if (made.survey.outcome !== 'skipped') silent = made.isSilent ? silent + 1 : 0;
    if (silent === CONSECUTIVE_TIMEOUTS_MAX)
      throw new UsageError(
        REPEATED_TIMEOUTS_MESSAGE,
        `to check the adapter, type ${checkAdapterLine(options)}`,
      );
    const facts = `running each test as it is: ${surveys.length} of ${given.length} done`;
    bar.update(surveys.length / given.length, () => facts);
  };
  await pool.inOrder(take).finally(() => bar.hide());
  return surveys;
}

/**
 * Runs a test unchanged on a worker, to find the points at which a fault can be added. Null if that
 * is interrupted. Errors: a `UsageError` if the test hangs or ends its thread.
 */
async function findInjectionPointsOnWorker(
  { test: { file, line, sources, index }, path, isOfSuite }: TestToFuzz,
  { options, edition, workers, host }: InjectionPointSearchContext,
): Promise<InjectionPointSearchResult | null> {
  const chosen = isOfSuite ? edition : options.edition;
  const order = { file, path, sources, index, seed: options.seed, edition: chosen, isOfSuite };
  const answered = await workers.ask('survey', order);
  if (host.interrupted.aborted) return null;
  if (answered.kind === 'answer') return answered.answer;
  const replay = { file: isOfSuite ? path : file, line, name: null, seed: options.seed };
  throw new UsageError(
    `without another fault, the test at ${file}:${line} ${crashOrHangText(answered)}`,
    `to see where: ${reproduceCommandLine({ ...replay, tested: { ...options, edition: chosen } })}`,
  );
}

function noRunnableTestError(skipped: readonly SkippedTest[]): UsageError {
  const more = skipped.length - SKIPPED_TESTS_LISTED_MAX;
  return new UsageError(
    'no test can be repeated with one more fault, so nothing was tested',
    ...skipped.slice(0, SKIPPED_TESTS_LISTED_MAX).map(formatSkippedTest),
    ...(more > 0 ? [`… and ${counted(more, 'more test')}`] : []),
  );
}
