// Whole scenarios and plans, run from a program.

import { FuzzRunner } from '../fuzz/index.ts';
import {
  type Diagnostic,
  type FilePort,
  limitProblems,
  type Limits,
  parseFile,
  renderDiagnostic,
  strictnessProblems,
  type TestCase,
  type TestResult,
  ended,
  finished,
} from '../dsl/index.ts';
import {
  type EditionName,
  normalizeEditionName,
  editionProblems,
  type MachineDefinition,
  type RuleWaiver,
  type Strictness,
} from '../sim/index.ts';
import { grouped, indented, printable, raftName, ruleNotes } from '../sim/view/index.ts';
import { type AdapterOption, implementationOf } from './adapter.ts';
import { mustBeObject, mustBeText, withDefaults } from './arguments.ts';
import { failureText } from './failure.ts';
import { implementationText, RECORDS, type RunRecord } from './record.ts';
import { ownCodeOptions, type ServiceOptions } from './service.ts';

/** How a scenario is run. */
export interface ScenarioOptions<Machine = unknown> extends Strictness, ServiceOptions<Machine> {
  /** Its path in reports. Default `scenario.raft`. */
  readonly name?: string;
  /** The seed of tests without a `seed` line. Default '1'. */
  readonly seed?: string | number;
  /** The edition that draws `run random` in tests without an `edition` line. Default: the newest. */
  readonly edition?: EditionName;
  /** The files that `use` can read: texts by path, or an object that reads them. */
  readonly files?: ReadonlyMap<string, string> | Readonly<Record<string, string>> | FilePort;
  /** Keeps all events, for `trace` in the results. Failures always have theirs. Default false. */
  readonly trace?: boolean;
  /** Skips statements that cannot be carried out, as a `plan` line does. Default false. */
  readonly plan?: boolean;
  /** Fails on lines without effect and checks that cannot fail, as `run --strict` does. Default false. */
  readonly strict?: boolean;
  /** A custom state machine, from `defineStateMachine`. Linearizability is not checked then. */
  readonly stateMachine?: MachineDefinition;
  readonly limits?: Partial<Limits>;
  /** Another Raft implementation for the nodes. What it cannot do is skipped. */
  readonly adapter?: AdapterOption;
}

const DEFAULTS = {
  name: 'scenario.raft',
  seed: '1',
  edition: undefined,
  files: {},
  trace: false,
  plan: false,
  strict: false,
  invariants: [],
  sometimes: undefined,
  version: undefined,
  previous: undefined,
  deployed: undefined,
  stateMachine: undefined,
  service: undefined,
  workload: undefined,
  limits: {},
  adapter: undefined,
  failOn: undefined,
  waive: undefined,
  stage: undefined,
} satisfies { [Name in keyof ScenarioOptions]-?: ScenarioOptions[Name] | undefined };

/** The result of a scenario. */
export interface ScenarioResult {
  /** Whether a test has passed, and there is no mistake, no failure and no unexplained skip. */
  readonly passed: boolean;
  /** One result for each test and each value of its `for` lines; empty if the text has mistakes. */
  readonly tests: readonly TestResult[];
  /** Mistakes in the text, and warnings. */
  readonly diagnostics: readonly Diagnostic[];
  /** The Raft that ran, such as `the built-in Raft`. */
  readonly raft: string;
  /** All of it as text: a line for each test, with the reasons for each failure. */
  readonly report: string;
}

/**
 * Runs the text of a scenario or of a plan. Mistakes and failures in it are in the result: see `passed` and `report`. Errors:
 * throws a `TypeError` when the text is not a string, and for unknown options.
 */
export function runScenario<Machine>(
  text: string,
  given: ScenarioOptions<Machine> = {},
): ScenarioResult {
  return judgeScenario(text, given, 'skipped');
}

/**
 * A test whose skip no stage or `needs` line explains keeps the scenario from passing. `unexplainedSkip` is
 * the verdict that it has in `tests`.
 */
export function judgeScenario<Machine>(
  text: string,
  given: ScenarioOptions<Machine>,
  unexplainedSkip: 'skipped' | 'broken' = 'broken',
): ScenarioResult {
  mustBeText(text, 'a scenario', "'cluster of 3'");
  const options = withDefaults(
    given as ScenarioOptions,
    DEFAULTS,
    'the options of a scenario',
    "{ seed: '7' }",
  );
  const { name, files, limits } = options;
  const edition = normalizeEditionName(options.edition);
  mustBeObject(limits, 'limits', '{ ticks: 1000 }');
  const ownCode = ownCodeOptions(options);
  const problems = [
    ...limitProblems(limits),
    ...editionProblems(edition),
    ...strictnessProblems(options),
  ];
  if (problems.length > 0) throw new RangeError(problems.join('; '));
  mustBeObject(files, 'files', "{ 'common.raft': 'define …' }");
  const parsed = parseFile(name, text, portOf(files), limits, undefined, edition);
  const raft = implementationOf(options.adapter);
  const runner = new FuzzRunner({
    seed: String(options.seed),
    edition,
    trace: options.trace,
    plan: options.plan,
    ...ownCode,
    raft,
    failOn: options.failOn,
    waive: options.waive,
    stage: options.stage,
  });
  const strict = options.strict ? parsed.tests : undefined;
  const judged = parsed.tests.map((test) => {
    const ran = runner.confirmed(test);
    const { result } = finished(runner.verdict(test, ran, { strict, cause: {} }));
    const listed = unexplainedSkip === 'skipped' && ran.skipped ? ran : result;
    RECORDS.set(listed, () => record(test, listed, runner));
    return { result, listed };
  });
  const results = judged.map(({ result }) => result);
  const tests = judged.map(({ listed }) => listed);
  const { diagnostics } = parsed;
  const isWrong = diagnostics.some(({ severity }) => severity === 'error');
  const passed = !isWrong && results.some(hasPassed) && results.every(holds);
  const lines = [
    ...diagnostics.map((each) => renderDiagnostic(each, parsed.sources.get(each.file) ?? '')),
    ...results.flatMap((result) => resultLines(result, raft?.about.waivers)),
    ...(isWrong || results.length > 0
      ? []
      : [`${name} has no test: begin one with \`cluster of 3\``]),
  ];
  const tested = raftName({ stage: options.stage }, raft?.about);
  if (results.length > 0) lines.push(`on ${printable(tested)}`);
  return { passed, tests, diagnostics, raft: tested, report: lines.join('\n') };
}

/** Runs the text of a scenario or of a plan. Errors: throws an `Error` with the report unless everything passed. */
export function expectScenario<Machine>(
  text: string,
  options: ScenarioOptions<Machine> = {},
): ScenarioResult {
  const result = judgeScenario(text, options);
  if (!result.passed) throw new Error(result.report);
  return result;
}

/** Runs the test again, unless it failed with its events. */
function record(test: TestCase, result: TestResult, runner: FuzzRunner): RunRecord {
  const about = { test, result, implementation: implementationText(runner.setup) };
  const { events = [], state = [] } = result.failure ?? {};
  if (events.length > 0) return { ...about, nodes: state.length, events };
  const run = ended(runner.start(test, { trace: true }));
  return { ...about, nodes: run.nodes, events: run.takeEvents() };
}

function hasPassed({ verdict }: TestResult): boolean {
  return verdict === 'passed';
}

/** A skipped test says nothing about the implementation. */
function holds(result: TestResult): boolean {
  return hasPassed(result) || result.verdict === 'skipped';
}

function resultLines(result: TestResult, waivers?: readonly RuleWaiver[]): string[] {
  const { file, line, test, verdict, ticks, seed, hash, failure, notes, skipped } = result;
  const head = `${verdict}  ${file}:${line}  ${test}  (${grouped(ticks)} ticks, seed ${seed}, hash ${hash})`;
  const remarks = indented([
    ...notes.map((note) => `note: ${note}`),
    ...ruleNotes(result, waivers).map(printable),
  ]);
  if (skipped !== undefined) {
    return [`skipped  ${file}:${skipped.line}  ${test}: ${skipped.reason}`];
  }
  if (failure === undefined) return [head, ...remarks];
  const place = `${failure.file}:${failure.span.line}:${failure.span.column}`;
  const text = failureText({ ...result, failure });
  return [head, ...remarks, ...indented([place, ...text.split('\n')])];
}

function portOf(files: NonNullable<ScenarioOptions['files']>): FilePort {
  if (files instanceof Map) {
    return { read: (path) => (files as ReadonlyMap<string, string>).get(path) };
  }
  if (isPort(files)) return files;
  const texts = new Map(Object.entries(files as Readonly<Record<string, string>>));
  return { read: (path) => texts.get(path) };
}

function isPort(files: object): files is FilePort {
  return 'read' in files && typeof files.read === 'function';
}
