// The threads of the benchmark, and what they are asked to do. Orders and answers are plain data.

import type { Find, RunFailure } from '../../../fuzz/index.ts';
import type { PropertyId } from '../../../sim/index.ts';
import {
  type TaskOutcome,
  WorkerPool,
  threadEntryUrl,
} from '../../../apps/system/workers/index.ts';
import type { Bug } from '../planting/index.ts';

export interface SearchOrder {
  readonly kind: 'search';
  /** Null searches without a bug. */
  readonly bug: Bug | null;
  readonly seed: string;
  /** The number of the first run. */
  readonly first: number;
  /** Time for the runs; planting is not counted. */
  readonly seconds: number;
  readonly runsMax: number;
}

export interface ShrinkOrder {
  readonly kind: 'shrink';
  readonly bug: Bug;
  /** The scenario that violates a property. */
  readonly plan: string;
  /** The property that must stay violated. Null: the same one that the plan violates. */
  readonly property: PropertyId | null;
  readonly seconds: number;
}

export type Order = SearchOrder | ShrinkOrder;

export interface SearchResult {
  readonly kind: 'searched';
  readonly runs: number;
  readonly ticks: number;
  readonly seconds: number;
  readonly find: Find | null;
  /** Runs that fail without the bug as well. */
  readonly falseAlarms: readonly RunFailure[];
}

export interface Shrunken {
  readonly kind: 'shrunken';
  /** The smallest scenario that was found. */
  readonly text: string;
  readonly seconds: number;
  /** Whether time ran out. */
  readonly isCut: boolean;
}

/** The scenario cannot be shrunk, or the bug cannot be planted. */
export interface Refused {
  readonly kind: 'unshrinkable' | 'unplantable';
  readonly problem: string;
}

export type Answer = SearchResult | Shrunken | Refused;

export interface Workers extends AsyncDisposable {
  /** Never rejects. */
  run(order: Order, patienceMs?: number): Promise<TaskOutcome<Answer>>;
  /** Asks all workers to answer soon with what they have. */
  stop(): void;
}

export function openWorkers(jobs: number): Workers {
  const worker = threadEntryUrl('search-worker', import.meta.url);
  return new WorkerPool<Order, Answer>({ worker, jobs });
}
