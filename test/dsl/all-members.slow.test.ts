// `all members` means the voters and learners, also while other nodes run.

import { expect, it } from 'vitest';
import { formatSource } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';
import { parse } from './helpers.ts';

const lines = (text: string): string => `${text.replaceAll('; ', '\n')}\n`;
const PEER = 'attach 3 to 1; isolate 3';
const REMOVED = 'remove 2; tick 30; isolate 2';
const scenario = (other: string, words = 'all members have'): string =>
  lines(`cluster of 3; elect 0; ${other}; client foo; eventually ${words} applied foo within 50`);
const verdictOf = (edition: string, text: string): string | undefined =>
  runScenario(`edition ${edition}\n${text}`).tests.at(0)?.verdict;

it.each([
  ['1.1', PEER, 'all members have'],
  ['1.2', PEER, 'every member has'],
  ['1.2', REMOVED, 'all of the members have'],
])('edition %s leaves out the other node after `%s`, in `%s`', (edition, other, words) => {
  expect(parse(`edition ${edition}\n${scenario(other, words)}`).diagnostics).toEqual([]);
  expect(verdictOf(edition, scenario(other, words))).toBe('passed');
  expect(verdictOf(edition, scenario(`${other}; isolate 1`, words))).toBe('failed');
});

it('edition 1.0 includes the other node, with a warning that names what it is', () => {
  expect(verdictOf('1.0', scenario(PEER))).toBe('failed');
  expect(parse(scenario(PEER)).diagnostics).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('a read-only peer') as string },
  ]);
});

it.each([
  ['1.1', scenario(REMOVED)],
  ['1.2', scenario(PEER, 'the whole cluster has')],
  ['1.2', lines('define copy; attach 3 to 1; check all members have foo; end; cluster of 3; copy')],
])('edition %s offers both meanings where the line leaves them open', (edition, text) => {
  const [{ severity, fixes }] = parse(`edition ${edition}\n${text}`).diagnostics;
  expect(severity).toBe('error');
  expect(fixes).toHaveLength(2);
});

it('follows the edition of the options and of a session', () => {
  expect(runScenario(scenario(PEER), { edition: '1.2' }).passed).toBe(true);
  const cluster = createCluster({ edition: '1.2' });
  for (const line of scenario(PEER).split('\n').slice(1, -1)) cluster.do(line);
  expect(cluster.diagnostics).toEqual([]);
});

it('is formatted as the set that it means', () => {
  const formatted = formatSource('a.raft', `edition 1.2\n${scenario(PEER)}`);
  expect(formatted.ok && formatted.text).toContain('eventually {voters learners} has applied foo');
});
