// The edited copies of a scenario, and the random runs with related faults.

import { expect, test } from 'vitest';
import { parseFile } from '../../dsl/index.ts';
import {
  editedScenarios,
  type NeighbourScenario,
  relatedRuns,
  FuzzRunner,
} from '../../fuzz/index.ts';
import { CORE } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';

const SCENARIO = 'cluster of 3\nelect 0\ncrash 2\nremove 1\ntick 8\nrestart 2\ntick 5\n';

function first(count: number, sequence: typeof editedScenarios, about = CORE.about): string[] {
  const run = new FuzzRunner().startSurvey(parseFile('a.raft', SCENARIO).tests[0], {});
  while (!run.advance(1_000)) continue;
  const survey = run.survey();
  const all: NeighbourScenario[] = [];
  for (const one of sequence(survey.outcome === 'skipped' ? [] : [survey.script], about))
    if (all.push(one) === count) break;
  return all.map(({ text }) => text.replaceAll('allow error timed-out: ', ''));
}

slow.test(
  'edited copies of a scenario are distinct and deterministic, and vary its faults, times and cluster',
  () => {
    const texts = first(120, editedScenarios);
    expect(new Set(texts).size).toBe(120);
    expect(first(20, editedScenarios)).toEqual(texts.slice(0, 20));
    const wanted = [
      'crash 2\ndemote 1\ntick 8\n',
      'isolate 2\nremove 1\ntick 8\nrestart 2\nheal 2\n',
      'remove 1\ntick 32\n',
      'cluster of 2 with 1 learner\nelect 0\npromote 2\n',
      'cluster of 4\nelect 0\ncrash {2 3}\nremove 1\n',
    ];
    expect(wanted.filter((lines) => !texts.some((text) => text.includes(lines)))).toEqual([]);
  },
);

slow.test('edited copies of a scenario add no learners if the implementation has none', () => {
  const can = new Set([...CORE.about.can].filter((one) => one !== 'learners'));
  expect(first(60, editedScenarios, { ...CORE.about, can }).join()).not.toMatch(
    /demote|as learner/,
  );
});

test('most random runs derived from a scenario share its membership changes, and half begin with its lines', () => {
  const texts = first(20, relatedRuns);
  const changes =
    /run random .*(reconfigurations|-changes|-members|sole-voters|joint-stays|crossed-|bad-)/;
  expect(texts.filter((text) => changes.test(text)).length).toBeGreaterThan(10);
  expect(texts.filter((text) => text.includes('\nreseed '))).toHaveLength(10);
});
