// The copies of a node: what a report learns from one that does not start, and how many are remembered.

import { expect, test } from 'vitest';
import { type Call, connectionTo } from '../../sim/protocol/index.ts';
import { RecoveryTwins } from '../../sim/protocol/server/twins.ts';

const START = { id: 0, members: { voters: [0] } } as Call<'start'>;

function recoveryWith(log: string[]) {
  const answer = (call: Call) =>
    call.call === 'start' ? { panic: 'exited with status 1', ...(call.verbose && { log }) } : {};
  const kit = connectionTo(() => answer);
  const twins = new RecoveryTwins(kit, { reads: 'log', functions: [], ids: [] }, false);
  return twins.recover({ start: START, files: 'some files' });
}

test('the last line of its log says why it has given up', () => {
  expect(recoveryWith(['opening the store', 'the table is empty', ''])).toBe(
    'exited with status 1, after it logged: the table is empty',
  );
});

test('a silent copy has only its exit', () => {
  expect(recoveryWith([])).toBe('exited with status 1');
});

test('the cache counts the logs that it holds, and not only their short digests', () => {
  const log = Array.from({ length: 1000 }, () => ({ term: 1 }));
  const raft = { role: 'follower', term: 1, vote: '', commit: 0, kept: 0, log };
  let starts = 0;
  const answer = (call: Call) => (call.call === 'start' && ++starts > 0 ? { raft } : {});
  const kit = connectionTo(() => answer);
  const twins = new RecoveryTwins(kit, { reads: 'log', functions: [], ids: [] }, false, true);
  const recover = (digest: number) =>
    twins.recover({ start: START, files: '', digest: `${digest}` });
  recover(0);
  recover(0);
  expect(starts).toBe(1);
  for (let digest = 1; digest <= 400; digest++) recover(digest);
  recover(0);
  expect(starts).toBe(402);
});
