// Hints and notes for plausible lines that do not do what their author expects.

import { expect, test } from 'vitest';
import { runTest } from '../../dsl/index.ts';
import { parse, run } from './helpers.ts';

const lines = (text: string): string => text.replaceAll('; ', '\n');

test.each([
  ['for $t in 0..3; cluster of 3; tick $t', '`for $t in 0 1 2 3`'],
  ['for $n in 0..2; cluster of 3; crash $n', '`for $n in 0 1 2`'],
  ['for $t in 1..500; cluster of 3; tick $t', '`for $t in 1 2 3 … 500`'],
  ['cluster of 3; run random 9 ticks with crashes, membership', '`reconfiguration`'],
  ['cluster of 3; run random 9 ticks with gremlins', 'the profiles are'],
  ['cluster of 3; run random crashes, network', '`run random with crashes, network`'],
  ['cluster of 3; run random ticks', '`run random 1000 ticks`'],
  ['cluster of 3; run random 5 timeouts', '`run random N ticks`'],
])('the hint names the valid values for `%s`', (text, hint) => {
  expect(parse(lines(text)).diagnostics.at(0)?.hint).toContain(hint);
});

test('`start` of a node that has not joined fails, and suggests `add`', () => {
  const { failure } = run(lines('cluster of 3; elect 0; start 3; add 4'));
  expect(failure?.why.join()).toContain('`add 3`');
});

test('the failure of `add` for a wiped node explains why a `remove` was sent first', () => {
  const wiped = 'cluster of 3; elect 0; tick 5; wipe 2';
  const { failure } = run(lines(`${wiped}; add 2 through 1; tick 9`));
  expect(failure?.message).toMatchInlineSnapshot(
    `"n1 rejected \`remove n2\`, which this line sends first because that node was wiped, with not-leader: not the leader, which is n0"`,
  );
});

test('a failure after `wait for a new leader` suggests working lines if the leader had changed before', () => {
  const above = 'cluster of 3; elect 0; elect 1; tick 5';
  const fault = 'transfer leadership to 2';
  const check = 'check 2.state is leader';
  const { tests } = parse(
    lines(`edition 0.9; ${above}; ${fault}; wait for a new leader; ${check}`),
  );
  const { verdict, notes } = runTest(tests[0]);
  const [, before, wait] = /write `(.*?)` .* `(.*?)`/.exec(notes.join()) ?? [];
  expect(verdict).toBe('failed');
  expect(run(lines(`${above}; ${before}; ${fault}; ${wait}; ${check}`)).verdict).toBe('passed');
});

const isNoted = (line: string): boolean => {
  const text = `cluster of 3; elect 0; ${line}; client 1 writes key = value; client 2 sends foo; tick 5`;
  const { failure, notes } = run(lines(text));
  return [failure?.message ?? '', ...notes].some((said) => said.includes('no client'));
};

test.each([
  'never the change is committed',
  'never 2 nodes have applied bar',
  'never at least 1 node has bar',
  'always no leader has committed bar',
  'always 3 nodes have not applied bar',
  'never 0 has committed fo',
  'never 0 has "key = other"',
  'never quorum of voters has bar',
  'never client 1 got "bar"',
  'never 0.stateMachine.key is "val"',
  'never 0.stateMachine.key in {a b}',
  'never 0.stateMachine.other is 1',
])('`%s` is told that no client sends its command, key or value', (line) => {
  expect(isNoted(line)).toBe(true);
});

test.each([
  'check no node has foo',
  'check 0 has not "key = value"',
  'never client 1 got not-leader',
  'never client 2 got nothing',
  'check 0.stateMachine.key not in {a value}',
  'client 3 appends a to x; client 3 appends b to x; never 0.stateMachine.x is "[b a]"',
])('`%s` gets no note about an unused value, because a request can produce it', (line) => {
  expect(isNoted(line)).toBe(false);
});

test.each([
  ['client a b c', 'compact 0', 'tick until 0 has applied c'],
  ['client 1 writes x = 5', 'compact 2', 'tick until 2 has applied "x = 5"'],
  ['client a b c', 'compact 1 to 3', 'tick until 1.lastApplied >= 3'],
  ['', 'compact 1', 'tick until 1.lastApplied >= 1'],
  ['client foo', 'snapshot 0', 'tick until 0 has applied "foo"'],
])('after `%s`, an early `%s` advises `%s`, which makes it pass', (writes, line, wait) => {
  const above = `edition 1.1; cluster of 3; elect 0; ${writes}`;
  expect(run(lines(`${above}; ${line}`)).failure?.why[0]).toContain(`\`${wait}\``);
  expect(run(lines(`${above}; ${wait}; ${line}`)).verdict).toBe('passed');
});

test.each([
  'client a; compact 0 to 9',
  'client a; crash 1; compact 1',
  'tick 9; snapshot 0; snapshot 0',
])('`%s` advises no wait, because none would help', (text) => {
  const { failure } = run(lines(`edition 1.1; cluster of 3; elect 0; ${text}`));
  expect(failure?.why).toEqual([expect.stringContaining('`expect error')]);
});
