// A server may put several commands into one entry. The checks then count an index for each command.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import type { KitItem, KitOutput } from '../../sim/protocol/schema/server.ts';
import { outcomeOf } from '../checks/case.ts';
import { type Shape, viewedServer } from './kit.ts';

const WITHOUT_RPCS: Shape = { declares: { rpcs: {} } };

const write = (key: string) => `client 1 writes ${key} = 1; tick until client 1 is answered`;
const writes = (keys: string) => keys.split(' ').map(write).join('; ');

/** Runs lines on the small server, whose view shows each put as the batch that `batchOf` makes of it. */
function run(lines: string, batchOf: (value: string) => string[], shape = WITHOUT_RPCS) {
  const text = `cluster of 3; elect 0; ${lines}\n`.replaceAll('; ', '\n');
  const shown = ({ value, ...item }: KitItem) =>
    value === undefined ? item : { ...item, values: batchOf(value) };
  const change = (answer: KitOutput) =>
    answer.raft ? { ...answer, raft: { ...answer.raft, log: answer.raft.log.map(shown) } } : answer;
  const create = () => {
    const answer = viewedServer(shape)() as (call: Call) => KitOutput & { outputs?: KitOutput[] };
    return (call: Call) => {
      const given = answer(call);
      return given.outputs ? { ...given, outputs: given.outputs.map(change) } : change(given);
    };
  };
  const raft = new Adapter(() => connectionTo(create));
  return runTest(parseFile('batches.raft', text).tests[0], { raft });
}

test('a batch of two counts as three entries', () => {
  const lines = `${writes('a b')}; tick until all.commitIndex is 7; check all.stateMachine.b is 1`;
  expect(outcomeOf(run(lines, (value) => [value, '']))).toBe('passed');
});

test('the indexes stay right through snapshots, a transfer of one, and restarts', () => {
  const lines = `crash 2; ${writes('a b c d e f g h')}; check 0.snapshotIndex > 8; crash 0; restart 0 2`;
  const end = `tick until one leader; ${write('z')}; tick until all.stateMachine.z is 1; crash 2; restart 2`;
  const checks = 'tick until 2.stateMachine.z is 1; check all.stateMachine.a is 1';
  const batchOf = (value: string) => (/_[aceg]_/.test(value) ? ['', value, ''] : [value, '']);
  expect(outcomeOf(run(`${lines}; ${end}; ${checks}`, batchOf))).toBe('passed');
});

test('a server that applies only the first put of a batch fails', () => {
  const batchOf = (value: string) => [value, '_2_other_c-1r0_'];
  expect(outcomeOf(run(`${write('a')}; tick 30`, batchOf))).not.toBe('passed');
});

test('batches and named messages exclude each other', () => {
  expect(JSON.stringify(run(write('a'), (value) => [value, ''], {}))).toContain('leave out `rpcs`');
});
