// The order of a log decides histories on which the search gives up, and a wrong order proves nothing.

import { expect, onTestFinished, test, vi } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { SEARCH_STEPS_MAX } from '../../sim/checks/facts/clients/client-history.ts';
import { SeenEntries } from '../../sim/checks/facts/replication/seen-entries.ts';
import { checkHistoryAlongLog } from '../../sim/linearizability/index.ts';
import { storeHistory } from './store-histories.ts';
import { hasOrder } from './brute-force.ts';

const [SCENARIO] = parseFile(
  'a.raft',
  `cluster of 3
elect 0
client 1 writes x = 1
client 2 writes x = 2
client 3 reads x
tick 20
client 3 reads x
tick 20
`,
).tests;

function makeSearchesGiveUp(): void {
  const usual = { ...SEARCH_STEPS_MAX };
  Object.assign(SEARCH_STEPS_MAX, { alone: 0, withLog: 0 });
  onTestFinished(() => void Object.assign(SEARCH_STEPS_MAX, usual));
}

test('whatever order a log has, it never changes the verdict', () => {
  let withoutSearch = 0;
  for (let seed = 0; seed < 600; seed++) {
    const all = storeHistory(seed);
    const log = [all, all.toReversed(), all.slice(1)][seed % 3];
    const { verdict, steps } = checkHistoryAlongLog(all, log, 1e6);
    expect(verdict === 'linearizable', `${seed}`).toBe(hasOrder(all));
    if (verdict === 'linearizable' && steps === 0) withoutSearch += 1;
  }
  expect(withoutSearch).toBeGreaterThan(50);
});

test('a run passes by the order of its log if the search gives up', () => {
  makeSearchesGiveUp();
  expect(runTest(SCENARIO).verdict).toBe('passed');
});

test('a run fails as unknown if its log does not decide it either', () => {
  makeSearchesGiveUp();
  const noLog = vi.spyOn(SeenEntries.prototype, 'withChain').mockReturnValue(undefined);
  onTestFinished(() => noLog.mockRestore());
  expect(runTest(SCENARIO)).toMatchObject({
    verdict: 'failed',
    failure: { headline: 'Linearizability is unknown' },
  });
});
