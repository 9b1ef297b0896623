// The run that an HTML file carries.

import type { TestResult } from '../../dsl/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { deflate, inflate } from './deflate.ts';

/** Marks the place of the packed run in the built viewer. */
export const RUN_SLOT = '{{run}}';

/** Everything that determines a run of the implementation that ships. */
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
  /** The number of nodes, including those that start later. */
  readonly nodes: number;
  /** In the order of their `i`, which is their position unless some are omitted. */
  readonly events: readonly TraceEvent[];
  /** How many events of a long run are left out. A notice says which. */
  readonly omitted: number;
  /** Without `trace` and `failure.events`. */
  readonly result: TestResult;
}

/** The content of an HTML file. */
export interface CarriedRun {
  /** The version of Whitewater that ran it. */
  readonly version: string;
  /** What was tested, in words. Null for the implementation that ships. */
  readonly implementation: string | null;
  /** The command that repeats the run. */
  readonly reproduce: string;
  /** Its text is empty if a trace file does not contain it. */
  readonly scenario: Scenario;
  /** Null if the page computes the run from the scenario. */
  readonly recorded: Recorded | null;
  /** Sentences to show, such as what is left out. */
  readonly notices: readonly string[];
}

/** The run as letters, digits, `-` and `_`, so that no name or value can end the element that holds it. */
export function packRun(run: CarriedRun): Promise<string> {
  return deflate([JSON.stringify(run)]);
}

/** Reverses `packRun`. Errors: throws a sentence for the user if the text is damaged. */
export async function unpackRun(packed: string): Promise<CarriedRun> {
  const { text, status } = await inflate(packed);
  if (status === 'complete') return JSON.parse(text) as CarriedRun;
  throw new Error('This file is cut off or damaged. Write it again with `npx whitewater view`.');
}
