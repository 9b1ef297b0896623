// The simulator's side of the page. Long work pauses regularly, so that it can be stopped even where
// it shares the thread of the page.

import { type Configuration, configurationOf } from '../../../core/index.ts';
import {
  clusterSetup,
  finished,
  type Judgement,
  parseFile,
  recordingText,
  type TestCase,
  type TestResult,
  type Runner,
} from '../../../dsl/index.ts';
import type { Exploration } from '../../../sim/explore/index.ts';
import type { SimulatedHost, TraceEvent } from '../../../sim/index.ts';
import { printable, testTitle } from '../../../sim/view/index.ts';
import { GALLERY } from '../content/index.ts';
import { narrate } from '../content/narration.ts';
import { withNewEnding } from '../content/new-ending.ts';
import { readTrace, type Scenario, unpackRun } from '../../page-data/index.ts';
import {
  continuedWith,
  type Fork,
  fork,
  offersAt,
  type Scenario as Source,
} from '../fork/index.ts';
import { downloadOf } from './download.ts';
import { testOf, RUNNER } from '../fork/scenario.ts';
import { isProbeEndpoint } from '../model/decisive-event.ts';
import { explain } from '../model/explanation.ts';
import { Recorder } from '../model/recorder.ts';
import { LANES_MAX } from '../model/timeline.ts';
import type { Run, Service } from './protocol.ts';

/** Milliseconds of work between two pauses. */
const SLICE_MS = 80;
/** Captions take a second run, which is not worth the wait above this many events. */
const NARRATED_EVENTS_MAX = 50_000;
/** Taking events costs a walk over all statements, so they are taken in batches. */
const BATCH_EVENTS = 5_000;
const NO_NARRATION: Run['narration'] = { captions: [], goal: null };

/** Counts pieces of work. One stops when a later one begins. */
let turn = 0;
let lastRun: { test: TestCase; result: TestResult; events: readonly TraceEvent[] } | null = null;

export const service: Service = {
  async run({ scenario, bug }, seconds) {
    const source = sourceOf(scenario);
    const { diagnostics, tests } = parseFile(source.path, source.text, source.files);
    const test = tests.at(scenario.test) ?? tests.at(-1);
    if (test === undefined) return { diagnostics, run: null };
    const { result, awaitsCause, recorder } = await record(test, scenario.seed, seconds);
    const shown = shownRun(result, recorder, test.file);
    lastRun = awaitsCause ? { test, result, events: recorder.events } : null;
    const isNarrated =
      result.verdict !== 'interrupted' && recorder.events.length <= NARRATED_EVENTS_MAX;
    const run: Run = {
      ...shown,
      narration: isNarrated ? narrate({ ...source, test: test.index }) : NO_NARRATION,
      reproduce: downloadOf(scenario, bug).command,
      hasOwnSeed: test.seed !== null,
      tests: tests.map(({ name }) => printable(name)),
    };
    return { diagnostics, run };
  },

  async stop() {
    turn += 1;
  },

  async findCause(seconds) {
    if (lastRun === null) return null;
    const { test, result, events } = lastRun;
    const search = runnerFor(test).cause(test, result);
    let step = search.next();
    if (step.done !== true) await repeat(() => (step = search.next()).done === true, seconds);
    const failure = step.done === true ? step.value.failure : undefined;
    return failure === undefined ? null : explain(failure, events, test.file);
  },

  async read(source, version) {
    const { recorded, ...carried } = await (typeof source === 'string'
      ? unpackRun(source)
      : readTrace(source.stream(), '', version));
    if (recorded === null) return { carried, run: null };
    const { events, nodes, result } = recorded;
    const latecomers = events.filter(
      ({ change }) => change?.kind === 'fault' && change.code === 'start',
    );
    const count = Math.min(nodes, ...latecomers.map(({ node }) => node));
    const recorder = new Recorder(count, firstMembersOf(carried.scenario, count));
    recorder.add(events);
    return {
      carried,
      run: { ...shownRun(result, recorder, carried.scenario.file), reproduce: carried.reproduce },
    };
  },

  async offers(scenario, { event, tick }, target) {
    return offersAt(sourceOf(scenario), event, target, tick);
  },

  async fork(scenario, { event, tick }, offers) {
    let forked: Fork = { ok: true, text: scenario.text, lines: [], event };
    for (const offer of offers) {
      if (forked.ok)
        forked = fork({ ...sourceOf(scenario), text: forked.text }, forked.event, offer, tick);
    }
    return forked.ok
      ? { ...forked, text: withNewEnding({ ...sourceOf(scenario), text: forked.text }) }
      : forked;
  },

  async explore(scenario, { event, tick }, line, seconds) {
    const test = continuedWith(sourceOf(scenario), event, tick, line);
    if (typeof test === 'string') return { summary: `This cannot run: ${test}.`, text: null };
    let search = undefined as Exploration | undefined;
    const run = RUNNER.start(test, {
      record: true,
      explore: { onStart: (one) => (search = one) },
    });
    await repeat(() => run.advance(1), seconds);
    const { failure, notes } = run.result();
    if (search?.status === 'found')
      return { summary: search.summary, text: recordingText(test, run.recording) };
    const summary =
      search === undefined && failure !== undefined
        ? `${[failure.message, ...failure.why].join('; ')}.`
        : notes.at(-1);
    return { summary: summary ?? 'The search did not start.', text: null };
  },
};

function sourceOf({ file, text, used, test, seed }: Scenario): Source {
  const files = new Map(used);
  return { path: file, text, test, seed, files: { read: (path) => files.get(path) } };
}

/** No event names the members that a recorded run starts with, so its scenario must. Null if that cannot be read. */
function firstMembersOf(scenario: Scenario, nodes: number): Configuration | null {
  const test = testOf(sourceOf(scenario));
  if (typeof test === 'string') return null;
  const ids = Array.from({ length: nodes }, (_, id) => id);
  const { nodes: voters } = clusterSetup(test);
  return configurationOf(ids.slice(0, voters), ids.slice(voters));
}

function runnerFor({ file }: TestCase): Runner {
  const exhibit = GALLERY.find(({ path }) => path === file);
  if (exhibit === undefined) return RUNNER;
  // This must be the run that `downloadOf` gives.
  const assertions = exhibit.breaksAssertion === true ? {} : { lenient: false };
  return RUNNER.with({ ignoreExpectedViolation: true, ...assertions });
}

async function record(
  test: TestCase,
  seed: string,
  seconds: number,
): Promise<Judgement & { recorder: Recorder }> {
  const onStatement = (): void =>
    recorder.startLine(world.trace?.line ?? 0, world.now, world.trace?.count ?? 0);
  const runner = runnerFor(test);
  const run = runner.start(test, { seed, trace: true, onStatement });
  const { world } = run.scope;
  const recorder = new Recorder(run.nodes, world.initialConfiguration);
  let taken = 0;
  await repeat(() => {
    const hasEnded = run.advance(1);
    const count = world.trace?.count ?? 0;
    if (count >= taken + BATCH_EVENTS) {
      recorder.add(run.takeEvents());
      taken = count;
    }
    if (world.trace?.line !== 0) onStatement();
    recorder.setTimers(world.now, world.nodes.slice(0, LANES_MAX).map(timerPercentage));
    return hasEnded;
  }, seconds);
  run.interrupt();
  recorder.add(run.takeEvents());
  return { ...finished(runner.verdict(test, run.result(), { cause: 'later' })), recorder };
}

function timerPercentage({ core }: SimulatedHost): number {
  if (core === null || core.electionTimeout <= 0) return 0;
  return Math.min(100, Math.round((100 * core.electionElapsed) / core.electionTimeout));
}

function shownRun(result: TestResult, recorder: Recorder, file: string): Omit<Run, 'reproduce'> {
  const { seed, verdict, ticks, hash, notes, output, failure, skipped } = result;
  const timeline = recorder.finish(ticks);
  const explanation = failure === undefined ? null : explain(failure, recorder.events, file);
  // The pictures show only clients that the test has, unless the failure is about the final check's.
  const flights = timeline.flights.filter(
    ({ from, to }) => explanation?.concernsProbe === true || ![from, to].some(isProbeEndpoint),
  );
  return {
    test: testTitle(result),
    seed,
    verdict,
    ticks,
    hash,
    timeline: { ...timeline, flights },
    notes: [skipped?.reason ?? [], notes].flat().map(printable),
    output: output.slice(0, 100),
    explanation,
    narration: NO_NARRATION,
    hasOwnSeed: true,
    tests: [],
  };
}

/** Calls `step` until it returns true, the time is up, or other work begins. */
async function repeat(step: () => boolean, seconds: number): Promise<void> {
  const mine = (turn += 1);
  const deadline = performance.now() + seconds * 1000;
  while (turn === mine && performance.now() < deadline) {
    const pause = performance.now() + SLICE_MS;
    while (performance.now() < pause) if (step()) return;
    await new Promise((resolve) => setTimeout(resolve));
  }
}
