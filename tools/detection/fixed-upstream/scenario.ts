// Replays the scenario of a bug on the versions before and after its fix.

import { UsageError } from '../../../apps/system/common/exit.ts';
import { caughtRule } from '../shared/catches.ts';
import type { Bug } from './list.ts';
import { symptomOf } from './search.ts';
import type { Version } from './version.ts';

type Tested = Pick<Version, 'name' | 'run' | 'commandFor'>;

/** How the scenario fails. Errors: a `UsageError` unless each of its tests fails by the bug's rule before the fix, and passes after it. */
export async function symptomsOf(bug: Bug, old: Tested, fixed?: Tested): Promise<string[]> {
  const lost = (what: string, version: Tested): UsageError =>
    new UsageError(
      `the scenario of ${bug.id} ${what} ${version.name}`,
      `to see it: ${version.commandFor(bug.scenario)}`,
      'if no check has become looser, correct the scenario, or the entry of the bug in the list',
    );
  const { failures, tests } = await old.run(bug.scenario);
  const shown = failures.flatMap((failure) => symptomOf(failure) ?? []);
  if (tests === 0 || shown.length < tests) throw lost('does not show a bug in', old);
  if (fixed !== undefined && (await fixed.run(bug.scenario)).passed < tests)
    throw lost('does not pass on', fixed);
  const rules = failures.flatMap(({ finding }) => (finding ? caughtRule(finding) : []));
  const other = rules.find((rule) => rule !== bug.rule);
  if (bug.rule !== undefined && other !== undefined)
    throw lost(`fails by ${other} instead of ${bug.rule} on`, old);
  return [...shown, ...(bug.symptoms ?? [])];
}
