// One answer can report entries in memory, and then a snapshot that replaces them.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { AdapterEntry, AdapterOutput } from '../../sim/protocol/messages.ts';
import { answerer } from './core-adapter.ts';

const CATCH_UP = `cluster of 3
elect 0
client a
tick until all has applied a
isolate 2
client b c
tick until 0 has applied c
compact 0
heal
eventually 2 has applied c
`;

test('an answer may report an in-memory entry together with a snapshot that covers it', () => {
  let added = 0;
  const create = () => {
    const answer = answerer();
    const written: AdapterEntry[] = [];
    return (call: Call): unknown => {
      const output = answer(call) as AdapterOutput;
      if (call.call === 'hello') return { ...output, failOn: 'act' };
      for (const entry of output.write?.entries ?? []) written[entry.index] = entry;
      if (output.write?.snapshot === undefined) return output;
      added += 1;
      return { ...output, memory: [{ entries: [written[output.write.snapshot.index - 1]] }] };
    };
  };
  const raft = new Adapter(() => connectionTo(create));
  const { verdict, failure } = runTest(parseFile('a.raft', CATCH_UP).tests[0], { raft });
  expect(verdict, failure?.message).toBe('passed');
  expect(added).toBeGreaterThan(0);
});
