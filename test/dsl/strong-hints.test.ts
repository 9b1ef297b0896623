// A hint never suggests a weaker check, or skipping a test whose cluster is stuck.

import { describe, expect, test } from 'vitest';
import { CORE } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { runCase } from '../checks/case.ts';
import { answerer, coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { parse, run } from './helpers.ts';
import { fixed } from './wordings.ts';

const LED = 'cluster of 3; elect 0; tick until all follow 0';
const textOf = (lines: string): string => `${LED}; ${lines}`.replaceAll('; ', '\n');

/** The verdict of some lines after their first hint was followed. */
function followed(lines: string): string {
  const text = textOf(lines);
  return run(fixed(text, [parse(text).diagnostics[0].fixes![0]])).verdict;
}

const LEARNER = 'add 3 as learner; tick 20';
const WRITTEN = 'client a b; tick until 0 has applied b';
const INSTALLED = `isolate 2; ${WRITTEN}; compact 0; heal; eventually 2 has applied b`;

test.each([
  ['eventually voters are {0 1 2 3} within 30', 'add 3', 'crash 1 2; add 3'],
  ['eventually configuration is {0 1 2 3} within 30', 'add 3', 'crash 1 2; add 3'],
  ['transfer leadership to 3 expecting error', LEARNER, 'add 3; tick 20'],
  ['remove 1 should be rejected', 'add 3', 'tick'],
  ['expect error: remove 1', 'add 3', 'tick'],
  ['add 3 fails with no-change', 'add 3; tick 20', LEARNER],
  ['never followers.lastIndex > 1 within 9 ticks', 'tick', 'isolate 2; client a'],
  ['check event snapshot-received on 2', INSTALLED, `${WRITTEN}; snapshot 2`],
])(
  'the fix suggested for `%s` passes where the claim is true, and fails where it is false',
  (line, right, wrong) => {
    expect(followed(`${right}; ${line}`)).toBe('passed');
    expect(followed(`${wrong}; ${line}`)).toBe('failed');
  },
);

test.each([
  'eventually event transfer-completed',
  'check 0.term is 1.term + 1',
  'eventually event learner-promoted',
  'eventually event configuration-committed',
])('`%s` is rejected without a suggested fix, which would be a weaker check', (line) => {
  const [{ code, fixes = [] }] = parse(textOf(line)).diagnostics;
  expect(code).toBe('unclear');
  expect(fixes).toEqual([]);
});

test('the skip reason for `event learner-caught-up` suggests a condition that works on a library', () => {
  const waitingFor = (condition: string) =>
    run(textOf(`add 3 as learner; eventually ${condition}; promote 3`), { raft: coreAdapter() });
  expect(waitingFor('event learner-caught-up').skipped?.reason).toContain('`3 follow leader`');
  expect(waitingFor('3 follow leader').verdict).toBe('passed');
});

slow.test(
  'an `elect` that fails on rejected pre-votes does not suggest waiting for any leader instead',
  () => {
    const rejecting = () => {
      const answer = answerer();
      return (call: Call): unknown =>
        JSON.parse(
          JSON.stringify(answer(call))
            .replaceAll('"pre-candidate"', '"follower"')
            .replaceAll('"refused":false', '"refused":true')
            .replaceAll('"granted":true', '"granted":false'),
        );
    };
    const raft = new Adapter(() => connectionTo(rejecting));
    const { failure } = run('fail on outcome\ncluster of 3\nelect 1', { raft });
    expect(failure?.message).toContain('n1 was not elected');
    expect(failure?.why.join()).not.toContain('one leader');
  },
);

describe('the report of a missing event', () => {
  test('suggests `check event` if the event happened before the wait', () => {
    const event = 'event snapshot-installed on 2';
    const { failure } = run(textOf(`${INSTALLED}; eventually ${event} within 9`));
    expect(failure?.why).toEqual([expect.stringContaining(`write \`check ${event}\``)]);
    expect(run(textOf(`${INSTALLED}; check ${event}`)).verdict).toBe('passed');
  });

  test.each([
    ['crash 0 1', false],
    ['crash 0; tick until one leader', true],
  ])(
    'does not suggest `check event` if an unrelated older event would satisfy it: %s',
    (lines, cameEarly) => {
      const why = run(textOf(`${lines}; eventually event elected within 50`)).failure!.why.join();
      expect(why).not.toContain('`check');
      expect(why.includes('before this wait'), why).toBe(cameEarly);
    },
  );

  test('blames the lagging follower, not the leader’s uncompacted log, if no snapshot is installed', () => {
    const can = new Set([...CORE.about.can].filter((name) => name !== 'exact-snapshots'));
    const { failure, notes } = runCase(
      {
        given: `${LED}; cut 0 -> 2; ${WRITTEN}`,
        lines: 'compact 0; eventually event snapshot-installed on 2 within 30',
        bug: { compactLog: () => undefined },
        declares: { can },
      },
      'fast',
      { plan: false },
    );
    expect(failure?.reasons?.[0][0]).toMatchObject({ code: 'behind', nodes: [2, 0] });
    expect([...failure!.why, ...notes].join()).not.toContain('`needs');
  });

  test.each([
    `${LEARNER}; check event learner-caught-up on 3`,
    `${INSTALLED}; check event snapshot-sent on 2`,
  ])('says if the event happened on another node: %s', (lines) => {
    const { failure } = run(textOf(lines));
    expect(failure?.observed).toContain('only at n0');
    expect(failure?.reasons?.[0][0].code).toBe('counted-elsewhere');
  });
});
