// A rule that lets something pass names a waiver, and one that does not fit an implementation is off.

import { describe, expect, it } from 'vitest';
import { NO_CONFIGURATION } from '../../core/index.ts';
import { parseFile, TestRun } from '../../dsl/index.ts';
import {
  type Capability,
  CORE,
  faults,
  type Implementation,
  type RuleCode,
  ruleCoverage,
  RULES,
  rulesOff,
  type WAIVERS,
} from '../../sim/index.ts';
import { CAPABILITIES } from '../../sim/common/implementation.ts';
import { after, ELECT, LED, WRITTEN, PLAIN, takesSnapshotsWith } from './bugs.ts';
import { type Case, outcomeOf, runCase, UNCHANGED } from './case.ts';
import { CASES } from './cases/index.ts';

function lacking(capability: Capability): Partial<Implementation> {
  return { can: new Set([...CORE.about.can].filter((one) => one !== capability)) };
}

/** A rule, its waiver, and what differs from the case in which the rule fires. */
const WAIVED: readonly [RuleCode, keyof typeof WAIVERS, Partial<Case>][] = [
  ['candidate-stays', 'hurried', { given: `${LED}; set followers.leaderTimeout to 15` }],
  ['candidate-stays', 'during-write', { given: `${LED}; disk all slow 20; client a; tick 4` }],
  ['times-out-early', 'hurried', { given: `${LED}; set 1.leaderTimeout to 15` }],
  [
    'vote-restarts-no-timer',
    'hurried',
    { given: `${PLAIN}; campaign 0; tick; crash 0; set 1.leaderTimeout to 15` },
  ],
  ['too-few-pre-votes', 'hurried', { given: 'cluster of 3; isolate 0; campaign 0' }],
  [
    'leader-of-earlier-term',
    'leader-hint',
    {
      given: LED,
      lines: 'campaign 1 by force; settle',
      bug: after('vote-request', (node) => node.id === 2 && (node.leaderId = 0)),
      declares: lacking('exact-leader'),
    },
  ],
  [
    'snapshot-has-other-members',
    'unknown-configuration',
    {
      given: `${WRITTEN}; hold all to 3; add 3; tick`,
      bug: takesSnapshotsWith({ configuration: NO_CONFIGURATION }),
    },
  ],
  [
    'steps-down-with-quorum',
    'storage-error',
    { given: `${LED}; disk 0 fails next write`, adapter: UNCHANGED },
  ],
  [
    'leader-never-elected',
    'during-write',
    {
      given: `${PLAIN}; hold vote-response; campaign 2; settle; crash 2`,
      declares: lacking('concurrent-writes'),
    },
  ],
  [
    'leader-never-elected',
    'leader-hint',
    {
      given: `${PLAIN}; hold vote-response; campaign 2; settle`,
      declares: lacking('exact-leader'),
    },
  ],
  ['full-disk', 'not-promised', { declares: lacking('stalled-disks') }],
  ['removed-leader-leads', 'left-to-host', { declares: { removedLeaderStepsDown: false } }],
  [
    'unanswered-read',
    'unseen-wait',
    {
      lines: 'client 1 reads x from 1 without redirects; tick 100',
      declares: lacking('prompt-answers'),
    },
  ],
  [
    'unanswered-transfer',
    'removed',
    { given: `${LED}; client 1 sends a; remove 1; tick 10`, declares: lacking('prompt-answers') },
  ],
  [
    'no-voters-left',
    'recovery',
    { given: `cluster of 1 with jointConsensus off; recover 0 as sole voter; ${ELECT}` },
  ],
];

it('each waiver that a rule declares has a case', () => {
  expect(new Set(WAIVED.map(([, waiver]) => waiver))).toEqual(
    new Set(RULES.flatMap(({ waivers = [] }) => waivers)),
  );
});

it.each(WAIVED)('%s lets a breach pass as %s, and counts the run', (code, waiver, changes) => {
  const one = { ...CASES[code], ...changes };
  const result = runCase({ ...one, lines: `${one.lines ?? 'tick'}; no convergence` });
  expect(outcomeOf(result)).not.toBe(code);
  expect(result.waived?.filter((name) => name === `${code}/${waiver}`)).toHaveLength(1);
  const waived = Object.fromEntries(result.waived!.map((name) => [name, 1]));
  const coverage = ruleCoverage({ runs: 1, off: {}, waived, gaps: [] });
  expect(coverage.find(({ rule }) => rule === code)).toMatchObject({
    status: 'waived',
    waivers: [{ waiver, runs: 1 }],
  });
});

it('a copy of a world takes over the states and waivers of rules, and then goes its own way', () => {
  const text = `${LED}; set 1.leaderTimeout to 3; tick 2; isolate 1; no convergence`;
  const run = new TestRun(parseFile('a.raft', text.replaceAll('; ', '\n')).tests[0]);
  while (!run.advance(100)) continue;
  const { world } = run.scope;
  const { states } = structuredClone({ states: world.checks.rules.states });
  const copy = world.copy();
  expect(copy.checks.rules.states).toEqual(states);

  for (let tick = 0; tick < 5; tick++) copy.tick();
  faults.crash(copy, 0);
  faults.restart(copy, 0);
  faults.heal(copy);
  for (let tick = 0; tick < 60; tick++) copy.tick();
  expect(copy.checks.rules.states).not.toEqual(states);
  expect(copy.copy().checks.rules.waived).toEqual(['times-out-early/hurried']);
  expect([world.checks.rules.states, world.checks.rules.waived]).toEqual([states, []]);
});

describe('a rule that needs something', () => {
  it('is off without it, and says why', () => {
    const declares = lacking('timeouts');
    const off = rulesOff({ ...CORE.about, ...declares });
    const code = 'vote-restarts-no-timer';
    expect(rulesOff(CORE.about)).not.toHaveProperty(code);
    expect(
      ruleCoverage({ runs: 1, off, waived: {}, gaps: [] }).find(({ rule }) => rule === code),
    ).toMatchObject({
      status: 'off',
      reason: expect.stringContaining(CAPABILITIES.timeouts) as unknown,
    });
    expect(outcomeOf(runCase({ ...CASES[code], lines: 'tick; no convergence', declares }))).toBe(
      'passed',
    );
  });

  it('is off on the built-in Raft only if its case needs another implementation', () => {
    const others = Object.entries(CASES).filter(
      // The host carries out the shutdown of the built-in Raft, so no case of it breaks those rules.
      ([code, { adapter, declares, reports }]) =>
        !code.includes('shutdown') && (adapter ?? declares ?? reports),
    );
    expect(Object.keys(rulesOff(CORE.about)).sort()).toEqual(others.map(([code]) => code).sort());
  });
});
