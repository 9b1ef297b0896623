// Reports panics, deadlocks and endless loops from the trial runs, which the build makes to infer
// the meaning of a student's fields. Only trial runs call GetState, PersistBytes and Kill.

import { labTopicOf } from '../../../sim/index.ts';
import type { BuiltAdapter, TrialFailure } from './build.ts';
import type { FindingItem } from './report.ts';
import { TOPICS } from './topics.ts';

const NO_SCENARIO =
  'This happened in a trial run, before the tests, so there is no scenario. The same command repeats it';

/**
 * Returns one report item for each kind of failure, such as a panic, in the trial runs that the
 * build makes of the student's Raft. Kinds in `shownTopics` are left out, because a scenario shows
 * them.
 */
export function trialFindings(
  { trialFailures = [] }: Pick<BuiltAdapter, 'trialFailures'>,
  shownTopics: readonly string[],
): FindingItem[] {
  return trialFailures
    .map(findingOf)
    .filter(({ id }, at, all) => all.findIndex((other) => other.id === id) === at)
    .filter(({ id }) => !shownTopics.includes(id));
}

function findingOf({ kind, message, place }: TrialFailure): FindingItem {
  const topic = labTopicOf([kind]) ?? 'panic';
  return {
    type: 'finding',
    id: topic,
    level: 'bug',
    code: 'crash',
    place,
    runs: 0,
    wasSaved: false,
    title: `${TOPICS[topic].title}${place === undefined ? '' : ` (${place})`}`,
    happened: [message, NO_SCENARIO],
    rule: undefined,
    scenario: [],
    timeline: [],
    file: undefined,
    commands: {},
  };
}
