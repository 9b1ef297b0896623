// Starts `explore` at a moment of a run.

import {
  parseStatement,
  recordingText,
  type Statement,
  type TestCase,
} from '../../../dsl/index.ts';
import { type Scenario, testOf, tracedRun } from './scenario.ts';
import { isAfter, survey } from './survey.ts';

const WAITS: readonly Statement['action']['kind'][] = ['tick', 'tickTo', 'tickUntil', 'eventually'];

/**
 * A plan that repeats a run to the end of the tick or line with the event `moment`, and then has
 * `line`. Within the final recovery, it repeats all statements. Otherwise the first error in its text.
 */
export function continuedWith(
  scenario: Scenario,
  moment: number,
  tick: number,
  line: string,
): TestCase | string {
  const test = testOf(scenario);
  if (typeof test === 'string') return test;
  const run = tracedRun(test, scenario.seed, { record: true, trace: false });
  while (!run.advance(1) && run.ticks <= tick) continue;
  const { seed } = run;
  const planOf = (statements: readonly Statement[], last = ''): TestCase | string => {
    const text = recordingText(
      { ...test, convergence: false, expectedViolation: null },
      { seed, statements },
    );
    return testOf({ ...scenario, test: 0, text: text + last });
  };
  const plan = planOf(run.recording.statements);
  if (typeof plan === 'string') return plan;
  const gaps = survey(plan, seed).gaps.filter(
    ({ kind, statement }) =>
      kind === 'line' || (kind === 'tick' && WAITS.includes(statement?.action.kind ?? 'tick')),
  );
  const gap = gaps.find((each) => isAfter(each, moment, tick)) ?? gaps.at(-1);
  const before = plan.statements.filter(
    ({ span }) => span.line < (gap?.statement?.span.line ?? Infinity),
  );
  return planOf(
    gap?.kind === 'tick' ? [...before, parseStatement(`tick to ${gap.tick}`)] : before,
    line,
  );
}
