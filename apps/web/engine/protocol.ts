// What the page asks of the simulator, and the plain data that comes back.

import type { Diagnostic, TestResult } from '../../../dsl/index.ts';
import type { Narration } from '../content/narration.ts';
import type { CarriedRun, Scenario } from '../../page-data/index.ts';
import type { Fork, Offer, Target } from '../fork/index.ts';
import type { Explanation } from '../model/explanation.ts';
import type { Timeline } from '../model/timeline.ts';

/** A finished run, ready to show. */
export interface Run extends Pick<
  TestResult,
  'test' | 'seed' | 'verdict' | 'ticks' | 'hash' | 'notes' | 'output'
> {
  readonly timeline: Timeline;
  /** Null unless it failed. */
  readonly explanation: Explanation | null;
  readonly narration: Narration;
  /** The command that repeats it. Unless the run is recorded, that needs the downloaded file. */
  readonly reproduce: string;
  /** Whether a `seed` line sets its seed. */
  readonly hasOwnSeed: boolean;
  /** The names of all tests in its file. */
  readonly tests: readonly string[];
}

/** A scenario on an engine. */
export interface Subject {
  readonly scenario: Scenario;
  /** A bug of the gallery; undefined for the correct engine. */
  readonly bug: string | undefined;
}

/** Where a change happens: after the event with this number, in this tick. */
export interface Point {
  readonly event: number;
  readonly tick: number;
}

export interface Service {
  /** Runs a test for at most `seconds`. There is no run if the file has errors or no tests. */
  run(
    subject: Subject,
    seconds: number,
  ): Promise<{ diagnostics: readonly Diagnostic[]; run: Run | null }>;
  /** Ends the current run or search, which then answers with what it has. */
  stop(): Promise<void>;
  /** Explains the last run with its cause. Null if the search does not end within `seconds`. */
  findCause(seconds: number): Promise<Explanation | null>;
  /** Reads the packed run of an HTML file, or a trace file. There is no run if the page must compute it. */
  read(
    source: string | Blob,
    version?: string,
  ): Promise<{ carried: Omit<CarriedRun, 'recorded'>; run: Run | null }>;
  offers(scenario: Scenario, point: Point, target: Target): Promise<readonly Offer[]>;
  fork(scenario: Scenario, point: Point, offers: readonly Offer[]): Promise<Fork>;
  /** Runs an `explore` line from a point, for at most `seconds`. `text` is the scenario that it found. */
  explore(
    scenario: Scenario,
    point: Point,
    line: string,
    seconds: number,
  ): Promise<{ summary: string; text: string | null }>;
}

export interface Request {
  readonly id: number;
  readonly method: keyof Service;
  readonly parameters: readonly unknown[];
}

export type Reply = { readonly id: number } & (
  { readonly value: unknown } | { readonly error: string }
);
