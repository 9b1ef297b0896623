// The tier of this run, and the sizes of sweeps that follow from it. CONTRIBUTING.md explains the tiers.

export const TIERS = ['fast', 'slow', 'long', 'full'] as const;

export type Tier = (typeof TIERS)[number];

/** vitest.config.ts and `.ci/run` set the variable. A script that is started by hand checks everything. */
const presentTier = (): Tier =>
  TIERS.find((tier) => tier === process.env.WHITEWATER_TIER) ?? 'full';

/** Whether a run in the tier `present` has the tests of `tier`. */
export function reaches(tier: Tier, present: Tier = presentTier()): boolean {
  return TIERS.indexOf(present) >= TIERS.indexOf(tier);
}

/** `whole` from the tier `from` on, and `sample` below it. */
export function sweep<Size>(whole: Size, sample: Size, from: Tier = 'full'): Size {
  return reaches(from) ? whole : sample;
}

/** All cases from the tier `from` on, and at most `count` evenly spaced ones below it. */
export function sampleOf<Case>(
  cases: readonly Case[],
  count: number,
  from?: Tier,
): readonly Case[] {
  const step = sweep(1, Math.ceil(cases.length / count), from);
  return cases.filter((_, at) => at % step === 0);
}
