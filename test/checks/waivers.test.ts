// Each world records the exemptions that its rules used. A rule is off if the implementation lacks what it needs.

import { describe, expect, it } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { runScenario } from '../../index.ts';
import {
  type Capability,
  CORE,
  faults,
  type Implementation,
  ruleCoverage,
  rulesOff,
} from '../../sim/index.ts';
import { CAPABILITIES } from '../../sim/common/declared/implementation.ts';
import { LED } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';
import { CASES } from './cases/index.ts';

function lacking(capability: Capability): Partial<Implementation> {
  return { can: new Set([...CORE.about.can].filter((one) => one !== capability)) };
}

it('a copied world inherits the rules’ state and used exemptions, and changes them without affecting the original', () => {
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

describe('a rule that needs a capability', () => {
  it('is off if the implementation lacks it, and the rule coverage says why', () => {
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

  it('is off on the built-in Raft exactly if the rule’s test case needs another implementation', () => {
    const others = Object.entries(CASES).filter(
      // The host carries out the shutdown of the built-in Raft, so no case of it breaks those rules.
      ([code, { adapter, declares, reports, server, isOnHost }]) =>
        !code.includes('shutdown') && (adapter ?? declares ?? reports ?? server ?? isOnHost),
    );
    expect(Object.keys(rulesOff(CORE.about)).sort()).toEqual(others.map(([code]) => code).sort());
  });
});

it.each(['blocked-majority', 'behind-under-load', 'outage-under-load'])(
  'a stored test that waives %s still runs',
  (code) => {
    const text = `edition 2.0\nwaive ${code}\ncluster of 3\nelect 0\n`;
    expect(runScenario(text).passed).toBe(true);
  },
);
