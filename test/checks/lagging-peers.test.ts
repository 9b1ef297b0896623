// What the final check says about a read-only peer that it does not wait for must be true.

import { expect, it } from 'vitest';
import * as core from '../../core/index.ts';
import { instead, LED } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

it.each([
  [
    'a stopped node, and that knows no member',
    'wipe 2; attach 3 to 2',
    'no-source',
    'n3 copies from n2, which does not run',
  ],
  [
    'a peer whose own source is gone',
    'wipe 2; attach 4 to 2; attach 3 to 4',
    'no-source',
    'n3 copies from n4, which copies from n2, which does not run',
  ],
])('the report names the source of a peer that copies from %s', (_, lines, reason, detail) => {
  const { verdict, gaps } = runCase({ given: `${LED}; ${lines}; tick 20` });
  expect(verdict).toBe('passed');
  expect(gaps).toMatchObject([{ code: `read-only-peers/${reason}`, detail }]);
});

it.each([
  ['a removed node', 'attach 3 to 2; tick 20; remove 2'],
  ['a node that has missed its removal', 'attach 3 to 2; tick 20; isolate 2; remove 2; tick 20'],
  ['a peer of a removed node', 'attach 3 to 2; attach 4 to 3; tick 20; remove 2'],
  ['a node with a damaged entry', 'client a; tick 9; corrupt 2 entry 2; attach 3 to 2'],
  ['a wiped node, after a member', 'attach 3 to 1; tick 20; wipe 2; attach 3 to 2'],
])('a peer that copies from %s catches up', (_, lines) => {
  const { verdict, gaps = [] } = runCase({ given: `${LED}; ${lines}; tick 20` });
  expect(verdict).toBe('passed');
  expect(gaps.filter(({ code }) => code.startsWith('read-only-peers/'))).toEqual([]);
});

it('a peer that keeps a removed source fails, and the report names that source', () => {
  const bug = instead('fetch-response', (node, response, out) =>
    core.step(node, { ...response, staleTicks: 0 }, out),
  );
  const given = `${LED}; attach 3 to 2; tick 20; remove 2`;
  const result = runCase({ given, bug, waive: ['staleness-understated'] });
  expect(outcomeOf(result)).toBe('peer-behind');
  expect(result.failure?.why).toContain(
    'n3 copies from n2, which is not a running member, although it knows n0 and n1',
  );
});

it('a peer that a member feeds is checked', () => {
  const { verdict, gaps = [] } = runCase({ given: `${LED}; attach 3 to 2; tick 20` });
  expect(verdict).toBe('passed');
  expect(gaps).toEqual([]);
});

it('two peers that have run into a loop both find a source', () => {
  const loop = 'attach 3 to 1; tick 9; cut 3 <-> 1; remove 2; tick 9; attach 2 to 3';
  const given = `${LED}; ${loop}; tick until event attach-refused within 50; tick 5; check {2 3}.state is read-only`;
  expect(outcomeOf(runCase({ given }))).toBe('passed');
});
