// What a report learns from a copy of a node that does not start.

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
