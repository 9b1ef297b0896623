// Panics, deadlocks and endless loops in the trial runs with which the adapter learns a student's fields. Only those
// runs call GetState, PersistBytes and Kill.

import { labTopicOf } from '../../../sim/index.ts';
import type { Built, TrialFailure } from './build.ts';
import type { FindingItem } from './report.ts';
import { TOPICS } from './topics.ts';

const NO_SCENARIO =
  'This happened in a trial run, before the tests, so there is no scenario. The same command repeats it';

/** One finding for each topic, except for those that a scenario shows already. */
export function trialFindings(
  { trialFailures = [] }: Pick<Built, 'trialFailures'>,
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
