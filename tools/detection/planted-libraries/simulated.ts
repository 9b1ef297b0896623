// Whitewater as a judge: the suite, or the runs of a fuzz session, with the library's known bugs.

import { UsageError } from '../../../apps/system/common/exit.ts';
import {
  violatedPropertyOrVerdict,
  isRecognizableInAnyTest,
  signatureOf,
} from '../../../sim/index.ts';
import type { LibraryCopy } from '../planting-go/copy.ts';
import type { Failure, Judge } from '../planting-go/judge.ts';
import { openSwitchedSearch } from '../planting-go/switched-search.ts';
import { failureName, type FuzzSession, type TrialResult } from '../shared/trials.ts';

/** One trial in so many is also made with the published library, to see that a bug that is off is off. */
const COMPARED_EVERY = 25;

/** Without a fuzz session, it is the suite. Errors: a `UsageError` if the adapter cannot be built. */
export async function simulatedJudge(
  copy: LibraryCopy,
  session: FuzzSession | undefined,
  root: string,
  signal: AbortSignal,
): Promise<Judge> {
  const { known } = copy.library;
  const search = await openSwitchedSearch({ copy, session, known, root, signal });
  const uncompared = new Set(search.trials.filter((_, offset) => offset % COMPARED_EVERY === 0));
  return {
    trials: search.trials,
    width: 1,
    repeats: 1,
    async attempt(trial, bug) {
      const result = await search.run(trial, bug);
      const isCompared = bug === undefined && uncompared.delete(trial);
      if (isCompared && (await search.publishedHash(trial)) !== result.hash) {
        throw new UsageError(
          `with all bugs off, ${copy.library.name} differs from the published library in ${trial}`,
          'the text that an edit adds must change nothing unless BUG is true',
        );
      }
      return { struck: result.struck, failure: failureOf(result) };
    },
    [Symbol.dispose]: () => search[Symbol.dispose](),
  };
}

function failureOf(result: TrialResult): Failure | undefined {
  if (result.failure === undefined) return undefined;
  const { finding, message } = result.failure;
  const property = finding?.property ?? violatedPropertyOrVerdict(result);
  const name = failureName(result);
  // A rule with its facts says enough. A line of a test, or a bare harm, does not.
  const signature =
    finding !== undefined && isRecognizableInAnyTest(finding) ? name : signatureOf(name, message);
  return { signature, property, message, isKnown: result.isAccepted };
}
