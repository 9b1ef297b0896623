// A trace says nothing about a log that the adapter does not report.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import type { AdapterReport } from '../../sim/index.ts';
import { partialAdapter } from './partial-adapter.ts';

const TEXT =
  'cluster of 3; elect 0; tick 5; isolate 2; client a; tick 5; elect 1; heal; tick 20'.replaceAll(
    '; ',
    '\n',
  );

function rejectionsWith(reports: readonly AdapterReport[]): string[] {
  const [scenario] = parseFile('a.raft', TEXT).tests;
  const { trace } = runTest(scenario, { raft: partialAdapter(reports), trace: true });
  return (trace ?? []).map(({ text }) => text).filter((text) => text.includes('refuses entries'));
}

test('the trace explains a rejected AppendEntries only if the adapter reports its log', () => {
  expect(rejectionsWith(['status', 'messages', 'writes']).at(0)).toContain('its log ends at');
  expect(new Set(rejectionsWith(['status', 'messages']))).toEqual(
    new Set(['refuses entries of n1']),
  );
});
