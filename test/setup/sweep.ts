// The size of a sweep. `npm test` runs a sample. `npm run test:long` runs each test file that imports this
// one again, with all of its cases.

/** Guards a test that makes hundreds of runs, and has no smaller form. */
export const IS_LONG = process.env.WHITEWATER_SWEEPS === 'whole';

/** `whole` in `npm run test:long`, and `sample` in `npm test`. */
export function sweep<Size>(whole: Size, sample: Size): Size {
  return IS_LONG ? whole : sample;
}

/** All cases in `npm run test:long`, and at most `count` evenly spaced ones in `npm test`. */
export function sampleOf<Case>(cases: readonly Case[], count: number): readonly Case[] {
  const step = sweep(1, Math.ceil(cases.length / count));
  return cases.filter((_, at) => at % step === 0);
}

const PERCENT = Number(process.env.WHITEWATER_PERCENT ?? 100);

/** False if `.ci/run` has set `WHITEWATER_PERCENT`, to leave the dearest cases to `.ci/run full`. */
export const IS_FULL = PERCENT >= 100;

/** All cases. `test:long` in plain `.ci/run` gets every `step`th, from the one at `first`. */
export function partOf<Case>(cases: readonly Case[], step: number, first = 0): readonly Case[] {
  return IS_FULL || !IS_LONG ? cases : cases.filter((_, at) => at % step === first);
}

/** The size of one of the largest sweeps, of which plain `.ci/run` makes only a share. */
export function shareOf(whole: number): number {
  return Math.ceil((whole * PERCENT) / 100);
}

/** That share of the cases, evenly spaced and starting with the first. */
export function shareIn<Case>(cases: readonly Case[]): readonly Case[] {
  return cases.filter((_, at) => shareOf(at + 1) > shareOf(at));
}
