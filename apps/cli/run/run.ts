// `whitewater run`: runs every test of every file, one after the other, and reports it.

import { resolve } from 'node:path';
import {
  type GoldenUpdate,
  type TestCase,
  type TestResult,
  isOnlyOfSuite,
} from '../../../dsl/index.ts';
import type { RaftFactory } from '../../../sim/index.ts';
import type { Engine, RunSettings } from '../../system/engine-loader.ts';
import {
  executeTest,
  explainTest,
  isSilent,
  type RunListener,
  runToEnd,
  SILENCE,
  SILENT_RUNS_MAX,
} from '../../system/execute.ts';
import { EXIT, type ExitStatus, noTests, UsageError } from '../../system/exit.ts';
import type { FoundFile } from '../../system/files/collect.ts';
import { replaceFile } from '../../system/files/replace.ts';
import type { Host, Output } from '../../system/host.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import type { KeepPage } from '../../system/page/keep.ts';
import type { Progress } from '../../system/progress.ts';
import {
  commandName,
  counted,
  grouped,
  printable,
  replayOf,
  type Tested,
  testedIn,
} from '../../../sim/view/index.ts';
import { TestCauses } from '../causes/tests.ts';
import { internalMistake } from '../mistakes.ts';
import type { CommonCause } from '../report/common-cause.ts';
import { tooManyInconclusive } from '../report/inconclusive.ts';
import {
  isAccepted,
  isFailure,
  type Reporter,
  type ShrunkFailure,
  type TestOutcome,
} from '../report/reporter.ts';
import { isInSuite, placeOf, Score, suiteGaps } from '../suite/score.ts';
import { checkDeterminism } from './determinism.ts';
import { applyGolden } from './golden.ts';
import { listedFailures } from './listed-failures.ts';
import { hasErrors, listOf, type LoadedFile, loadFile, pickTests } from './load.ts';
import type { RunOptions } from './options.ts';
import type { SecondRun } from './second-run.ts';
import { finishReruns } from './strict.ts';
import { sweep } from './sweep.ts';
import { Tally } from './tally.ts';
import { Tracing } from './tracing.ts';

/** Rounds of running and rewriting after which `--update` gives up: a failing check may hide a `show`. */
const UPDATE_ROUNDS_MAX = 100;

/** What a run works with. */
export interface RunTools {
  readonly host: Host;
  readonly engine: Engine;
  readonly reporter: Reporter;
  readonly progress: Progress;
  readonly secondRun: SecondRun;
  /** Shrinks what `--seeds` finds. */
  readonly shrink?: (test: TestCase, seed: string) => Promise<ShrunkFailure | undefined>;
  /** With `--adapter`. */
  readonly raft?: RaftFactory | undefined;
  /** This command with other options. Without it, no common cause is looked for. */
  readonly commandWith?: (tested: Tested) => string;
  /** With `--known`. */
  readonly known?: KnownFindings | undefined;
  /** With `--html`. */
  readonly keepPage?: KeepPage | undefined;
  /** Where `--trace-out` goes. */
  readonly traceFile?: Output | undefined;
}

/** How a run ended. */
export interface RunEnd {
  readonly status: ExitStatus;
  /** What is wrong with the command, such as a line without a test. */
  readonly mistake: UsageError | undefined;
  /** Absolute paths of all files that were read by `use`. */
  readonly used: readonly string[];
  /** The first test that did not pass, and where it stands. */
  readonly failed: FailedTest | undefined;
  /** That test, or else the last one that ran. */
  readonly notable?: { readonly test: TestCase; readonly seed: string } | undefined;
}

/** A test that did not pass. */
export interface FailedTest {
  readonly file: FoundFile;
  readonly text: string;
  /** Its place among the tests of the file. */
  readonly test: number;
  /** The seed that it ran with, unless it has a `seed` line. */
  readonly seed: string;
}

/** Runs the tests of some files. The reporter's document is complete whatever happens. */
export async function runFiles(
  files: readonly FoundFile[],
  options: RunOptions,
  tools: RunTools,
): Promise<RunEnd> {
  return new Run(files, options, tools).go();
}

class Run {
  private readonly files: readonly FoundFile[];
  private readonly options: RunOptions;
  private readonly tools: RunTools;
  private settings: RunSettings;
  private readonly tally: Tally;
  private readonly score: Score;
  private readonly causes: TestCauses;
  private readonly used = new Set<string>();
  /** Tests that `--grep` passed over. */
  private readonly passedOver: TestCase[] = [];
  /** With `--seeds`: all runs so far, and the tests that ran once. */
  private readonly swept = { runs: 0, pinned: 0 };
  /** The results of the tests that have failed. */
  private readonly failures: TestResult[] = [];
  private done = 0;
  /** The last tests in a row in which the implementation did not answer. */
  private silent = 0;
  private notable: RunEnd['notable'];
  private failed: FailedTest | undefined;

  constructor(files: readonly FoundFile[], options: RunOptions, tools: RunTools) {
    this.files = files;
    this.options = options;
    this.tools = tools;
    this.tally = new Tally(tools.host);
    this.causes = new TestCauses(tools.engine);
    this.score = new Score(tools.engine.implementation);
    const { seed, trace, traceForm, traceOut, request, bug, adapter, adapterTimeout } = options;
    const isTraced = [trace, traceForm, traceOut, request].some((option) => option !== undefined);
    const folder = bug && resolve(tools.host.folder, bug);
    const tested = {
      patterns: tools.known?.patterns,
      cause: false,
      bug: folder,
      adapter,
      adapterTimeout,
      failOn: options.failOn,
      waive: options.waive,
    };
    this.settings = { seed, trace: isTraced, staysInModel: options.isSuite, tested };
  }

  async go(): Promise<RunEnd> {
    const { reporter, progress, known } = this.tools;
    const { seed, isDrawn = false } = this.options;
    const { implementation } = this.tools.engine;
    reporter.begin({ files: this.files.length, seed, drawn: isDrawn, implementation });
    let mistake: UsageError | undefined;
    let commonCause: CommonCause | undefined;
    let status: ExitStatus = EXIT.usage;
    try {
      for (const file of this.files) {
        if (this.stopped) {
          this.tally.filesNotReached += 1;
        } else {
          await this.runFile(file);
          this.done += 1;
        }
      }
      mistake = this.nothingRan();
      commonCause = await this.commonCause();
      if (mistake === undefined || this.tally.tests > 0) await this.endList();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      mistake = error;
    } finally {
      progress.hide();
      if (this.silent >= SILENT_RUNS_MAX) this.tools.host.err.write(`${SILENCE}\n`);
      const counts = this.tally.summary(this.files.length, this.interrupted);
      const suite = this.options.isSuite && this.score.summary();
      if (mistake === undefined) ({ status } = counts);
      if (status === EXIT.ok && tooManyInconclusive(suite) !== undefined) status = EXIT.failed;
      const runTwice = this.options.checkDeterminism ?? false;
      const { seeds } = this.options;
      reporter.end({
        ...counts,
        rules: this.tally.rulesOn(implementation),
        failOn: this.options.failOn ?? implementation?.failOn ?? 'convention',
        ...this.tally.toleratedOn(implementation),
        nextStep: this.tally.nextStepOn(implementation),
        commonCause,
        knownFindings: known?.summary(this.tally.seen),
        ...(seeds && { seeds: { ...seeds, ...this.swept } }),
        ...(suite && {
          suite,
          inconclusive: this.tally.inconclusive,
          gaps: suiteGaps(counts.gaps),
        }),
        status,
        runTwice,
      });
    }
    return { status, mistake, used: [...this.used], failed: this.failed, notable: this.notable };
  }

  /** Saves the list of known findings if that is wanted, and reports its scenarios that have come to fail. */
  private async endList(): Promise<void> {
    const { known, engine, host } = this.tools;
    const { updateKnown, isSuite, topics, grep, json, reporter } = this.options;
    if (known === undefined) return;
    if (updateKnown && !this.interrupted) known.save(topics?.length === 0 && grep === undefined);
    if (this.stopped) return;
    // Programs of 0.6.0 find every stale case in the JSON of `run`.
    const isPromised = known.version === 1 && (json === true || reporter === 'json');
    if (isSuite || isPromised) await known.verify(host.interrupted);
    const tools = { known, engine, host, tested: this.options };
    for (const outcome of await listedFailures(tools, this.failures)) this.report(outcome);
  }

  private async commonCause(): Promise<CommonCause | undefined> {
    const { raft, commandWith, host } = this.tools;
    if (commandWith === undefined || this.stopped) return undefined;
    const total = this.tally.tests - this.tally.verdicts.skipped;
    const [tested, signal] = [testedIn(this.options), host.interrupted];
    return this.causes.commonCause(this.settings, {
      searches: this.tools.engine.findCause !== undefined,
      total,
      unit: 'test',
      raft,
      tested,
      commandWith,
      signal,
    });
  }

  private get interrupted(): boolean {
    return this.tools.host.interrupted.aborted;
  }

  private get stopped(): boolean {
    const { bail, replOnFailure } = this.options;
    if (this.silent >= SILENT_RUNS_MAX) return true;
    return this.interrupted || ((bail ?? replOnFailure ?? false) && this.tally.failures > 0);
  }

  private async runFile(file: FoundFile): Promise<void> {
    const loaded = this.load(file);
    if (loaded === undefined) return;
    if (this.options.update) await this.updateFile(loaded);
    else
      await this.runTests(loaded, (outcome, test) => this.report(this.causes.add(outcome, test)));
  }

  /** Reads a file, and reports it if it cannot be run. */
  private load(file: FoundFile): LoadedFile | undefined {
    const { engine, host, reporter, progress } = this.tools;
    const read = loadFile(engine, file, host.folder);
    if (!read.ok) {
      this.tally.badFiles += 1;
      progress.hide();
      reporter.unreadable(file.shown, read.problem);
      return undefined;
    }
    const { parsed, refusals } = read.loaded;
    for (const path of parsed.sources.keys()) this.used.add(resolve(host.folder, path));
    if (parsed.diagnostics.length > 0 || refusals.length > 0) {
      progress.hide();
      reporter.diagnosed(parsed, refusals);
    }
    if (!hasErrors(parsed)) return read.loaded;
    this.tally.badFiles += 1;
    return undefined;
  }

  private async runTests(
    loaded: LoadedFile,
    done: (outcome: TestOutcome, test: TestCase) => void,
  ): Promise<void> {
    const { grep, isSuite } = this.options;
    const isOffered = (test: TestCase): boolean => !isSuite || isInSuite(test);
    const tests = pickTests(loaded, grep).filter(isOffered);
    if (tests.length === 0) this.passedOver.push(...loaded.parsed.tests.filter(isOffered));
    for (const picked of tests) {
      if (this.stopped) this.tally.notRun += 1;
      else {
        const test = await this.prepared(picked);
        const outcome = await this.runSeeds(test, loaded);
        const { file, parsed } = loaded;
        const { seed, skipped } = outcome.result;
        if (skipped === undefined) {
          this.silent = isSilent(outcome.result) ? this.silent + 1 : 0;
          if (this.failed === undefined) this.notable = { test, seed };
        }
        if (isFailure(outcome))
          this.failed ??= { file, text: parsed.text, test: test.index, seed: this.settings.seed };
        let { replay } = outcome;
        try {
          if (!isAccepted(outcome))
            replay = (await this.tools.keepPage?.({ ...outcome, test })) ?? replay;
        } finally {
          const suite = isSuite && placeOf(test, this.tools.host.folder);
          if (suite !== undefined) this.score.count(test, suite, outcome);
          done({ ...outcome, replay, suite }, test);
        }
      }
    }
  }

  private async prepared(test: TestCase): Promise<TestCase> {
    const { known, host } = this.tools;
    await known?.verifyTest(test, host.interrupted);
    if (!this.options.isSuite) return test;
    return known?.inSuite(test) ?? { ...test, suite: { knownLines: [] } };
  }

  /** Runs a test with every seed that was asked for. */
  private async runSeeds(test: TestCase, loaded: LoadedFile): Promise<TestOutcome> {
    const { seeds } = this.options;
    const { progress, shrink } = this.tools;
    const { tests } = loaded.parsed;
    if (seeds === undefined) return this.strictly(await this.runTest(test, loaded), test, tests);
    const runWith = async (seed: number): Promise<TestOutcome> => {
      this.settings = { ...this.settings, seed: String(seed) };
      const outcome = await this.runTest(test, loaded);
      this.tally.countRun(outcome);
      if (outcome.result.skipped !== undefined) return outcome;
      this.swept.runs += 1;
      if (test.seed !== null) this.swept.pinned += 1;
      // The reruns try other seeds themselves, so once is enough.
      const isExamined = seed === seeds.first || outcome.result.doubts !== undefined;
      return isExamined ? this.strictly(outcome, test, tests) : outcome;
    };
    if (test.seed !== null) return runWith(seeds.first);
    const outcome = await sweep(seeds, runWith);
    const { failure, seed } = outcome.result;
    if (failure === undefined || failure.doubt !== undefined || this.interrupted) return outcome;
    if (isAccepted(outcome) || isSilent(outcome.result)) return outcome;
    // A saved scenario would stop at an earlier line.
    if (isOnlyOfSuite(outcome.result)) return outcome;
    progress.hide();
    return { ...outcome, shrunk: await shrink?.({ ...test, suite: undefined }, seed) };
  }

  private async runTest(test: TestCase, { parsed }: LoadedFile): Promise<TestOutcome> {
    const { engine, host, secondRun, known } = this.tools;
    const signal = host.interrupted;
    const { reporter, traceFile } = this.tools;
    const tracing = new Tracing(test, this.options, reporter, traceFile);
    let result: TestResult;
    let difference;
    try {
      result = await this.execute(test, this.listenerOf(test, tracing));
      if (this.options.checkDeterminism && result.verdict !== 'interrupted') {
        const check = { engine, secondRun, settings: this.settings, signal };
        difference = await checkDeterminism(test, result, check);
      }
      // The search for a cause learns from the lines that fail in changed tests.
      const searched = isOnlyOfSuite(result) ? test : { ...test, suite: undefined };
      if (known?.match(result).isAccepted !== true)
        result = await explainTest(engine, searched, result, signal, this.tools.progress);
    } catch (error) {
      // A report that cannot be written is no mistake of ours.
      if (error instanceof UsageError) throw error;
      result = internalMistake(test, this.settings.seed, error, host);
    }
    const replay = {
      ...replayOf(result, test, parsed.tests, this.options),
      ...(isOnlyOfSuite(result) && { suite: placeOf(test, host.folder).scenario }),
    };
    tracing.end(result, replay, engine);
    return {
      result,
      replay,
      sources: parsed.sources,
      path: tracing.path,
      difference,
      known: known?.match(result),
    };
  }

  /** Runs a test, and again if that changes which known findings count. */
  private async execute(test: TestCase, listener: RunListener): Promise<TestResult> {
    const { engine, host, known } = this.tools;
    const { settings } = this;
    const signal = host.interrupted;
    const run = (): Promise<TestResult> => executeTest(engine, test, settings, signal, listener);
    if (known === undefined) return run();
    if (this.options.updateKnown) {
      let result;
      // Once a rule is known, the run goes further, and may find more.
      do result = await run();
      while (known.add(test, result));
      if (this.options.isSuite) known.prune(test, result);
      return result;
    }
    if (!settings.trace) return known.settled(run, signal);
    // A trace cannot be taken back.
    const start = () => engine.start(test, { ...settings, trace: false });
    await known.settled(() => runToEnd(start(), signal, {}), signal);
    return run();
  }

  /** With `--strict`, examines a pass. */
  private async strictly(
    outcome: TestOutcome,
    test: TestCase,
    all: readonly TestCase[],
  ): Promise<TestOutcome> {
    const { result, replay } = outcome;
    if (!this.options.strict || result.verdict !== 'passed') return outcome;
    const { engine, host, progress } = this.tools;
    const show = (): void =>
      progress.update(
        this.done / this.files.length,
        () => `${printable(test.name)}, leaving out lines`,
      );
    const strict = await finishReruns(
      engine.strictResult(test, all, result),
      host.interrupted,
      show,
    );
    return {
      ...outcome,
      result: strict ?? { ...result, verdict: 'interrupted' },
      replay: { ...replay, isStrict: true },
    };
  }

  /** Hears the events of a running test if they are wanted, and otherwise how far it is. */
  private listenerOf(test: TestCase, tracing: Tracing): RunListener {
    const { host, progress } = this.tools;
    const { seeds } = this.options;
    if (seeds !== undefined && test.seed === null) {
      const [done, all] = [Number(this.settings.seed) - seeds.first, seeds.last - seeds.first + 1];
      const facts = (): string =>
        `${grouped(done)} of ${counted(all, 'seed')}, ${printable(test.name)}`;
      return { progress: () => progress.update(done / all, facts) };
    }
    if (!this.settings.trace) {
      const files = counted(this.files.length, 'file');
      return {
        progress: (ticks) =>
          progress.update(this.done / this.files.length, () => {
            const { failures } = this.tally;
            const failed = failures === 0 ? '' : `${grouped(failures)} failed, `;
            return `${this.done} of ${files}, ${failed}${printable(test.name)}, ${counted(ticks, 'tick')}`;
          }),
      };
    }
    return tracing.listener(host);
  }

  private report(outcome: TestOutcome): void {
    this.tools.progress.hide();
    if (this.options.seeds === undefined) this.tally.countRun(outcome);
    this.tally.count(outcome);
    if (this.tools.known !== undefined && isFailure(outcome)) this.failures.push(outcome.result);
    this.tools.reporter.tested(outcome);
  }

  /** Runs a file and rewrites its golden lines until they fit. Then reports its tests. */
  private async updateFile(first: LoadedFile): Promise<void> {
    let loaded = first;
    for (let round = 1; ; round += 1) {
      const outcomes: TestOutcome[] = [];
      await this.runTests(loaded, (outcome) => outcomes.push(outcome));
      const updates = outcomes.flatMap(({ result }) => result.golden);
      const finished = updates.length === 0 || round === UPDATE_ROUNDS_MAX || this.interrupted;
      if (finished) {
        for (const outcome of outcomes) this.report(withUnshown(outcome));
        return;
      }
      this.rewrite(loaded, updates);
      const again = this.load(loaded.file);
      if (again === undefined) return;
      loaded = again;
    }
  }

  private rewrite({ parsed }: LoadedFile, updates: readonly GoldenUpdate[]): void {
    for (const file of new Set(updates.map((update) => update.file))) {
      const text = parsed.sources.get(file);
      if (text === undefined) continue;
      const own = updates.filter((update) => update.file === file);
      replaceFile(resolve(this.tools.host.folder, file), applyGolden(file, text, own), file);
      this.tally.updated.add(file);
    }
  }

  /** A run without tests is a mistake in the command. */
  private nothingRan(): UsageError | undefined {
    const { tests, verdicts } = this.tally;
    if (tests > 0 && verdicts.skipped === tests) {
      const all = tests === 1 ? 'the only test was' : `all ${grouped(tests)} tests were`;
      return new UsageError(`${all} skipped, so nothing was tested`, 'the report says why');
    }
    if (tests > 0 || this.tally.badFiles > 0 || this.interrupted) return undefined;
    if (this.passedOver.length > 0) {
      const mistake = `no test's name contains ${JSON.stringify(this.options.grep)}`;
      return new UsageError(mistake, 'the tests are:', ...listOf(this.passedOver));
    }
    if (this.options.isSuite) {
      const hint = `name other topics, or run these with ${commandName()} run`;
      return new UsageError('these scenarios are only for the built-in Raft', hint);
    }
    return noTests(this.files.map(({ shown }) => shown));
  }
}

/** Says which golden lines were not rewritten, since the test ended before them. */
function withUnshown(outcome: TestOutcome): TestOutcome {
  const { result } = outcome;
  if (result.unshown.length === 0) return outcome;
  const lines = `${result.unshown.length === 1 ? 'line' : 'lines'} ${result.unshown.join(', ')}`;
  const note = `golden lines below ${lines} not rewritten: the test failed before them`;
  return { ...outcome, result: { ...result, notes: [...result.notes, note] } };
}
