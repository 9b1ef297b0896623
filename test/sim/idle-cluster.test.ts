// What an idle and healthy cluster must do by itself: leave a joint configuration, and replace a hung leader.

import { describe, expect, it } from 'vitest';
import {
  warningCountsOfRun,
  warningWithCommand,
  warningLines,
} from '../../apps/cli/shared/report/warnings.ts';
import type { TestResult } from '../../dsl/index.ts';
import { CORE } from '../../sim/index.ts';
import { PLAIN } from '../../sim/view/index.ts';
import { LED } from '../checks/bugs.ts';
import { type Case, outcomeOf, runCase } from '../checks/case.ts';
import { CASES } from '../checks/cases/index.ts';

const JOINT = CASES['idle-joint'];

const warnedOf = ({ warnings = [] }: TestResult): string[] => warnings.map(({ rule }) => rule);

describe('an idle cluster that stays in a committed joint configuration', () => {
  it('fails, and only warns with `--fail-on act`', () => {
    expect(runCase(JOINT).failure).toMatchObject({ evidence: 'convention', inFinalCheck: true });
    const result = runCase(JOINT, 'fast', { failOn: 'act' });
    expect([result.verdict, ...warnedOf(result)]).toEqual(['passed', 'idle-joint']);
    expect(result.warnings?.[0].onlyWarns).toBeUndefined();
  });

  it('fails as `stays-joint` if it does not leave after a write either', () => {
    const stays = { ...CASES['stays-joint'], given: JOINT.given };
    expect(outcomeOf(runCase(stays))).toBe('stays-joint');
  });

  it.each([
    ['was asked to stay joint', `${LED}; reconfigure to {0 1} staying joint; tick 30`],
    [
      'has a leader without a no-op',
      'cluster of 3 with noOp off; elect 0; client a; tick 9; reconfigure to {0 1}; ' +
        'tick until 1.oldConfig is {0 1 2}; crash 0',
    ],
  ])('passes without a warning if it %s', (_name, given) => {
    const result = runCase({ given });
    expect([result.verdict, ...warnedOf(result)]).toEqual(['passed']);
    expect(result.ticks).toBeLessThan(200);
  });
});

describe('a leader whose disk hangs, in a library that promises nothing about that', () => {
  const can = new Set([...CORE.about.can].filter((name) => name !== 'stalled-disks'));
  const hung: Case = { ...CASES['full-disk'], declares: { can } };

  it('gets only a warning if it keeps leading, and the suggested command has no `--fail-on`', () => {
    const result = runCase(hung, 'fast', { failOn: 'convention' });
    expect([result.verdict, ...warnedOf(result)]).toEqual(['passed', 'full-disk']);
    expect(result.gaps?.map(({ code }) => code) ?? []).not.toContain('full-disk/not-promised');
    const replay = { file: 'a.raft', seed: '1', line: null, name: null };
    const shown = warningWithCommand(warningCountsOfRun(result, 0)[0], replay);
    expect(shown.command).not.toContain('--fail-on');
    expect(warningLines([shown], PLAIN, Infinity).join('\n')).toMatchInlineSnapshot(`
      "warnings that --fail-on does not make fail, each with a command that shows it:
        full-disk (convention) in 1 run: n0 keeps leading without committing 2@1, although a quorum (n1 and n2) is running and can write; its own disk has been full since tick 12
          whitewater run a.raft --seed 1
      "
    `);
  });

  it('gets no warning if it steps down', () => {
    expect(warnedOf(runCase({ ...hung, bug: {} }))).toEqual([]);
  });
});
