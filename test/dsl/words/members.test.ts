// `voters` and `learners` are those of the newest committed configuration.

import { describe, expect, it } from 'vitest';
import { run } from '../helpers.ts';
import { slow } from '../../setup/tier.ts';

describe('the members', () => {
  const failureOf = (nodes: number, lines: string) =>
    run(`cluster of ${nodes}; elect 0; tick until all follow 0; ${lines}`.replaceAll('; ', '\n'))
      .failure;

  slow.it.each([
    ['add 3', '3 in voters'],
    ['add 3', '4 voters'],
    ['add 3 as learner', 'one learner'],
    ['demote 2', '2 in learners'],
    ['remove 2', '2 is removed'],
  ])(
    'after `%s`, `%s` becomes true only if a majority can commit the change',
    (change, condition) => {
      const lines = `${change}; eventually ${condition} within 30`;
      expect(failureOf(3, lines)).toBeUndefined();
      expect(failureOf(3, `crash 1 2; ${lines}`)?.statement).toBe(
        `eventually ${condition} within 30`,
      );
    },
  );

  it('once `1 is removed` holds, crashing n1 does not block writes in a cluster of two', () => {
    const lines = 'remove 1; wait until 1 is removed; crash 1; client 1 writes x = 1';
    expect(failureOf(2, `${lines}; eventually client 1 got ok within 100`)).toBeUndefined();
  });

  it('both halves of a joint configuration are voters, and none of them is a learner', () => {
    const joint = 'reconfigure to {0 3} with learners {1} staying joint; tick until 3 in voters';
    const left = 'leave joint; eventually 2 voters and 1 in learners';
    expect(failureOf(3, `${joint}; check 4 voters and no learner; ${left}`)).toBeUndefined();
  });

  it('`voters` keeps a committed membership change when all nodes that know of it are down', () => {
    const lines = 'isolate 2; remove 2; tick until 2 voters; crash 0 1; check 2 voters';
    expect(failureOf(3, lines)).toBeUndefined();
  });
});
