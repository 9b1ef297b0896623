// A follower may give each entry of a long AppendEntries request a write of its own.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { slow } from '../setup/tier.ts';
import { answerer } from './core-adapter.ts';

const ENTRIES = 1100;
const LOG = `[${'1 '.repeat(ENTRIES)}]`;

/** n2 stores so many entries one by one, and after that only repeats a write. It ignores other calls meanwhile. */
function storing(count: number) {
  const create = () => {
    const answer = answerer();
    let held: AdapterOutput | undefined;
    let stored = 0;
    let handle: number | undefined;
    return (call: Call): unknown => {
      if (call.call === 'start' && call.id === 2)
        [handle, held, stored] = [call.node, undefined, 0];
      if (!('node' in call) || call.node !== handle) return answer(call);
      if (held !== undefined && call.call !== 'written') return {};
      const whole = held ?? (answer(call) as AdapterOutput);
      const entries = whole.write?.entries ?? [];
      if (entries.length < ENTRIES) return whole;
      if (stored === count) return { write: {} };
      const write = { entries: [entries[stored++]] };
      held = stored < entries.length ? whole : undefined;
      return held === undefined ? { ...whole, write } : { write };
    };
  };
  const { tests, diagnostics } = parseFile(
    'a.raft',
    `cluster of 3 with logs ${LOG} ${LOG} [], batch 2000
     elect 0
     tick until 2.commitIndex > ${ENTRIES}`,
  );
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: new Adapter(() => connectionTo(create)) });
}

test('a follower may store 1,100 entries with one write each, without hitting the limit on writes in a row', () => {
  const { verdict, failure } = storing(Infinity);
  expect(verdict, failure?.message).toBe('passed');
});

slow.test('a follower fails the run after 500 writes in a row that do not grow its log', () => {
  expect(storing(700).failure?.message).toContain('500 times in a row: report each write once');
});
