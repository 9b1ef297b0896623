// Which test files a tier loads.

import { reaches, type Tier, TIERS } from './sweep.ts';

/** Whether a run in `tier` loads the test file with this path and text. */
export function isLoadedIn(tier: Tier, file: string, text: string): boolean {
  const marked = TIERS.find((name) => text.includes(`\ntier('${name}');`));
  const own = marked ?? (file.endsWith('.long.ts') ? 'long' : 'fast');
  if (!reaches(own, tier)) return false;
  if (tier !== 'long' || own === 'long') return true;
  // `.ci/run` has run the other files in the tier `slow`, and has no time for all of their sweeps.
  return NAMES_LONG.test(text) || (file.startsWith('test/bugs/') && text.includes('/sweep.ts'));
}

const NAMES_LONG = /\b(?:tier|sweep|sampleOf)\([^;]*'long',?\s*\)/;
