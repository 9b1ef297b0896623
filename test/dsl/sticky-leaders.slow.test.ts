// `elect` against a live leader whose vote is needed, and which rejects every candidate (thesis 4.2.3).

import { expect, test } from 'vitest';
import { parseFile, runTest, type TestResult } from '../../dsl/index.ts';
import type { ExcludableFault } from '../../sim/index.ts';
import { Adapter, connectionTo, type Hello } from '../../sim/protocol/index.ts';
import { edited } from '../designs/planted.ts';

const TAKEOVER = 'elect 0; tick 5; crash 2; elect 1';
/** A Raft with leader stickiness but no check-quorum, so an isolated leader never steps down. */
const create = await edited('never-check-quorum+no-timers', [
  ['election.ts', 'if (options.checkQuorum) return true;', 'if (options) return true;'],
]);

function run(edition: string, lines: string, raft?: Adapter): TestResult {
  const text = `edition ${edition}; ${lines}`.replaceAll('; ', '\n');
  return runTest(parseFile('a.raft', text).tests[0], { raft });
}

function sticky(excludes: ExcludableFault[] = []): Adapter {
  const amend = (hello: Hello): Hello => ({
    ...hello,
    failOn: 'act',
    model: { excludes },
  });
  return new Adapter(() => connectionTo(create), amend);
}

test.each(['0.5', '0.9'])(
  'edition %s: without pre-vote, `elect` deposes a sticky leader without crashing it',
  (edition) => {
    const lines = `cluster of 3 with preVote off; never 0.state is down; ${TAKEOVER}`;
    expect(run(edition, lines, sticky(['crashes'])).verdict).toBe('passed');
  },
);

test.each(['0.5', '0.9'])(
  'edition %s: with pre-vote, `elect` makes a sticky leader step down, or restarts it',
  (edition) => {
    const lines = `cluster of 3 with preVote on, checkQuorum off; ${TAKEOVER}`;
    expect(run(edition, `${lines}; check event stepped-down on 0`).verdict).toBe('passed');
    expect(run(edition, lines, sticky()).verdict).toBe('passed');
  },
);

test.each([
  ['model', '', ['crashes']],
  ['stage', 'stage elections; ', []],
] as const)(
  '`elect` fails rather than restart a sticky leader whose %s excludes restarts',
  (_, stage, excludes) => {
    const lines = `${stage}cluster of 3 with preVote on; ${TAKEOVER}`;
    const { failure } = run('0.9', lines, sticky([...excludes]));
    expect(failure?.why).toContainEqual(expect.stringContaining('nor restart it'));
  },
);

test('with `within` or in a recorded run, `elect` deposes a sticky leader in edition 0.9, but not in 0.8', () => {
  const lines = `cluster of 3 with preVote off; ${TAKEOVER}`;
  const verdicts = (text: string) => ['0.8', '0.9'].map((one) => run(one, text, sticky()).verdict);
  expect(verdicts(`${lines} within 5 timeouts`)).toEqual(['failed', 'passed']);
  expect(verdicts(`plan; ${lines}; check 1.state is leader`)).toEqual(['failed', 'passed']);
});
