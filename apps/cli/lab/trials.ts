// Reports panics, deadlocks and endless loops from the trial runs, which the build makes to infer
// the meaning of a student's fields. Only trial runs call GetState, PersistBytes and Kill.

import { labTopicOf } from '../../../sim/index.ts';
import type { BuiltLabAdapter, TrialRunFailure } from './build.ts';
import type { FindingReportItem } from './report.ts';
import { COURSE_RULES_BY_TOPIC } from './topics.ts';

const NO_SCENARIO_EXPLANATION =
  'This happened in a trial run, before the tests, so there is no scenario. The same command repeats it';

/**
 * Returns one report item for each kind of failure, such as a panic, in the trial runs that the
 * build makes of the student's Raft. Kinds in `shownTopics` are left out, because a scenario shows
 * them.
 */
export function findingsFromTrialRuns(
  { trialFailures = [] }: Pick<BuiltLabAdapter, 'trialFailures'>,
  shownTopics: readonly string[],
): FindingReportItem[] {
  return trialFailures
    .map(findingFromTrialRun)
    .filter(({ id }, at, all) => all.findIndex((other) => other.id === id) === at)
    .filter(({ id }) => !shownTopics.includes(id));
}

function findingFromTrialRun({ kind, message, place }: TrialRunFailure): FindingReportItem {
  const topic = labTopicOf([kind]) ?? 'panic';
  return {
    type: 'finding',
    id: topic,
    level: 'bug',
    code: 'crash',
    place,
    runs: 0,
    wasSaved: false,
    title: `${COURSE_RULES_BY_TOPIC[topic].title}${place === undefined ? '' : ` (${place})`}`,
    happened: [message, NO_SCENARIO_EXPLANATION],
    rule: undefined,
    scenario: [],
    timeline: [],
    file: undefined,
    commands: {},
  };
}
