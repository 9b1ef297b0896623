// What the tests of findings give to `lab` in place of a search.

import { ShrinkBudget, type SearchTotals } from '../../apps/cli/lab/budget.ts';
import { type LabFinding, shrinkAndTraceFinding } from '../../apps/cli/lab/finding.ts';
import type { ExampleRun, FindingExamples } from '../../apps/cli/lab/found.ts';
import type { LabRunContext } from '../../apps/cli/lab/search.ts';
import { problemsInRun } from '../../apps/cli/lab/observations.ts';
import { parseFile, Runner } from '../../dsl/index.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { hostIn } from '../cli/surroundings.ts';

export const NO_SEARCH: SearchTotals = { runs: 0, failed: 0, ticks: 0 };

/** The failure of a scenario. */
export function exampleOf(text: string, raft: RaftFactory): ExampleRun {
  const [test] = parseFile('a.raft', text).tests;
  const runner = new Runner({ raft });
  const result = runner.run(test);
  const observation = problemsInRun(result).find(({ wasTolerated }) => !wasTolerated);
  if (observation === undefined) throw new Error(`the scenario has ${result.verdict}:\n${text}`);
  return { index: 1, observation, result, text, restart: () => runner.start(test) };
}

export function reported(
  found: FindingExamples,
  raft: RaftFactory,
  budget = new ShrinkBudget(NO_SEARCH, [found]),
): Promise<LabFinding> {
  const progress = { update: () => undefined };
  return shrinkAndTraceFinding(found, {
    ...({ raft, host: hostIn('/'), progress } as unknown as LabRunContext),
    budget,
  });
}
