// Locates, parses, runs and saves the scenarios that reproduce known bugs.

import { createHash } from 'node:crypto';
import { dirname, isAbsolute, join, parse, relative, resolve } from 'node:path';
import type { RunOptions, TestCase, TestResult } from '../../../dsl/index.ts';
import {
  EDITION_OF_UNDATED_RUNS,
  storedRunOf,
  whyRunMayDiffer,
} from '../../../dsl/migrations/index.ts';
import {
  type FindingPattern,
  type KnownPattern,
  NEWEST_EDITION,
  type TestBeingMatched,
} from '../../../sim/index.ts';
import { type Replay, replayOf } from '../../command-line/index.ts';
import type { BareEngine } from '../../system/runs/engine.ts';
import { runToEnd, readSignals } from '../../system/runs/execute.ts';
import { describeSystemError, UsageError } from '../../system/common/exit.ts';
import { FailureFolder } from '../failures/folder.ts';
import { freeFileName, fileHasText } from '../../system/files/free-name.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import {
  createConfinedFileReader,
  displayPathOf,
  withForwardSlashes,
} from '../../system/files/port.ts';
import { readText } from '../../system/files/read.ts';
import { replaceFile } from '../../system/files/replace.ts';
import type { KnownBugCase } from './format.ts';
import { formatUserTestName, parseUserTestName } from './own-tests.ts';
import { bundledScenariosFolder, bundledScenarioNameOf } from './suite-tests.ts';

/** The path prefix that stands for the bundled scenarios, wherever the package is installed. */
const BUNDLED_SCENARIO_PREFIX = 'whitewater:scenarios/';

/** The folder for runs that show that a bug is not fixed. Fuzz sessions do not rerun its files. */
const UNFIXED_BUG_RUNS_FOLDER = join('whitewater-out', 'not-fixed');

/**
 * The name of the bundled scenario that reproduces a case of a known bug, such as
 * `commit/figure-8.raft`. Undefined if the case's scenario is not bundled.
 */
export function bundledScenarioOfCase({ scenario }: KnownBugCase): string | undefined {
  return scenario.startsWith(BUNDLED_SCENARIO_PREFIX)
    ? scenario.slice(BUNDLED_SCENARIO_PREFIX.length)
    : undefined;
}

/** How a case of a known bug refers to the test that reproduces it. */
export type KnownCaseTestReference = Pick<KnownBugCase, 'scenario' | 'test' | 'seed' | 'edition'>;

/**
 * The absolute path of a known bug's scenario. `list` is the absolute path of the list of known
 * bugs.
 */
export function scenarioPathOfCase(list: string, { scenario }: KnownCaseTestReference): string {
  if (scenario.startsWith(BUNDLED_SCENARIO_PREFIX))
    return join(bundledScenariosFolder(), scenario.slice(BUNDLED_SCENARIO_PREFIX.length));
  return resolve(dirname(list), scenario);
}

/** The test and the options with which a known bug's scenario is to be run. */
export interface KnownScenarioRunSpec {
  readonly test: TestCase;
  readonly options: Pick<RunOptions, 'edition' | 'known' | 'waive'> & { readonly seed: string };
}

export class KnownBugScenarios {
  /** Returns a run's result if a worker thread has made that run in advance. */
  madeAhead: ((run: KnownScenarioRunSpec) => Promise<TestResult | undefined>) | undefined;
  readonly engine: BareEngine;
  private readonly list: string;
  private readonly folder: string;
  /** A cache by scenario file: the file's parsed tests, or why the file cannot be run. */
  private readonly files = new Map<string, readonly TestCase[] | string>();

  /** Takes the absolute paths of the list of known bugs and of the current folder. */
  constructor(list: string, folder: string, engine: BareEngine) {
    this.list = list;
    this.folder = folder;
    this.engine = engine;
  }

  pathOf(reference: KnownCaseTestReference): string {
    return scenarioPathOfCase(this.list, reference);
  }

  /**
   * The name of a test as it appears in `alsoIn`, the further tests in which a known bug is
   * accepted. Undefined if known bugs apply to the test without naming it.
   */
  nameOf(place: TestBeingMatched): string | undefined {
    return place.isWritten === true ? formatUserTestName(place, this.list) : place.suiteName;
  }

  /**
   * The further tests in which a case of a known bug is accepted, split into tests of the suite
   * (`alsoIn`) and the user's own tests (`alsoAt`).
   */
  namedBy({ alsoIn }: KnownBugCase): Pick<KnownPattern, 'alsoIn' | 'alsoAt'> {
    if (alsoIn === undefined) return {};
    const places = alsoIn.map((name) => parseUserTestName(name, this.list));
    const alsoAt = places.filter((place) => place !== undefined);
    return { alsoIn: alsoIn.filter((_, at) => !places[at]), ...(alsoAt.length > 0 && { alsoAt }) };
  }

  /** How the list of known bugs refers to a test that stays in its own file and is not copied. */
  referTo({ file, name, edition, seed: own }: TestCase, seed: string): KnownCaseTestReference {
    const path = resolve(this.folder, file);
    const inside = bundledScenarioNameOf(path);
    const scenario =
      inside === undefined
        ? withForwardSlashes(relative(dirname(this.list), path))
        : `${BUNDLED_SCENARIO_PREFIX}${inside}`;
    return {
      scenario,
      test: name,
      ...(own === null && seed !== '1' && { seed }),
      edition: edition ?? NEWEST_EDITION,
    };
  }

  /**
   * Why the run of a case's scenario may differ from the one in which the case was last seen.
   * Undefined if Whitewater has not changed it.
   */
  whyRunMayDiffer(one: KnownBugCase): string | undefined {
    const test = this.testOf(one);
    if (typeof test === 'string') return undefined;
    const stored = storedRunOf(test, one.edition);
    const release = one.seenWith ?? stored.release;
    return whyRunMayDiffer({ ...stored, release }, this.engine.raft === undefined);
  }

  /**
   * Saves a scenario in a folder that is named after the list of known bugs. Errors: a
   * `UsageError`.
   */
  copy(text: string, property: string): KnownCaseTestReference {
    const { dir, name, ext } = parse(this.list);
    const wanted = `${name}${ext === '' ? '-scenarios' : ''}/${property}-${shortHashOf(text)}.raft`;
    const scenario = freeFileName(wanted, dir, fileHasText(text));
    const path = join(dir, scenario);
    const shown = displayPathOf(path, this.folder);
    try {
      makeFolder(dirname(path));
    } catch (error) {
      throw new UsageError(`cannot write ${shown}: ${describeSystemError(error, 'write')}`);
    }
    replaceFile(path, text, shown);
    return { scenario };
  }

  /**
   * Saves a changed scenario that shows that a known bug is not fixed, and returns its path.
   * Returns undefined if it cannot be saved, because a read-only folder must not fail a test.
   */
  keep(text: string, origin: KnownCaseTestReference): string | undefined {
    const folder = new FailureFolder(UNFIXED_BUG_RUNS_FOLDER, this.folder);
    const name = folder.freeName(
      `${parse(origin.scenario.replace(BUNDLED_SCENARIO_PREFIX, '')).name}-${shortHashOf(text)}.raft`,
    );
    try {
      return folder.save(name, text) === undefined ? folder.shownFile(name) : undefined;
    } catch (error) {
      if (error instanceof UsageError) return undefined;
      throw error;
    }
  }

  /**
   * Runs the scenario of a known bug's case. A bundled test runs as it does in the suite.
   * `otherSeed` also overrides a `seed` line.
   */
  async run(
    one: KnownBugCase,
    found: TestCase,
    known: Record<'rules' | 'lines', readonly FindingPattern[]>,
    signal: AbortSignal = new AbortController().signal,
    otherSeed?: string,
  ): Promise<TestResult> {
    const run = this.runOf(one, found, known, otherSeed);
    const result =
      (await this.madeAhead?.(run)) ??
      (await runToEnd(this.engine.runner.start(run.test, run.options), signal, {}));
    await readSignals();
    return result;
  }

  runOf(
    one: KnownBugCase,
    found: TestCase,
    known: Record<'rules' | 'lines', readonly FindingPattern[]>,
    otherSeed?: string,
  ): KnownScenarioRunSpec {
    const suite =
      bundledScenarioOfCase(one) === undefined ? undefined : { knownLines: known.lines };
    const test = { ...found, suite, ...(otherSeed !== undefined && { seed: null }) };
    return {
      test,
      options: {
        seed: otherSeed ?? one.seed ?? '1',
        edition: one.edition ?? EDITION_OF_UNDATED_RUNS,
        known: known.rules,
        // The command's waivers do not apply, because a waiver fixes no bug.
        waive: undefined,
      },
    };
  }

  /** The test that reproduces a case of a known bug, or the reason why that test cannot be run. */
  testOf(one: KnownBugCase): TestCase | string {
    const tests = this.files.getOrInsertComputed(one.scenario, () => this.read(one));
    if (typeof tests === 'string') return tests;
    // An unnamed test is named after its line number, which changes when a comment is added.
    if (tests.length === 1 && /^test at line \d+$/.test(one.test ?? '')) return tests[0];
    const test = tests.find(
      ({ name }) => one.test === undefined || name.normalize() === one.test.normalize(),
    );
    return test ?? `it has no test${one.test === undefined ? '' : ` "${one.test}"`}`;
  }

  /**
   * The file, test and seed with which a suggested command runs the scenario of a known bug's case.
   */
  replayOf(one: KnownBugCase): Replay {
    const [test, file] = [this.testOf(one), displayPathOf(this.pathOf(one), this.folder)];
    const seed = one.seed ?? null;
    const tests = this.files.get(one.scenario);
    if (typeof test === 'string' || typeof tests !== 'object')
      return { file, seed, line: null, name: null };
    return { ...replayOf({ file, seed: seed ?? '' }, test, tests), seed };
  }

  /** Formats one statement as the command `fmt` would. */
  tidy(line: string): string {
    const formatted = this.engine.formatSource('line.raft', `${line}\n`);
    return formatted.ok ? formatted.text.trim() : line;
  }

  private read(one: KnownBugCase): readonly TestCase[] | string {
    const path = this.pathOf(one);
    const read = readText(path, displayPathOf(path, this.folder));
    if (!read.ok) return read.problem;
    // A `use` statement may read files below the current folder, as with the command `run`. If the
    // scenario is outside that folder, it may read below the folder of the list of known bugs.
    const root = isAbsolute(displayPathOf(path, this.folder)) ? dirname(this.list) : this.folder;
    const files = createConfinedFileReader({ path }, root);
    const { tests, diagnostics } = this.engine.parseFile(
      displayPathOf(path, root),
      read.text,
      files,
    );
    const mistake = diagnostics.find(({ severity }) => severity === 'error');
    return mistake === undefined ? tests : `line ${mistake.span.line}: ${mistake.message}`;
  }
}

function shortHashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
