// Which of a library's own tests each fix breaks.

import type { Judge } from '../planting-go/judge.ts';
import { inLanes } from '../shared/lanes.ts';
import { type Fix, only, without } from './fix.ts';

export interface BrokenTest {
  readonly test: string;
  /** The fixes with which it fails, each alone. Empty if it takes several together. */
  readonly by: readonly string[];
}

/** The tests that fail with all fixes, and pass with none. */
export async function brokenTests(judge: Judge, planted: readonly Fix[]): Promise<BrokenTest[]> {
  const broken = await inLanes(judge.trials, judge.width, async (test) => {
    // A test with real timers may fail by chance.
    const alwaysFails = async (bugs: readonly string[], times = judge.repeats) => {
      for (let round = 0; round < times; round += 1)
        if ((await judge.attempt(test, bugs)).failure === undefined) return false;
      return true;
    };
    const { failure, struck } = await judge.attempt(test, without(planted));
    if (failure === undefined || !(await alwaysFails(without(planted)))) return [];
    if (await alwaysFails(only(planted))) return [];
    const by: string[] = [];
    for (const { id, isHalf } of planted)
      if (!isHalf && struck.includes(id) && (await alwaysFails(only(planted, id)))) by.push(id);
    return [{ test, by }];
  });
  return broken.flat();
}
