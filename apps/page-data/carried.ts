// The run that an HTML file carries.

import type { TestCase, TestResult } from '../../dsl/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { deflate, inflate } from './deflate.ts';
import { eventsOf, type EventTable, tableOf } from './event-table.ts';
import type { EventWindow } from './event-window.ts';

/** Marks the place of the packed run in the built viewer. */
export const RUN_SLOT = '{{run}}';

/** Everything that determines a run of the built-in Raft. */
export interface Scenario {
  /** The path that `use` lines start from. */
  readonly file: string;
  readonly text: string;
  /** The files that it uses. */
  readonly used: readonly (readonly [path: string, text: string])[];
  /** `TestCase.index`. */
  readonly test: number;
  /** `RunOptions.seed`. */
  readonly seed: string;
}

/** A run that the page cannot compute. */
export interface Recorded {
  /** The number of nodes at the start. */
  readonly nodes: number;
  /** Complete, except before the last `EVENTS_MAX`. */
  readonly events: readonly TraceEvent[];
  /** Without `trace` and `failure.events`. */
  readonly result: TestResult;
}

/** The content of an HTML file. */
export interface CarriedRun {
  /** The version of Whitewater that ran it. */
  readonly version: string;
  /** What was tested, in words. Null for the built-in Raft. */
  readonly implementation: string | null;
  /** The command that repeats the run. */
  readonly reproduce: string;
  /** Its text is empty if a trace file does not contain it. */
  readonly scenario: Scenario;
  /** Null if the page computes the run from the scenario. */
  readonly recorded: Recorded | null;
  /** Whether the page shows `recorded` only until it has computed the run itself. */
  readonly isPreview?: boolean;
  /** Sentences to show, such as that a trace is cut off. */
  readonly notices: readonly string[];
}

/** The scenario of a test, with the files that it uses. */
export function scenarioOf(
  { file, sources, index }: Pick<TestCase, 'file' | 'sources' | 'index'>,
  seed: string,
): Scenario {
  const used = [...sources].filter(([path]) => path !== file);
  return { file, text: sources.get(file) ?? '', used, test: index, seed };
}

/** A result with its events. `nodes` may include nodes that were added during the run. */
export function recordedOf(given: TestResult, nodes: number, window: EventWindow): Recorded {
  const { trace: _trace, coverage: _coverage, failure, ...rest } = given;
  const result = failure === undefined ? rest : { ...rest, failure: { ...failure, events: [] } };
  const events = window.events();
  return { nodes: nodesAtStart(nodes, events), events, result };
}

function nodesAtStart(nodes: number, events: readonly TraceEvent[]): number {
  const added = events.filter(({ change }) => change?.kind === 'fault' && change.code === 'start');
  const first = added.reduce((lowest, { node }) => Math.min(lowest, node), nodes);
  if (first === nodes) return nodes;
  // `add 5` in a cluster of 3 leaves a gap.
  return events.reduce((count, { node }) => (node < first ? Math.max(count, node + 1) : count), 1);
}

/** The run as letters, digits, `-` and `_`, so that no name or value can end the element that holds it. */
export function packRun(run: CarriedRun): Promise<string> {
  const recorded = run.recorded && { ...run.recorded, events: [] };
  return deflate([JSON.stringify([{ ...run, recorded }, tableOf(run.recorded?.events ?? [])])]);
}

/** Reverses `packRun`. Errors: throws a sentence for the user if the text is damaged. */
export async function unpackRun(packed: string): Promise<CarriedRun> {
  const { text, status } = await inflate(packed);
  if (status !== 'complete') {
    throw new Error('This file is cut off or damaged. Write it again with `whitewater view`.');
  }
  const [run, table] = JSON.parse(text) as [CarriedRun, EventTable];
  return { ...run, recorded: run.recorded && { ...run.recorded, events: eventsOf(table) } };
}
