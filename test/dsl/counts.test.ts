// How often an event has happened, how many nodes have a property, and the hints for verbs that name events.

import { expect, it } from 'vitest';
import { printStatements } from '../../dsl/index.ts';
import { parse, run } from './helpers.ts';
import { fixed } from './wordings.ts';

const textOf = (lines: string): string =>
  `cluster of 3; elect 0; tick 5; ${lines}`.replaceAll('; ', '\n');

const AGAIN = 'elect 1; elect 0';
const ADDING = 'isolate 2; add 3; tick 20';

it.each([
  ['check event elected happened once', true],
  [`${AGAIN}; check event elected happened once`, false],
  [`${AGAIN}; check event elected at least twice`, true],
  [`${AGAIN}; check event elected 3 times and event elected on 0 happened twice`, true],
  [`${AGAIN}; check event elected on all at most once`, false],
  [`${AGAIN}; check event elected on followers fewer than 2 times`, true],
  ['after 2 ticks: crash 0; eventually event elected happened once', true],
  ['after 2 ticks: crash 0; eventually event elected happened twice within 90', false],
  ['never event elected happened twice; elect 1', true],
  [`never event elected happened twice; ${AGAIN}`, false],
  ['never event vote-requested happened once; elect 1', false],
  [`${ADDING}; check at least 3 nodes have config {0 1 2 3}`, true],
  [`${ADDING}; check 4 nodes have config {0 1 2 3}`, false],
  [`${ADDING}; check one node has config != {0 1 2 3}`, true],
  [`${ADDING}; check quorum of voters has config {0 1 2 3}`, true],
  [`${ADDING}; check quorum of {1 2} has config {0 1 2 3}`, false],
  [`${ADDING}; crash 1; check at least 3 nodes have config {0 1 2 3}`, false],
  [`${ADDING}; crash 1; check fewer than 3 nodes have config {0 1 2 3}`, false],
  ['check 2 followers have term leader.term and no voter has commitIndex > 1', true],
  ['client 1 writes x = 5; eventually at least 2 nodes have stateMachine.x = 5', true],
  ['client "term"; eventually 3 nodes have term and 3 nodes have applied term within 9', true],
])('`%s` is %s', (lines, isTrue) => {
  expect(run(textOf(lines)).verdict).toBe(isTrue ? 'passed' : 'failed');
  const printed = printStatements(parse(textOf(lines)).statements).join('\n');
  expect(printStatements(parse(printed).statements).join('\n')).toBe(printed);
});

it.each([
  [`${AGAIN}; check event elected happened once`, 'elected happened twice at n0, once at n1'],
  [`${ADDING}; check 4 nodes have config {0 1 2 3}`, '{0 1 2} at n2'],
])('the failure of `%s` has the counts', (lines, observed) => {
  expect(run(textOf(lines)).failure?.observed).toContain(observed);
});

it.each([
  ['never 2 crashes', 'never event node-crashed on 2'],
  ['never the leader crashes', 'never event node-crashed'],
  ['never 2 campaigns', 'never event campaign-started on 2'],
  ['eventually node 1 restarts', 'eventually event node-started on 1'],
  ['check nobody voted', 'check not event vote-granted'],
  ['eventually 2 is promoted', 'eventually 2 in voters'],
  ['check no snapshot was sent', 'check not event snapshot-sent'],
  [
    'check no message append-request to 2 is on its way',
    'check not message append-request to 2 is on its way',
  ],
])('`%s` gets the hint `%s`', (line, meant) => {
  const [{ severity, fixes = [] }] = parse(textOf(line)).diagnostics;
  expect([severity, fixes[0].text]).toEqual(['error', meant]);
  expect(parse(fixed(textOf(line), fixes.slice(0, 1))).diagnostics).toEqual([]);
});
