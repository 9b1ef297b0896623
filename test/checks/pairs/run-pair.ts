import type { TestResult } from '../../../dsl/index.ts';
import { runTrial } from '../exemptions/trial.ts';
import type { Situation } from './situations.ts';
import type { Step } from './steps.ts';

/** Only user-visible failures count, so that no rule finds a bug before the final check does. */
const OPTIONS = { failOn: 'outcome' } as const;

/** Runs a situation with the last lines of a step, and with its bug if `isBuggy`. */
export async function runPair(
  { lines, on }: Situation,
  step: Step,
  isBuggy: boolean,
): Promise<TestResult> {
  const last = [...step.lines, 'tick'].join('; ');
  const raft =
    on === undefined
      ? { given: lines, lines: last, ...(isBuggy && { bug: step.bug }) }
      : {
          design: on.design,
          lines: `${lines}; ${last}`,
          edits: [...(on.edits ?? []), ...(isBuggy ? [step.edit(on.term)] : [])],
        };
  const [result] = await runTrial({ ...raft, options: OPTIONS }, [false]);
  return result;
}
