// Decides what the page of a test carries: only its scenario, or also its events.

import { strictnessLines, type TestCase, type TestResult } from '../../../dsl/index.ts';
import type { RandomRun } from '../../../fuzz/index.ts';
import {
  type Replay,
  reproduceCommandLine,
  type TestTargetOptions,
  testedName,
} from '../../../sim/view/index.ts';
import {
  type CarriedRun,
  EVENTS_MAX,
  EventWindow,
  recordedOf,
  scenarioOf,
} from '../../web/data/index.ts';
import type { Engine } from '../engine-loader.ts';
import { executeTest, explainTest } from '../execute.ts';
import { UsageError } from '../exit.ts';
import { otherLibraryNote } from '../other-library.ts';
import { packageVersion } from '../version.ts';

/** Above this many events, reading a run is noticeably faster than computing it. */
const PREVIEW_EVENTS = 50_000;

/** A test that has run. */
export interface Finished {
  readonly test: TestCase;
  readonly result: TestResult;
  readonly replay: Replay;
  /** Whether it ran with limits that the page does not know. */
  readonly hasOwnLimits?: boolean;
}

/** What its page carries. Runs the test again if the result does not have its events. */
export async function carriedRun(
  finished: Finished,
  engine: Engine,
  signal: AbortSignal,
): Promise<CarriedRun> {
  const { test, result, replay, hasOwnLimits = false } = finished;
  const { failure, seed, hash } = result;
  const window = new EventWindow();
  const notices: string[] = [];
  let nodes = failure?.state.length ?? 0;
  // It threw or hung, and would do so again.
  const isLost = failure?.property?.source === 'internal' && nodes === 0;
  if (isLost || failure?.events.at(0)?.i === 0) window.add(failure?.events ?? []);
  else {
    const again = await executeTest(engine, test, { seed, trace: true }, signal, {
      events: async (events, run) => {
        window.add(events);
        ({ nodes } = run);
      },
    });
    if (again.hash !== hash) {
      notices.push(
        `These events are from a second run, which differed: its hash is ${again.hash}.`,
      );
    }
  }
  const note = otherLibraryNote(test, engine.implementation);
  if (note !== undefined) notices.push(`${note[0].toUpperCase()}${note.slice(1)}.`);
  const implementation = testedName(replay.tested, engine.implementation);
  // The page limits its time, so it might not reach the end of a long run.
  const isLong = window.count > EVENTS_MAX;
  // The page takes the edition from the text alone.
  const isComputable =
    implementation === null &&
    (replay.tested?.edition ?? replay.tested?.projectEdition) === undefined &&
    failure?.doubt === undefined &&
    !(hasOwnLimits || isLost || isLong);
  const scenario = scenarioOf(test, seed);
  // Recorded events name the lines of the file, so they go only with its own text.
  const text = isComputable ? withStrictness(scenario.text, test, replay.tested) : scenario.text;
  const isPreview = isComputable && text === scenario.text && window.count > PREVIEW_EVENTS;
  return {
    version: packageVersion(),
    implementation,
    reproduce: reproduceCommandLine(replay),
    scenario: { ...scenario, text },
    recorded: isComputable && !isPreview ? null : recordedOf(result, nodes, window),
    ...(isPreview && { isPreview }),
    notices,
  };
}

/** The text of a file, with the lines that make its test end as it did with `--fail-on`, `--waive` and `--stage`. */
function withStrictness(
  text: string,
  test: TestCase,
  { failOn, waive = [], stage }: TestTargetOptions = {},
): string {
  const isOther = failOn !== undefined && failOn !== (test.failOn ?? 'convention');
  const added = strictnessLines({
    stage: test.stage === undefined ? stage : undefined,
    failOn: isOther ? failOn : undefined,
    waive: waive.filter((rule) => test.waive?.includes(rule) !== true),
  });
  if (added.length === 0 || test.expectedViolation !== null) return text;
  const lines = text.split(/\r\n|\n|\r/);
  const above = lines.slice(0, test.clusterSpan.line - 1);
  const hasLine = isOther && test.failOn !== undefined;
  const own = hasLine ? above.findLastIndex((line) => /^\s*fail\s+on\b/i.test(line)) : -1;
  return [...above.filter((_, at) => at !== own), ...added, ...lines.slice(above.length)].join(
    '\n',
  );
}

/** A random run that has ended, as the scenario of its statements, so that each fault has a line on the page. */
export async function asScenario(
  run: RandomRun,
  replay: Replay,
  engine: Engine,
  signal: AbortSignal,
): Promise<Finished> {
  const { tests } = engine.parseFile('ticket.raft', run.planText(), { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined)
    throw new UsageError(
      'this run is too long for a scenario',
      'record it with replay --trace-out trace.jsonl, and view that file',
    );
  const ran = await executeTest(engine, test, { seed: run.seed, trace: false }, signal);
  const result = await explainTest(engine, test, ran, signal, { update: () => undefined });
  return { test, result, replay };
}
