// Pages for runs that a program made.

import { type Cluster, recordOf, type ScenarioResult } from '../../api/index.ts';
import type { TestResult } from '../../dsl/index.ts';
import { writeViewerPage } from '../../apps/system/page/write.ts';
import { packageVersion } from '../../apps/system/common/version.ts';
import { EventWindow, recordedOf, scenarioOf } from '../../apps/page-data/index.ts';

/** What the header of a page says. */
export interface PageOptions {
  /** The command that repeats the run. Default: `npm test`. */
  readonly reproduce?: string;
}

/**
 * Writes a run as one HTML file with its events, so custom state machines, invariants and adapters are shown as they
 * behaved. A cluster is shown up to its last failure, if it had one. Of a scenario, the first test that failed is shown, or
 * else the first; pass one of its `tests` to choose. Errors: rejects if a cluster has `trace: false`, a scenario has no
 * test, or the file cannot be written.
 */
export async function writePage(
  file: string,
  run: Cluster | ScenarioResult | TestResult,
  { reproduce = 'npm test' }: PageOptions = {},
): Promise<void> {
  const { test, result, nodes, events, implementation } = recordOf(run);
  const scenario = scenarioOf(test, result.seed);
  const recorded = recordedOf(result, nodes, new EventWindow().add(events));
  const version = packageVersion();
  await writeViewerPage(
    { version, implementation, reproduce, scenario, recorded, notices: [] },
    file,
    '.',
  );
}
