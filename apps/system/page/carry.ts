// Decides what a test's HTML page embeds: only the scenario, which the page then runs itself, or
// also the recorded events.

import { strictnessLines, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { changedRunNotes } from '../../../dsl/migrations/index.ts';
import type { RandomRun } from '../../../fuzz/index.ts';
import { testedName } from '../../../sim/view/index.ts';
import {
  type Replay,
  reproduceCommandLine,
  type TestTargetOptions,
} from '../../command-line/index.ts';
import {
  type CarriedRun,
  EVENTS_MAX,
  EventWindow,
  recordedOf,
  scenarioOf,
} from '../../page-data/index.ts';
import type { BareEngine } from '../runs/engine.ts';
import { executeTest, withFailureCause } from '../runs/execute.ts';
import { UsageError } from '../common/exit.ts';
import { otherLibraryNote } from '../common/other-library.ts';
import { packageVersion } from '../common/version.ts';

/**
 * Above this many events, an HTML page embeds the recorded events, because reading them is
 * noticeably faster than simulating the run again in the browser.
 */
const EMBED_EVENTS_THRESHOLD = 50_000;

/** A test with its result, and with what a command needs to replay it. */
export interface FinishedTest {
  readonly test: TestCase;
  readonly result: TestResult;
  readonly replay: Replay;
  /** Whether the test ran with custom limits, which the viewer would not apply if it reran it. */
  readonly hasOwnLimits?: boolean;
  /** What the command has said about the run's replay id. The page says it too. */
  readonly warnings?: readonly string[] | undefined;
}

/** The data that a test's page embeds. Runs the test again if the result lacks its events. */
export async function prepareRunForPage(
  finished: FinishedTest,
  engine: BareEngine,
  signal: AbortSignal,
): Promise<CarriedRun> {
  const { test, result, replay, hasOwnLimits = false } = finished;
  const { failure, seed, hash } = result;
  const window = new EventWindow();
  const notices: string[] = [];
  let nodes = failure?.state.length ?? 0;
  // Do not rerun a test that threw or hung inside Whitewater, because it would do so again.
  const isLost = failure?.property?.source === 'internal' && nodes === 0;
  if (isLost || failure?.events.at(0)?.i === 0) window.add(failure?.events ?? []);
  else {
    const again = await executeTest(engine, test, { seed, trace: true, runsOnce: true }, signal, {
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
  const notes = [
    ...(finished.warnings ?? []),
    otherLibraryNote(test, engine.implementation) ?? [],
    changedRunNotes(test, engine.implementation === undefined),
  ];
  notices.push(...notes.flat().map(noticeOf));
  const implementation = testedName(
    { ...replay.tested, service: engine.service },
    engine.implementation,
  );
  // The viewer simulates for a limited time, so it might not reach the end of a long run.
  const isLong = window.count > EVENTS_MAX;
  // The viewer can rerun a test only if, among other things, no option or project set its edition
  // or its known bugs.
  const isComputable =
    implementation === null &&
    (replay.tested?.edition ?? replay.tested?.projectEdition) === undefined &&
    replay.tested?.known === undefined &&
    failure?.noteKind === undefined &&
    !(hasOwnLimits || isLost || isLong);
  const scenario = scenarioOf(test, seed);
  // Recorded events refer to line numbers, so the scenario's text must not change if events are
  // embedded.
  const text = isComputable
    ? withStrictnessLines(scenario.text, test, replay.tested)
    : scenario.text;
  const isPreview = isComputable && text === scenario.text && window.count > EMBED_EVENTS_THRESHOLD;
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

/** A note or a warning of the command line, as a sentence for a page. */
export function noticeOf(note: string): string {
  return `${note[0].toUpperCase()}${note.slice(1)}.`;
}

/** Inserts the lines that give a file's test the effect of `--fail-on`, `--waive` and `--stage`. */
function withStrictnessLines(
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

/**
 * Converts a finished random run to a scenario, so that the viewer can show a line for each fault.
 */
export async function rerunAsScenario(
  run: RandomRun,
  replay: Replay,
  engine: BareEngine,
  signal: AbortSignal,
): Promise<FinishedTest> {
  const { tests } = engine.parseFile('ticket.raft', run.planText(), { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined)
    throw new UsageError(
      'this run is too long for a scenario',
      'record it with replay --trace-out trace.jsonl, and view that file',
    );
  const ran = await executeTest(engine, test, { seed: run.seed, trace: false }, signal);
  const result = await withFailureCause(engine, test, ran, signal, { update: () => undefined });
  return { test, result, replay };
}
