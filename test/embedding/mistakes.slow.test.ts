// An operator's mistakes on `Host` in the simulator: a guard meets each, and without that guard a run fails.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { Agreement } from '../../core/host/agreement.ts';
import { Identity } from '../../core/host/identity.ts';
import { Probes } from '../../core/host/probes.ts';
import { StateAgreement } from '../../core/host/state-agreement.ts';
import { Versions } from '../../core/host/versions.ts';
import { MISTAKES } from '../../tools/host/mistakes.ts';
import { sweep } from '../setup/sweep.ts';

/** By mistake: what its guards say, how to remove them, and what a run then shows. */
const CASES = {
  'other founders': {
    guards: ['founds no cluster', 'the store belongs to'],
    remove: () => vi.spyOn(Identity.prototype, 'objectionTo').mockReturnValue(undefined),
    harm: /^snapshot-has-other-members|^two-leaders/,
  },
  'a machine that is not empty': {
    guards: ['restores its first state', 'restores its snapshot'],
    remove: () => vi.spyOn(Versions.prototype, 'returnTo').mockReturnValue({}),
    harm: /^states-differ/,
  },
  'a restored follower': {
    guards: ['has gone back in time'],
    remove: () => vi.spyOn(Probes.prototype, 'checkRejection').mockReturnValue(),
    harm: /^endless-exchange/,
  },
  'an undeclared change of apply': {
    guards: [
      'answers than a majority',
      'answers than before its restart',
      'state than a majority',
      'state than before its restart',
    ],
    remove: () =>
      [Agreement, StateAgreement].map(({ prototype }) =>
        vi.spyOn(prototype, 'compare').mockReturnValue(),
      ),
    harm: /has an item twice/,
  },
} satisfies Record<keyof typeof MISTAKES, unknown>;

afterEach(() => void vi.restoreAllMocks());

describe.each(Object.entries(CASES))('%s', (name, { guards, remove, harm }) => {
  const outcomeOf = (seed: number) =>
    new MISTAKES[name as keyof typeof MISTAKES](`${seed}`).outcome();

  it('meets each of its guards, and no acknowledged write is lost or doubled', () => {
    const met = new Set<string>();
    let writes = 0;
    for (let seed = 0; seed < sweep(60, 2); seed++) {
      const outcome = outcomeOf(seed);
      expect(outcome.problem, `seed ${seed}`).toBeUndefined();
      for (const guard of outcome.guards) met.add(guard);
      writes += outcome.acknowledged;
    }
    expect(guards).toEqual(expect.arrayContaining([...met]));
    expect(met.size).toBeGreaterThanOrEqual(sweep(guards.length, 1));
    expect(writes).toBeGreaterThan(0);
  });

  it('fails a run without its guard', () => {
    remove();
    let problem = '';
    for (let seed = 0; seed < 30 && !harm.test(problem); seed++)
      problem = outcomeOf(seed).problem ?? problem;
    expect(problem).toMatch(harm);
  });
});
