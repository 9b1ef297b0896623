// What the tests of findings give to `lab` in place of a search.

import { Budget, type Searched } from '../../apps/cli/lab/budget.ts';
import { type Finding, findingOf } from '../../apps/cli/lab/finding.ts';
import type { Example, Found } from '../../apps/cli/lab/found.ts';
import type { Tools } from '../../apps/cli/lab/search.ts';
import { observationsIn } from '../../apps/cli/lab/observations.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { hostIn } from '../cli/surroundings.ts';

export const NO_SEARCH: Searched = { runs: 0, failed: 0, ticks: 0 };

/** The failure of a scenario. */
export function exampleOf(text: string, raft: RaftFactory): Example {
  const result = runTest(parseFile('a.raft', text).tests[0], { raft });
  const observation = observationsIn(result).find(({ wasTolerated }) => !wasTolerated);
  if (observation === undefined) throw new Error(`the scenario has ${result.verdict}:\n${text}`);
  return { index: 1, observation, result, text };
}

export function reported(
  found: Found,
  raft: RaftFactory,
  budget = new Budget(NO_SEARCH, [found]),
): Promise<Finding> {
  const progress = { update: () => undefined };
  return findingOf(found, {
    ...({ raft, host: hostIn('/'), progress } as unknown as Tools),
    budget,
  });
}
