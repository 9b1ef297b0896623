// Every kind of damage to every record keeps a node from starting, unless it writes the record again.

import { describe, expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { NO_FILES } from '../dsl/helpers.ts';

function failureOf(...lines: readonly string[]): string | undefined {
  const text = ['cluster of 3', 'campaign 0', 'tick 10', ...lines].join('\n');
  const { tests, diagnostics } = parseFile('damage.raft', text, NO_FILES);
  expect(diagnostics).toEqual([]);
  return runTest(tests[0]).failure?.message;
}

const WRITTEN = 'snapshot 2\nclient a b c\ntick 30\ncompact 2 to 2';
const RESTART = 'crash 2\nrestart 2';

describe.each(['entry 4', 'snapshot', 'term', 'vote'])(
  'the record `%s` on a node’s disk',
  (record) => {
    describe.each(['', 'with zeros', 'with stale data'])('damaged %s', (how) => {
      const damage = `corrupt 2 ${record} ${how}`;

      it('keeps the node from starting', () => {
        expect(failureOf(WRITTEN, damage, RESTART, 'check 2.state is corrupt')).toBeUndefined();
      });

      it('does not prevent a restart once the node has overwritten it', () => {
        const replace = 'campaign 1 by force\ntick 10\ncompact 2 to 5';
        expect(
          failureOf(WRITTEN, damage, replace, RESTART, 'check 2.state is follower'),
        ).toBeUndefined();
      });
    });
  },
);

it('a zeroed snapshot is detected as corrupt, not read as an empty one', () => {
  const damage = 'snapshot 2\ncorrupt 2 snapshot with zeros';
  expect(failureOf(damage, RESTART, 'check 2.state is corrupt')).toBeUndefined();
});

it('a node discards a zeroed entry in the torn tail of its log, and restarts normally', () => {
  const tear = 'disk 2 slow 20\nclient a\ntick 8\ncrash 2 with torn tail';
  const damage = 'corrupt 2 entry 2 with zeros\nrestart 2';
  expect(failureOf(tear, damage, 'tick 50', RESTART, 'check 2.state is follower')).toBeUndefined();
});

it.each([
  'corrupt 2 snapshot',
  'snapshot 2\ncorrupt 2 snapshot with stale data',
  'corrupt 2 entry 1 with stale data',
  'compact 2 to 1\ncorrupt 2 entry 1 with zeros',
  'disk 2 full\nclient a\ntick 8\ncorrupt 2 entry 2 with zeros',
])('`corrupt` fails if the disk lacks the record or the stale data that it needs: %j', (lines) => {
  expect(failureOf(lines)).toMatchSnapshot();
});
