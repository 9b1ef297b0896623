// Runs the suite or a fuzz session with all fixes, and repeats each test or run without each fix that it used.

import { UsageError } from '../../../apps/system/common/exit.ts';
import type { TestResult } from '../../../dsl/index.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import { openSwitchedSearch } from '../planting-go/switched-search.ts';
import { failureName, type FuzzSession } from '../shared/trials.ts';
import { type Fix, only, without } from './fix.ts';

/** So many trials are also made with the published library, to see that a fix that is off is off. */
const COMPARED = 10;

/** A run that reaches a limit of the simulator has not shown a bug. */
const CATCHES: readonly TestResult['verdict'][] = ['failed', 'violated', 'stalled'];

export interface Search {
  readonly copy: LibraryCopy<Fix>;
  /** Without a fuzz session, it is the suite. */
  readonly session: FuzzSession | undefined;
  /** The fixes whose bugs are searched for. */
  readonly wanted: readonly Fix[];
  /** Whether to go on when all of them are found, to see that the rest is green. */
  readonly isWhole: boolean;
  readonly root: string;
  readonly signal: AbortSignal;
}

export interface SearchListener {
  /** The trial passes with all fixes, and fails without this one. */
  found(fix: Fix, trial: string, failure: string): void;
  /** The trial fails with all fixes, or is skipped only because of them. */
  red(trial: string, what: string): void;
}

export interface SearchTotals {
  readonly trials: number;
  /** For each bug that was missed, the number of trials in which its fix made a difference. */
  readonly missed: ReadonlyMap<Fix, number>;
}

/** Errors: a `UsageError` if the adapter cannot be built, or if a fix that is off changes a run. */
export async function search(
  { copy, session, wanted, isWhole, root, signal }: Search,
  listener: SearchListener,
): Promise<SearchTotals> {
  const { planted } = copy;
  using library = await openSwitchedSearch({ copy, session, root, signal });
  const missed = new Map(wanted.map((fix) => [fix, 0]));
  let made = 0;
  for (const trial of library.trials) {
    if (missed.size === 0 && !isWhole) break;
    const run = (bugs: readonly string[]) => library.run(trial, bugs);
    const result = await run(without(planted));
    const { struck } = result;
    made += 1;
    if (
      made <= COMPARED &&
      (await run(only(planted))).hash !== (await library.publishedHash(trial))
    ) {
      throw new UsageError(
        `with all fixes off, ${copy.library.name} differs from the published library in ${trial}`,
        'the text that an edit adds must change nothing unless FIX is true',
      );
    }
    if (result.verdict === 'skipped') {
      if ((await run(only(planted))).verdict !== 'skipped')
        listener.red(trial, `is skipped: ${result.skipped?.reason ?? ''}`);
    } else if (result.verdict !== 'passed') {
      listener.red(trial, `fails by ${failureName(result)}: ${result.failure?.message ?? ''}`);
      continue;
    }
    for (const [fix, strikes] of [...missed].filter(([{ id }]) => struck.includes(id))) {
      const withBug = await run(without(planted, fix.id));
      missed.set(fix, strikes + 1);
      if (!CATCHES.includes(withBug.verdict)) continue;
      missed.delete(fix);
      listener.found(fix, trial, failureName(withBug));
    }
  }
  return { trials: made, missed };
}
