// A line about a request means that request's outcome, and a report speaks of the right request.

import { describe, expect, test } from 'vitest';
import { ended, TestRun } from '../../dsl/index.ts';
import { runScenario } from '../../index.ts';
import { parse } from './helpers.ts';

function run(lines: string) {
  const text = `cluster of 3; elect 0; tick until all follow 0; ${lines}`;
  const { tests, report } = runScenario(text.replaceAll('; ', '\n'));
  if (tests.length === 0) throw new Error(report);
  return tests[0];
}

describe('a transfer that is abandoned', () => {
  test.each(['expect', 'allow'])('has timed out for `%s error`', (verb) => {
    const { verdict, notes } = run(
      `isolate 2; ${verb} error timed-out: transfer leadership to 2; tick 100`,
    );
    expect([verdict, notes]).toEqual(['passed', []]);
  });

  test('is over when the next line begins', () => {
    const lines =
      'isolate 2; expect error timed-out: transfer leadership to 2; check the operator is done';
    expect(run(lines).verdict).toBe('passed');
  });

  test('is not one whose target takes over', () => {
    expect(run('expect error timed-out: transfer leadership to 2').failure?.observed).toContain(
      'succeeded: n2 leads',
    );
  });
});

describe('`why`', () => {
  const REJECTED = 'add 3; allow error change-in-progress: add 4';

  test.each(['4 in voters', '0.settledConfig is {0 1 2 3 4}'])(
    'ends with the rejected request for `%s`',
    (condition) => {
      const { reasons = [] } = run(`${REJECTED}; eventually ${condition} within 100`).failure!;
      const last = reasons.findLast(([{ code }]) => code === 'ended');
      expect(last?.[0].text).toMatch(/add n4.*change-in-progress/);
    },
  );

  test('ends with the request that names the node', () => {
    const { reasons = [] } = run(`${REJECTED}; tick 50; check 3 not in voters`).failure!;
    expect(reasons.findLast(([{ code }]) => code === 'ended')?.[0].text).toContain('add n3');
  });

  test('prefers the leader’s rejection to a redirect, in whichever tick the test fails', () => {
    const begun =
      'cut 0 -> 2; allow error timed-out: transfer leadership to 2; tick 2; client 1 sends foo to 0';
    for (const ticks of [4, 5, 6, 7]) {
      const { why } = run(`${begun}; tick ${ticks}; check client 1 is answered`).failure!;
      expect(why.join()).toMatch(/n0 answered/);
    }
  });
});

describe('a write that a follower rejects', () => {
  const WRITE = 'client 1 writes x = a to 1 without redirects';

  test('may take effect through a copy', () => {
    const copied = `duplicate next client-request after 60; allow error not-leader: ${WRITE}`;
    const lines = `${copied}; tick 5; transfer leadership to 1; tick 80; client 2 reads x expecting a`;
    expect(run(lines).verdict).toBe('passed');
  });

  test('still fails a line that does not allow the rejection', () => {
    const { failure } = run(`duplicate next client-request after 60; ${WRITE}; tick 100`);
    expect(failure?.refusal).toBe('not-leader');
  });

  test.each([
    ['error', 'tick 1'],
    ['unknown', 'duplicate next client-request after 60'],
  ])('has the status %s after `%s`', (status, fault) => {
    const text = `cluster of 3; elect 0; tick 5; ${fault}; expect error not-leader: ${WRITE}`;
    const { scope } = ended(new TestRun(parse(text).tests[0]));
    const [{ outcome }] = scope.world.clients.get(1)!.ended;
    expect(outcome).toMatchObject({ status, reason: 'not-leader' });
  });
});
