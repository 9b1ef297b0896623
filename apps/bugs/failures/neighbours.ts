// The last check before a bug is called fixed. A partial fix often misses a path that needs another
// operation, role or setting. So the bug's scenarios are mutated, and then continued or replaced by
// random runs with similar faults. These derived scenarios are called neighbours.

import { isAdapterTimeout, recordingText } from '../../../dsl/index.ts';
import { type NeighbourScenario, editedScenarios, relatedRuns } from '../../../fuzz/index.ts';
import type { Variation } from '../../../sim/index.ts';
import { RECHECK_BUDGETS } from './budget.ts';
import {
  type BugReproductionSearch,
  runChangedScenario,
  type ParsedBugScenario,
  surveyFaultPoints,
} from './more-faults.ts';
import { wasAdapterKilled, whyRunGivesNoVerdict } from './recheck-run.ts';
import { type RecheckCounts, RECHECK_INTERRUPTED, type RecheckVerdict } from './recheck.ts';

/**
 * Tries to reproduce a bug with mutations of its scenarios, and then with random runs that have
 * similar faults. `checked` counts the runs that earlier rechecks have passed. An inconclusive run
 * does not end the search, because a later run may reproduce the bug.
 */
export async function recheckWithSimilarScenarios<Scenario>(
  search: BugReproductionSearch<Scenario>,
  checked: RecheckCounts,
): Promise<RecheckVerdict<Scenario>> {
  const { engine, scenarios, signal } = search;
  const origins = new Map<NeighbourScenario['script'], ParsedBugScenario<Scenario>>();
  for (const one of scenarios) {
    const survey = await surveyFaultPoints(one.test, one.options, search);
    if (survey.outcome !== 'skipped') origins.set(survey.script, one);
  }
  const sequences = { edits: editedScenarios, related: relatedRuns };
  const silent: Partial<Record<Variation, number>> = {};
  let doubt: RecheckVerdict<Scenario> | undefined;
  for (const step of ['edits', 'related'] as const) {
    const left = { ...RECHECK_BUDGETS[step] };
    for (const neighbour of sequences[step]([...origins.keys()], engine.raft?.about)) {
      if (left.runs <= 0 || left.ticks <= 0) break;
      const origin = origins.get(neighbour.script) ?? scenarios[0];
      const { result, reproduction, ticks, recorded } = await runSimilarScenario(
        neighbour,
        origin,
        step,
        search,
      );
      if (signal.aborted) return { answer: 'cannot-tell', reason: RECHECK_INTERRUPTED.reason };
      left.runs -= 1;
      left.ticks -= ticks;
      const { scenario } = origin;
      const cannotTell = (what: string): RecheckVerdict<Scenario> => ({
        answer: 'cannot-tell',
        reason: `with ${neighbour.what}, ${what}`,
        next: { kind: 'saved', scenario, text: recorded(), result },
      });
      // Stop here, because each further run might wait for the adapter's whole timeout too.
      if (isAdapterTimeout(result) || wasAdapterKilled(result))
        return cannotTell(whyRunGivesNoVerdict(result) ?? '');
      if (reproduction === 'shows') {
        const variant = { fault: neighbour.what, text: recorded() };
        return { answer: 'still-fails', shown: { scenario, result, variant } };
      }
      if (typeof reproduction === 'object') doubt ??= cannotTell(reproduction.doubt);
      if (reproduction === 'silent' && result.verdict === 'passed')
        silent[step] = (silent[step] ?? 0) + 1;
    }
  }
  return doubt ?? { answer: 'fixed', checked: { ...checked, ...silent } };
}

/**
 * Runs a mutated scenario or a random run, and says whether it reproduces the bug. Stalls from
 * other bugs would use up the budget, so the cluster first gets little time to recover. Only a run
 * that may show this bug is repeated with the full time.
 */
async function runSimilarScenario<Scenario>(
  { script: { place, staysInModel }, what, text }: NeighbourScenario,
  { scenario, options: { known } }: ParsedBugScenario<Scenario>,
  step: Variation,
  search: BugReproductionSearch<Scenario>,
) {
  const judge = async (impatient: boolean) => {
    const options = { known, impatient, record: true, skipsLacks: true, staysInModel };
    const { test, run, result } = await runChangedScenario(text, options, search);
    const comments = [`${place} with ${what}`];
    const recorded = (): string => recordingText(test, run.recording, { comments });
    return { result, recorded, reproduction: search.reproductionOf(scenario, result, step) };
  };
  const quick = await judge(true);
  const { reproduction, result } = quick;
  if (reproduction === 'silent' || reproduction === 'other-bug')
    return { ...quick, ticks: result.ticks };
  const whole = await judge(false);
  return { ...whole, ticks: result.ticks + whole.result.ticks };
}
