// The step after one more fault. A half fix often leaves a path open that needs another operation, role or setting, so the
// bug's scenarios are edited, and then continued or replaced by random runs with related faults.

import type { TestResult } from '../../../dsl/index.ts';
import type { Neighbour } from '../../../fuzz/index.ts';
import type { Likeness } from '../../../sim/index.ts';
import { isSilent, runToEnd } from '../execute.ts';
import { breathe } from '../host.ts';
import { BUDGETS } from './budget.ts';
import { type FaultSearch, type ScenarioTest, surveyOf, testIn } from './more-faults.ts';
import { isKilled, whyNoAnswer } from './recheck-run.ts';
import { type Checked, INTERRUPTED, type Recheck } from './recheck.ts';

type Step = 'edits' | 'related';

export interface NeighbourSearch<Scenario> extends Omit<FaultSearch<Scenario>, 'bearingOf'> {
  /** `isEdit`: false for a random run. */
  likenessOf(result: TestResult, isEdit: boolean): Likeness;
}

/** `checked`: what has passed so far. A doubt does not end the search, because a later run may show the bug itself. */
export async function inNeighbours<Scenario>(
  search: NeighbourSearch<Scenario>,
  checked: Checked,
): Promise<Recheck<Scenario>> {
  const { modules, scenarios, signal } = search;
  const origins = new Map<Neighbour['script'], ScenarioTest<Scenario>>();
  for (const one of scenarios) {
    const survey = await surveyOf(one.test, one.options, search);
    if (survey.outcome !== 'skipped') origins.set(survey.script, one);
  }
  const sequences = { edits: modules.editedScenarios, related: modules.relatedRuns };
  const silent: Partial<Record<Step, number>> = {};
  let doubt: Recheck<Scenario> | undefined;
  for (const step of ['edits', 'related'] as const) {
    const left = { ...BUDGETS[step] };
    for (const neighbour of sequences[step]([...origins.keys()], modules.raft?.about)) {
      if (left.runs <= 0 || left.ticks <= 0) break;
      const origin = origins.get(neighbour.script) ?? scenarios[0];
      const { result, likeness, ticks, recorded } = await judged(neighbour, origin, step, search);
      if (signal.aborted) return { answer: 'cannot-tell', reason: INTERRUPTED.reason };
      left.runs -= 1;
      left.ticks -= ticks;
      const { scenario } = origin;
      const cannotTell = (what: string): Recheck<Scenario> => ({
        answer: 'cannot-tell',
        reason: `with ${neighbour.what}, ${what}`,
        next: { kind: 'saved', scenario, text: recorded(), result },
      });
      // Each further run might wait for the adapter as long.
      if (isSilent(result) || isKilled(result)) return cannotTell(whyNoAnswer(result) ?? '');
      if (likeness === 'shows') {
        const variant = { fault: neighbour.what, text: recorded() };
        return { answer: 'still-fails', shown: { scenario, result, variant } };
      }
      if (typeof likeness === 'object') doubt ??= cannotTell(likeness.doubt);
      if (likeness === 'silent' && result.verdict === 'passed')
        silent[step] = (silent[step] ?? 0) + 1;
    }
  }
  return doubt ?? { answer: 'fixed', checked: { ...checked, ...silent } };
}

/** The stalls of other bugs would use up the budget, so only a failure that counts gets the whole time to recover. */
async function judged<Scenario>(
  neighbour: Neighbour,
  origin: ScenarioTest<Scenario>,
  step: Step,
  search: NeighbourSearch<Scenario>,
) {
  const judge = async (impatient: boolean) => {
    const run = await runOf(neighbour, origin, impatient, search);
    return { ...run, likeness: search.likenessOf(run.result, step === 'edits') };
  };
  const quick = await judge(true);
  const { likeness, result } = quick;
  if (likeness === 'silent' || likeness === 'other-bug') return { ...quick, ticks: result.ticks };
  const whole = await judge(false);
  return { ...whole, ticks: result.ticks + whole.result.ticks };
}

async function runOf<Scenario>(
  { script, what, text }: Neighbour,
  { options: { known } }: ScenarioTest<Scenario>,
  impatient: boolean,
  { modules, signal }: NeighbourSearch<Scenario>,
) {
  const { raft, TestRun, createRandomPort, recordingText } = modules;
  const test = testIn(text, modules);
  const run = new TestRun(test, {
    ...{ raft, known, impatient, random: createRandomPort() },
    ...{ record: true, skipsLacks: true, staysInModel: script.staysInModel },
  });
  const result = await runToEnd(run, signal, {});
  // Ctrl-C also ends the adapter, which is not a finding. Yield twice, because the first turn of
  // the event loop may end before signals are read.
  await breathe();
  await breathe();
  const comments = [`${script.place} with ${what}`];
  return { result, recorded: () => recordingText(test, run.recording, { comments }) };
}
