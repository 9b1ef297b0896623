// Which test files a tier loads.

import { reaches, type Tier, TIERS } from './sweep.ts';

/** The globs for all test files except those named after a higher tier, such as `a.slow.test.ts`. */
export function filesOf(tier: Tier): { include: string[]; exclude: string[] } {
  const higher = TIERS.filter((other) => !reaches(other, tier));
  return {
    include: ['test/**/*.test.ts'],
    exclude: ['**/node_modules/**', ...higher.map((name) => `**/*.${name}.test.ts`)],
  };
}
