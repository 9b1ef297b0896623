// Counts how many of an adapter's calls only repeat a node's past after a wrong guess.

import { parseFile, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { Adapter, type Call, type Connection } from '../../sim/protocol/index.ts';

/** Without ticks, and without what a copy of the world repeats. */
export interface CallCounts {
  readonly calls: number;
  /** Those of `calls` that a node had got before. */
  readonly repeats: number;
  readonly roundTrips: number;
}

/** The scenario by which repeats are measured. */
export function randomScenario(ticks: number): string {
  return `edition 1.2\nseed 3\ncluster of 5\nrun random ${ticks} ticks\n`;
}

/** Runs a test in a new adapter, which has earned nothing for guesses yet. Only an outcome ends it early. */
export function countCalls(open: () => Connection, text: string): CallCounts {
  const { adapter, counts } = countingAdapter(open);
  const [test] = parseFile('repeats.raft', text).tests;
  const run = new TestRun(test, { raft: adapter, random: createRandomPort(), failOn: 'outcome' });
  while (!run.advance(1000));
  adapter.end();
  return counts;
}

/** `counts` grows with every run of the adapter. */
export function countingAdapter(open: () => Connection): { adapter: Adapter; counts: CallCounts } {
  const counts = { calls: 0, repeats: 0, roundTrips: 0 };
  return { adapter: new Adapter(() => counting(open(), counts)), counts };
}

function counting(inner: Connection, counts: Record<keyof CallCounts, number>): Connection {
  const countOf = (calls: readonly Call[]) => calls.filter(({ call }) => call !== 'tick').length;
  /** A node that has gone wrong is stopped before it starts again. One that a copy has taken is not. */
  let isAfterWrongGuess = false;
  const callAll: Connection['callAll'] = (calls) => {
    counts.calls += countOf(calls);
    counts.roundTrips += 1;
    return inner.callAll(calls);
  };
  return {
    call: (call) => callAll([call])[0],
    callAll,
    repeat(calls) {
      const repeats = isAfterWrongGuess ? countOf(calls) : 0;
      counts.calls += repeats;
      counts.repeats += repeats;
      isAfterWrongGuess = calls.at(0)?.call === 'stop';
      inner.repeat(calls);
    },
    end: () => inner.end(),
  };
}
