// What a node must not forget when it starts from its disk.

import { expect, test } from 'vitest';
import {
  configurationOf,
  DEFAULT_OPTIONS,
  LOG_START,
  NOBODY,
  Output,
  restoreNode,
  SessionTable,
  step,
  tick,
} from '../../core/index.ts';
import { voteRequest } from './driver.ts';

test.each([
  [{ ticks: 0, force: false }, NOBODY],
  [{ ticks: 0, force: true }, 2],
  [{ ticks: DEFAULT_OPTIONS.electionTimeoutTicksMin, force: false }, 2],
])('a lease binds a restarted node in the term on its disk too: %j', ({ ticks, force }, vote) => {
  const disk = { term: 2, votedFor: NOBODY, snapshot: null, base: LOG_START, entries: [] };
  const options = { ...DEFAULT_OPTIONS, leaseReads: true };
  const node = restoreNode(1, options, configurationOf([0, 1, 2]), disk);
  const out = new Output();
  for (let count = 0; count < ticks; count++) tick(node, options.electionTimeoutTicksMax, out);
  step(node, { ...voteRequest(2, 1, 2), force }, out);
  expect(node.votedFor).toBe(vote);
});

test.each([-1, 0, 1])('the session of client %i survives a snapshot', (client) => {
  const table = new SessionTable(2);
  table.record({ client, sequence: 1 }, 'a');
  const restored = SessionTable.of(2, table.entries());
  expect(restored.check({ client, sequence: 1 })).toEqual({ kind: 'duplicate', response: 'a' });
});
