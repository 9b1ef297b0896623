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

function run(lines: string, raft?: Adapter): TestResult {
  const text = lines.replaceAll('; ', '\n');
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

test('without pre-vote, `elect` deposes a sticky leader without crashing it', () => {
  const lines = `cluster of 3 with preVote off; never 0.state is down; ${TAKEOVER}`;
  expect(run(lines, sticky(['crashes'])).verdict).toBe('passed');
});

test('with pre-vote, `elect` makes a sticky leader step down, or restarts it', () => {
  const lines = `cluster of 3 with preVote on, checkQuorum off; ${TAKEOVER}`;
  expect(run(`${lines}; check event stepped-down on 0`).verdict).toBe('passed');
  expect(run(lines, sticky()).verdict).toBe('passed');
});

test.each([
  ['model', '', ['crashes']],
  ['stage', 'stage elections; ', []],
] as const)(
  '`elect` fails rather than restart a sticky leader whose %s excludes restarts',
  (_, stage, excludes) => {
    const lines = `${stage}cluster of 3 with preVote on; ${TAKEOVER}`;
    const { failure } = run(lines, sticky([...excludes]));
    expect(failure?.why).toContainEqual(expect.stringContaining('nor restart it'));
  },
);

test('with `within` or in a recorded run, `elect` deposes a sticky leader', () => {
  const lines = `cluster of 3 with preVote off; ${TAKEOVER}`;
  for (const text of [`${lines} within 5 timeouts`, `plan; ${lines}; check 1.state is leader`])
    expect(run(text, sticky()).verdict).toBe('passed');
});
