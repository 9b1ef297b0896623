import { describe, expect, it } from 'vitest';
import { runWithMembers } from './random-members.ts';
import { sweep } from '../setup/sweep.ts';

describe('random runs with membership changes', () => {
  it('violate nothing and end in a working cluster', () => {
    const ends = new Map<string, number>();
    for (let seed = 0; seed < sweep(40, 4); seed++) {
      const { end } = runWithMembers(`members-${seed}`, 400);
      ends.set(end, (ends.get(end) ?? 0) + 1);
    }
    // `impossible`: too many voters were removed or damaged for good.
    expect([...ends.keys()].filter((end) => end !== 'impossible')).toEqual(['converged']);
  });
});
