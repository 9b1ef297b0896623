import { afterAll, describe, expect, test } from 'vitest';
import { isLoadedIn } from '../setup/files.ts';
import { TIERS } from '../setup/sweep.ts';
import { tier } from '../setup/tier.ts';

test.each([
  ['a.test.ts', '', 'fast slow full'],
  ['a.test.ts', "\n  tier('slow');", 'fast slow full'],
  ['a.test.ts', "\ntier('slow');", 'slow full'],
  ['a.test.ts', "\n  tier('long');", 'fast slow long full'],
  ['a.test.ts', "\ntier('slow');\n  tier('long');", 'slow long full'],
  ['a.test.ts', 'sweep(9, 1);', 'fast slow full'],
  ['a.test.ts', "sweep(\n  9,\n  1,\n  'long',\n);", 'fast slow long full'],
  ['test/bugs/a.test.ts', "from '../setup/sweep.ts';", 'fast slow long full'],
  ['a.long.ts', '', 'long full'],
  ['a.long.ts', "\ntier('full');", 'full'],
])('%s with %j is loaded in: %s', (file, text, tiers) => {
  expect(TIERS.filter((one) => isLoadedIn(one, file, text)).join(' ')).toBe(tiers);
});

describe('a mark skips only below its tier', () => {
  const ran: string[] = [];
  const isFast = process.env.WHITEWATER_TIER === 'fast';
  afterAll(() => expect(ran).toEqual(isFast ? ['neighbour'] : ['test', 'group', 'neighbour']));

  test('in a test', () => {
    tier('slow');
    ran.push('test');
  });

  describe('in a group', () => {
    tier('slow');
    test('of tests', () => void ran.push('group'));
  });

  test('and not their neighbour', () => void ran.push('neighbour'));
});
