// The comparison of words.slow.test.ts, with more seeds.

import { expect, it } from 'vitest';
import { compareRandomRuns } from './compare.ts';

it.each([
  ['the built-in Raft', undefined],
  ['the design like-hashicorp', 'like-hashicorp'],
  ['the design like-openraft', 'like-openraft'],
])(
  'every word of a condition agrees with its independent definition after every tick on %s',
  (_, design) => {
    const { differences, values } = compareRandomRuns(design, [5, 6, 7, 8, 9, 10, 11, 12]);
    expect([...differences.values()]).toEqual([]);
    expect(values.get('voters')?.size).toBeGreaterThan(1);
  },
);
