// Contender: random runs as in a fuzz session, with all invariants. Each has five nodes, the profile
// `everything` and 2,000 ticks, followed by the checks of an isolated quorum, convergence and
// linearizability. Reports the processor time of each stage.
// Usage: node fault-runs.js <runs> <warm-up runs>

import { parseFile, TestRun } from '../../dsl/index.ts';
import { createRandomPort, RandomRun, type RunSpec, specText } from '../../fuzz/index.ts';
import type { World } from '../../sim/index.ts';
import { cpuSeconds, liveBytes, NODES, readArguments } from './measurement.ts';

/** Ticks of each run, before the final checks. */
const RUN_TICKS = 2_000;

/** Processor time of all runs in seconds, by stage. */
export interface FaultRunStages {
  /** From a seed to a world: generating and parsing the text, and creating nodes and network. */
  readonly setUp: number;
  readonly ticks: number;
  /** The check of an isolated quorum on a copy of the world, and the first tick of convergence. */
  readonly alone: number;
  readonly convergence: number;
  /** The check of the clients' answers, and the last tick of convergence. */
  readonly clients: number;
}

/** The measurements of one process. */
export interface FaultRunMeasurement {
  readonly runs: number;
  /** Ticks of the random runs, without those of the final checks. */
  readonly ticks: number;
  readonly stages: FaultRunStages;
  /** By run: the elapsed seconds of its ticks. */
  readonly seconds: readonly number[];
  /** Deliveries, timers and completed writes per tick. */
  readonly eventsPerTick: number;
  /** Bytes of live objects after the measured runs, and after as many more. */
  readonly heap: readonly number[];
}

/** The seeds are fixed: random runs differ a lot, so only the same ones can be compared. */
function specOf(index: number): RunSpec {
  const overrides = { nodes: NODES, learners: 0, pace: 'steady', ticks: RUN_TICKS } as const;
  return { seed: `bench ${index}`, profile: 'everything', overrides };
}

class Stopwatch {
  readonly seconds: number[] = [];
  private readonly sums = { setUp: 0, ticks: 0, alone: 0, convergence: 0, clients: 0 };
  private last = cpuSeconds();

  restart(): void {
    this.last = cpuSeconds();
  }

  /** Adds the time since the last call to a stage. */
  lap(stage: keyof FaultRunStages): void {
    const now = cpuSeconds();
    this.sums[stage] += now - this.last;
    this.last = now;
  }

  get stages(): FaultRunStages {
    return { ...this.sums };
  }
}

/** Makes one run. Returns its ticks, without those of the final checks. */
function runOne(index: number, watch: Stopwatch): number {
  watch.restart();
  const run = new RandomRun(specOf(index));
  watch.lap('setUp');
  const start = performance.now();
  while (run.ticks < RUN_TICKS && !run.advance(RUN_TICKS - run.ticks)) continue;
  const ticks = Math.min(run.ticks, RUN_TICKS);
  watch.seconds.push((performance.now() - start) / 1000);
  watch.lap('ticks');
  let hasEnded = run.advance(1);
  watch.lap('alone');
  while (!hasEnded) {
    hasEnded = run.advance(1);
    watch.lap(hasEnded ? 'clients' : 'convergence');
  }
  const { verdict, failure } = run.result();
  if (verdict !== 'passed') throw new Error(`run ${index}: ${verdict}: ${failure?.message ?? ''}`);
  return ticks;
}

/** Counts the events of one run, outside of any measurement. */
function eventsOf(index: number): number {
  const { tests } = parseFile('faults', specText(specOf(index)), { read: () => undefined });
  const [test] = tests;
  if (test === undefined) throw new Error(`run ${index} is no test`);
  const port = createRandomPort(specOf(index).overrides);
  let world: World | undefined;
  const random = {
    begin: (...[order, itsWorld]: Parameters<typeof port.begin>) => {
      world = itsWorld;
      return port.begin(order, itsWorld);
    },
  };
  const run = new TestRun(test, { random });
  let events = 0;
  while (run.ticks < RUN_TICKS && !run.advance(1)) events += world?.counts.eventOrdinal ?? 0;
  return events;
}

function measureRuns(runs: number, warmUpRuns: number): FaultRunMeasurement {
  for (let index = 0; index < warmUpRuns; index++) runOne(runs + index, new Stopwatch());
  const watch = new Stopwatch();
  let ticks = 0;
  for (let index = 0; index < runs; index++) ticks += runOne(index, watch);
  // Not earlier, because a collection discards compiled code, which would slow down the measured
  // runs.
  const heap = [liveBytes()];
  let events = 0;
  for (let index = 0; index < runs; index++) events += eventsOf(index);
  heap.push(liveBytes());
  const { stages, seconds } = watch;
  return { runs, ticks, stages, seconds, eventsPerTick: events / ticks, heap };
}

const { ticks: runs, warmUpTicks: warmUpRuns } = readArguments();
console.log(JSON.stringify(measureRuns(runs, warmUpRuns)));
