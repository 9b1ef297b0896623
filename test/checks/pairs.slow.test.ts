// No exemption hides a bug in any step of the final check, whether it ends the check before that
// step, or in it.

import { describe, expect, it } from 'vitest';
import { EXEMPTION_CONDITIONS, isLastResort } from '../../sim/checks/final-check-exemptions.ts';
import { recordStallExemption, RULES, World } from '../../sim/index.ts';
import { LED } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';
import { before, paper } from './exemptions/progress/edits.ts';
import { runTrial } from './exemptions/trial.ts';
import { runPair } from './pairs/run-pair.ts';
import { DEPOSED, NEAREST_RECOVERABLE, WITH_TRIAL } from './pairs/situations.ts';
import { type Step, STEPS } from './pairs/steps.ts';

const SITUATIONS = [...WITH_TRIAL, ...NEAREST_RECOVERABLE];

/**
 * The exemptions that cannot occur in another step than their own, and after which the check goes
 * on. `exemptions.test.ts` has the bug that still fails for each.
 */
const OF_ONE_STEP: Record<string, readonly string[]> = {
  'catch-up': ['unknown-leader', 'no-entry-in-term', 'only-commands', 'new-leader'],
  write: ['obeys-as-candidate', 'no-source', 'unfit-source', 'cannot-change', 'unsteady-contact'],
  reads: ['leader-changed'],
  'waiting-clients': ['still-busy', 'long-command'],
};

/** These skip only `check … recover alone`, and never a step of the final check. */
const OF_RECOVERY_ALONE = ['lost-data', 'not-formed', 'no-intact-majority'];

const FINAL_RULES = RULES.filter(({ on }) => on.stalled ?? on.idledInJoint ?? on.leftWaiting);

it('every exemption of the final check is paired with all steps, or belongs to one', () => {
  const declared = FINAL_RULES.flatMap(({ exemptions }) => Object.keys(exemptions));
  const paired = SITUATIONS.map(({ code }) => code);
  const all = [...paired, ...Object.values(OF_ONE_STEP).flat(), ...OF_RECOVERY_ALONE];
  expect(new Set(all)).toEqual(new Set(declared));
});

it('every rule of the final check belongs to a step', () => {
  const ofSteps = Object.values<Step>(STEPS).flatMap(({ rules }) => rules);
  const codes = FINAL_RULES.map(({ code }) => code);
  expect(ofSteps.sort()).toEqual(codes.sort());
});

it.each(Object.entries<Step>(STEPS))(
  'only the rules of the step %s have its own exemptions',
  (name, step) => {
    const others = FINAL_RULES.filter(({ code }) => !step.rules.includes(code));
    const declared = others.flatMap(({ exemptions }) => Object.keys(exemptions));
    expect(
      declared.filter(
        (code) => Object.hasOwn(OF_ONE_STEP, name) && OF_ONE_STEP[name].includes(code),
      ),
    ).toEqual([]);
  },
);

describe.each(SITUATIONS.map((one) => [one.code, one.on?.design ?? 'built-in', one] as const))(
  '%s on the Raft %s',
  (code, _raft, situation) => {
    const { trial } = EXEMPTION_CONDITIONS[code];

    it(`${trial === undefined ? 'is not needed by' : 'applies to'} a correct Raft, which passes`, async () => {
      const used: string[] = [];
      for (const step of Object.values(STEPS)) {
        const result = await runPair(situation, step, false);
        expect(outcomeOf(result)).toBe('passed');
        used.push(...(result.waived ?? []));
      }
      expect(used.some((id) => id.endsWith(`/${code}`))).toBe(trial !== undefined);
    });

    it.each(Object.entries<Step>(STEPS))('hides no bug in the step %s', async (_name, step) => {
      const result = await runPair(situation, step, true);
      expect(result.failure?.finding?.property).toBe('convergence');
      // After these trials, the report may be about the original stall, in whatever step that was.
      if (trial !== undefined && isLastResort(trial)) return;
      if (result.failure?.why.some((line) => /without n\d stalls too/.test(line))) return;
      expect(step.rules).toContain(outcomeOf(result));
    });
  },
);

it('a removed node that deposes each leader during the reads does not hide rejected reads', async () => {
  const situation = { code: 'removed-disturber', lines: DEPOSED } as const;
  const sound = await runPair(situation, STEPS.reads, false);
  expect(sound.gaps?.map(({ code }) => code)).toEqual(['final-reads/leader-changed']);
  const result = await runPair(situation, STEPS.reads, true);
  expect(outcomeOf(result)).toBe('leader-refuses-read');
  expect(result.failure?.why[0]).toContain('without n3');
});

it('a write that no leader accepts fails without the removed node too, and the report says so', async () => {
  const situation = { code: 'removed-disturber', lines: DEPOSED } as const;
  const result = await runPair(situation, STEPS['waiting-clients'], true);
  expect(outcomeOf(result)).toBe('clients-wait');
  expect(result.failure?.message).toContain('without n3');
});

it('slow messages do not hide a leader that leaves a joint configuration only after a write', async () => {
  const lines =
    'cluster of 4; elect 0; tick 10; hold append-response; reconfigure to {0 1}; tick 3; crash 0; set network.latency to 30';
  const bug = before(
    'leader.ts',
    'isSettled(node, leader)) {',
    'node.log.last.index > Math.max(2, leader.firstIndex) &&',
  );
  const [sound] = await runTrial(paper(lines), [true]);
  expect(sound.waived).toContain('no-leader/slow-messages');
  expect(outcomeOf(sound)).toBe('passed');
  const [buggy] = await runTrial(paper(lines, bug), [true]);
  expect(outcomeOf(buggy)).toBe('idle-joint');
});

it.each([
  ['are a quorum', LED, false],
  ['are no quorum', 'cluster of 2; campaign 0; settle; tick 12', true],
])(
  'the report says whether a trial has decided anything, if the other nodes %s',
  (_, led, isUndecided) => {
    const given = `${led}; crash 1; client 1 sends a to 0; tick 5; corrupt 0 entry 2`;
    const { verdict, gaps = [] } = runCase({ given });
    const gap = gaps.find(({ code }) => code === 'convergence/damaged-leader');
    expect(verdict).toBe('passed');
    expect(gap?.detail?.includes('without n0 could not be checked')).toBe(isUndecided);
  },
);

it('an exemption that has a trial cannot be counted without it', () => {
  const world = new World({ nodes: 3, seed: '1' });
  for (const { code } of WITH_TRIAL)
    expect(() => recordStallExemption(world, code)).toThrow('needs its trial');
});
