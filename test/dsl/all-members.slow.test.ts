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
const verdictOf = (text: string): string | undefined => runScenario(text).tests.at(0)?.verdict;

it.each([
  [PEER, 'all members have'],
  [PEER, 'every member has'],
  [REMOVED, 'all of the members have'],
])('leaves out the other node after `%s`, in `%s`', (other, words) => {
  expect(parse(scenario(other, words)).diagnostics).toEqual([]);
  expect(verdictOf(scenario(other, words))).toBe('passed');
  expect(verdictOf(scenario(`${other}; isolate 1`, words))).toBe('failed');
});

it('means the members inside a definition too', () => {
  const copy = `define copy; ${PEER}; client foo; eventually all members have foo; end`;
  expect(verdictOf(lines(`${copy}; cluster of 3; elect 0; copy`))).toBe('passed');
});

it('`the whole cluster` leaves both meanings open', () => {
  const [{ severity, fixes }] = parse(scenario(PEER, 'the whole cluster has')).diagnostics;
  expect(severity).toBe('error');
  expect(fixes).toHaveLength(2);
});

it('means the members in a session', () => {
  const cluster = createCluster();
  for (const line of scenario(PEER).split('\n').slice(1, -1)) cluster.do(line);
  expect(cluster.diagnostics).toEqual([]);
});

it('is formatted as the set that it means', () => {
  const formatted = formatSource('a.raft', scenario(PEER));
  expect(formatted.ok && formatted.text).toContain('eventually {voters learners} has applied foo');
});
