// `whitewater explore`: tries every short scenario, and saves the shortest one that fails.

import { resolve } from 'node:path';
import {
  type TestCase,
  type TestResult,
  type TestRun,
  recordingText,
  explores,
  notRepeated,
  withoutLacks,
  ended,
} from '../../../dsl/index.ts';
import {
  defaultScope,
  type Exploration,
  SCOPE_LIMITS,
  type ScopeRejection,
} from '../../../sim/explore/index.ts';
import { loadEngine, type Engine } from '../../engine/load.ts';
import { executeTest, withFailureCause } from '../../system/runs/execute.ts';
import {
  EXIT_STATUS,
  type ExitStatus,
  describeSystemError,
  UsageError,
} from '../../system/common/exit.ts';
import { withFingerprintComment } from '../../system/files/fingerprint.ts';
import { freeFileName } from '../../system/files/free-name.ts';
import { plantedBugComments } from '../../bugs/failures/remarks.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { saveOutput } from '../../system/files/save-output.ts';
import { followSymlinks, checkedOutputPath } from '../../system/files/target.ts';
import {
  yieldToEventLoop,
  type CommandHost,
  proseWrapWidth,
  writeJson,
} from '../../system/common/host.ts';
import {
  createProgressDisplay,
  type ProgressDisplay,
  timeLeftText,
} from '../../system/common/progress.ts';
import { timeSliced } from '../../system/common/time-slices.ts';
import {
  counted,
  grouped,
  wrappedWithHangingIndent,
  printable,
  raftName,
} from '../../../sim/view/index.ts';
import {
  commandName,
  shellQuoted,
  replayOf,
  type TestTargetOptions,
  pickTargetOptions,
  targetFlagsText,
} from '../../command-line/index.ts';
import { commandLineWithOptions } from '../shared/common/command-line.ts';
import { textStylesFor } from '../shared/common/paint.ts';
import { causeLines } from '../shared/report/cause-lines.ts';
import { renderFailure, reportLayoutFor } from '../shared/report/failure.ts';
import { scenarioLines } from '../shared/report/shrunk.ts';
import { loadSelectedTests } from '../shared/session/load.ts';

/** The flags of `explore`, before defaults are applied. */
export interface ExploreFlags extends TestTargetOptions {
  readonly scope?: string | undefined;
  readonly nodes?: number | undefined;
  readonly minutes?: number | undefined;
  readonly memory?: number | undefined;
  readonly worlds?: boolean | undefined;
  readonly out?: string | undefined;
  readonly seed: string;
  readonly json?: boolean | undefined;
}

interface ExploreContext {
  readonly engine: Engine;
  readonly typed: ExploreFlags;
  readonly host: CommandHost;
  readonly progress: ProgressDisplay;
}

const DEFAULT_EXPLORE_OUT_FOLDER = 'whitewater-out';
const SEARCH_MODE_PHRASES = {
  'the core': 'the built-in Raft’s nodes and disks',
  'whole worlds': 'in the full simulator',
} as const;
const EXPLORE_LIMITATIONS_NOTE =
  '`explore` tries sequences of lines, not every order of messages. Timers, reads and liveness are left to fuzzing';

/**
 * Runs `whitewater explore`: searches exhaustively from each test of a file, or from a new cluster,
 * and stops at the first failure. Throws a `UsageError` if nothing fails, but a search is incomplete.
 */
export async function exploreCommand(
  path: string | undefined,
  typed: ExploreFlags,
  host: CommandHost,
): Promise<ExitStatus> {
  if (path !== undefined && typed.nodes !== undefined) {
    throw new UsageError(
      '--nodes cannot change the cluster of a file',
      'change its `cluster of` line',
    );
  }
  using engine = await loadEngine(typed, host.folder);
  const tests =
    path === undefined
      ? [defaultTestToExplore(engine, typed.nodes)]
      : (await loadSelectedTests(path, undefined, engine, host)).tests;
  if (typed.out !== undefined) {
    const target = checkedOutputPath(typed.out, {
      option: '--out',
      folder: host.folder,
      writes: 'scenario',
    });
    if (target === followSymlinks(resolve(host.folder, tests[0].file)))
      throw new UsageError(`--out ${typed.out} is the file to start from`, 'give another file');
  }
  const job = { engine, typed, host, progress: await createProgressDisplay(host) };
  const incomplete: Exploration[] = [];
  for (const test of tests) {
    if (tests.length > 1) printUnlessJson(job, '', `${test.file}:${test.line}  ${test.name}`);
    const end = await exploreFromTest(withExploreScope(test, job), job);
    if (typeof end === 'number') return end;
    incomplete.push(...end);
  }
  if (incomplete.length > 0) throw incompleteSearchError(incomplete[0], typed);
  printUnlessJson(
    job,
    ...(tests.length > 1 ? [''] : []),
    `${EXPLORE_LIMITATIONS_NOTE}: ${commandName()} fuzz${targetFlagsText({ ...typed, edition: undefined })}`,
  );
  return EXIT_STATUS.ok;
}

/**
 * Returns the test that `explore` starts from if no file is given. Pre-vote and check-quorum
 * protect a leader until time passes, so the test turns them off if the implementation allows it.
 */
function defaultTestToExplore({ parseFile, raft }: Engine, nodes = 3): TestCase {
  const [test] = parseFile(
    'explore',
    `cluster of ${nodes} with preVote off, checkQuorum off`,
  ).tests;
  return raft === undefined ? test : withoutLacks(test, raft.about);
}

/**
 * Returns the test with the search bounds from `--scope` in its `explore` statements. A test
 * without an `explore` statement gets one at its end.
 */
function withExploreScope(test: TestCase, { engine, typed }: ExploreContext): TestCase {
  const plain = { ...test, convergence: false, expectedViolation: null };
  if (typed.scope === undefined && explores(test)) return plain;
  const scope =
    typed.scope?.replace(/^\s*explore\b|\s+/g, ' ') ??
    defaultScope(engine.runner.start(test).scope.world);
  const { tests, diagnostics } = engine.parseFile('--scope', `cluster of 1\nexplore ${scope}`);
  const action = tests.at(0)?.statements[0].action;
  if (action === undefined) {
    throw new UsageError(
      `--scope: ${diagnostics[0].message}`,
      `the limits are: ${Object.keys(SCOPE_LIMITS).join(', ')}`,
      'for example: --scope "2 terms, 1 command, 1 crash, partitions"',
    );
  }
  const others = test.statements.filter((statement) => statement.action.kind !== 'explore');
  if (explores({ ...test, statements: others })) {
    throw new UsageError(
      '--scope cannot change an `explore` line inside a block',
      'change that line instead',
    );
  }
  const statements = explores(test)
    ? test.statements.map((one) => (one.action.kind === 'explore' ? { ...one, action } : one))
    : [...others, { action, span: test.clusterSpan }];
  return { ...plain, statements };
}

/** Returns the status with which the command ends at once, or else the searches that are incomplete. */
async function exploreFromTest(
  test: TestCase,
  job: ExploreContext,
): Promise<ExitStatus | Exploration[]> {
  const { engine, typed, host, progress } = job;
  const searches: Exploration[] = [];
  const now: { search?: Exploration; refusal?: ScopeRejection; since: number } = {
    since: host.now(),
  };
  const onStart = (search: Exploration): void => {
    if (now.search !== undefined) reportExploration(now.search, now.since, job);
    searches.push(search);
    [now.search, now.since] = [search, host.now()];
    printUnlessJson(
      job,
      `explore ${search.scope}`,
      `Searching ${SEARCH_MODE_PHRASES[search.over]}, with a memory limit of ${grouped(search.megabytes)} MB.`,
    );
  };
  const onRefusal = (refusal: ScopeRejection): void => void (now.refusal = refusal);
  const explore = { megabytes: typed.memory, worlds: typed.worlds, onStart, onRefusal };
  const run = engine.runner.start(test, {
    seed: typed.seed,
    record: true,
    explore,
  });
  const slice = timeSliced((ticks) => run.advance(ticks));
  const leftMs = (): number => (typed.minutes ?? Infinity) * 60_000 - (host.now() - now.since);
  const isLate = (): boolean => now.search?.status === 'running' && leftMs() <= 0;
  const left = (): string => (typed.minutes === undefined ? '' : `${timeLeftText(leftMs())}, `);
  while (!host.interrupted.aborted && !isLate() && !slice()) {
    const { search, since } = now;
    if (search !== undefined) {
      progress.update(
        search.progress,
        () =>
          `${left()}${counted(search.depth, 'line')} done, ${counted(search.states, 'state')} (${formatSearchTimeAndMemory(search, host.now() - since)})`,
      );
    }
    await yieldToEventLoop();
  }
  const { search, refusal, since } = now;
  if (search?.status === 'found')
    return saveAndReportFailure(
      test,
      run,
      search,
      (more) => reportExploration(search, since, job, more),
      job,
    );
  if (search !== undefined) reportExploration(search, since, job);
  if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
  if (refusal !== undefined) {
    const typedHint = refusal.hint.replace(/write `explore (.*?)`/, 'type --scope "$1"');
    throw new UsageError(refusal.message, typed.scope === undefined ? refusal.hint : typedHint);
  }
  // A search at its memory limit fails its own line.
  if (search?.status !== 'full') throwIfSetupFailed(run.result(), typed);
  return searches.filter(({ isComplete }) => !isComplete);
}

function incompleteSearchError({ status, depth }: Exploration, typed: ExploreFlags): UsageError {
  if (status === 'full') {
    return new UsageError(
      'the scope is too large',
      `add \`${depth} lines\` to it, or raise --memory if you can`,
    );
  }
  if (status === 'running') {
    return new UsageError(
      'the search is incomplete, because its time is up',
      `raise --minutes, or add \`${Math.max(depth, 1)} lines\` to the scope`,
    );
  }
  return new UsageError(
    'the search is incomplete, because the nodes never stopped sending messages after some lines',
    `look for that livelock with ${commandName()} fuzz${targetFlagsText({ ...typed, edition: undefined })}`,
  );
}

/** Throws a `UsageError` if the test was skipped, or if a statement other than `explore` failed. */
function throwIfSetupFailed(
  { failure, skipped, file, line, seed }: TestResult,
  typed: TestTargetOptions,
): void {
  if (skipped !== undefined)
    throw new UsageError(`this implementation cannot be explored in this way: ${skipped.reason}`);
  if (failure === undefined) return;
  const command = commandLineWithOptions(`${commandName()} run ${shellQuoted(`${file}:${line}`)}`, {
    seed,
    ...pickTargetOptions(typed),
  });
  throw new UsageError(
    `${failure.file}:${failure.span.line} fails without any search: ${failure.message}`,
    `see why: ${command}`,
  );
}

function formatSearchTimeAndMemory({ states, bytes }: Exploration, milliseconds: number): string {
  const rate = grouped(Math.round((1000 * states) / Math.max(1, milliseconds)));
  return `${(milliseconds / 1000).toFixed(1)} s, ${rate} states/s, ${grouped(Math.ceil(bytes / 1e6))} MB`;
}

function reportExploration(
  search: Exploration,
  since: number,
  job: ExploreContext,
  more: object = {},
): void {
  const { scope, over, status, states, depth, abandoned, bytes, megabytes } = search;
  const milliseconds = job.host.now() - since;
  const raft = raftName({ ...job.typed, service: job.engine.service }, job.engine.raft?.about);
  printUnlessJson(
    job,
    `${search.summary} (on ${raft}, ${formatSearchTimeAndMemory(search, milliseconds)})`,
    ...search.caveats,
  );
  if (job.typed.json !== true) return;
  writeJson(job.host.out, {
    type: 'exploration',
    codeChanged: job.host.codeChanged?.(),
    scope,
    over,
    states,
    seconds: Math.round(milliseconds) / 1000,
    depth,
    exhausted: search.isComplete,
    found: status === 'found',
    abandoned,
    summary: search.summary,
    caveats: search.caveats,
    bytes,
    megabytes,
    ...more,
    raft,
  });
}

/** Saves the failing run as a scenario file, and reports that file's failure as `run` would. */
async function saveAndReportFailure(
  test: TestCase,
  run: TestRun,
  { unrepeated }: Exploration,
  reportSearch: (more: object) => void,
  job: ExploreContext,
): Promise<ExitStatus> {
  const { engine, typed, host, progress } = job;
  ended(run);
  const text = recordingText(test, run.recording, {
    comments: plantedBugComments(engine),
  });
  const file =
    typed.out ??
    freeFileName(
      `${DEFAULT_EXPLORE_OUT_FOLDER}/explore-${run.hash.slice(0, 8)}.raft`,
      host.folder,
      'scenario',
    );
  const [saved] = engine.parseFile(file, text, { read: () => undefined }).tests;
  const again = await executeTest(engine, saved, { seed: run.seed, trace: true }, host.interrupted);
  const isRepeated = again.failure !== undefined || again.verdict === 'interrupted';
  const first = run.result();
  const lost = unrepeated === undefined ? notRepeated(first, again, engine.runner.setup) : first;
  const replayed = isRepeated ? again : lost;
  const { verdict, failure, seed, hash } = replayed;
  reportSearch({
    verdict,
    property: failure?.property?.name,
    message: failure?.message,
    seed,
    hash,
    file,
    text: withFingerprintComment(text),
  });
  if (typed.json !== true) host.out.write(['', ...scenarioLines(text), '', ''].join('\n'));
  try {
    if (typed.out === undefined) makeFolder(resolve(host.folder, DEFAULT_EXPLORE_OUT_FOLDER));
  } catch (error) {
    throw new UsageError(
      `cannot write ${file}: ${describeSystemError(error, 'write')}`,
      'give another file by --out',
    );
  }
  saveOutput(file, 'scenario', text, host.folder);
  if (typed.json === true) return EXIT_STATUS.failed;
  const result = isRepeated
    ? await withFailureCause(engine, saved, again, host.interrupted, progress)
    : lost;
  progress.hide();
  const outcome = { result, replay: replayOf(again, saved, [saved], typed) };
  const look = { ...reportLayoutFor(host.out, textStylesFor(host.out)), detail: 'brief' } as const;
  const causes = result.failure ? causeLines(result.failure, outcome.replay, look) : [];
  host.out.write(`${[...renderFailure(outcome, look), ...causes].join('\n')}\n`);
  return EXIT_STATUS.failed;
}

function printUnlessJson(
  { host, typed, progress }: ExploreContext,
  ...sentences: readonly string[]
): void {
  progress.hide();
  if (typed.json === true) return;
  for (const sentence of sentences)
    host.out.write(
      `${wrappedWithHangingIndent(printable(sentence), proseWrapWidth(host.out)).join('\n')}\n`,
    );
}
