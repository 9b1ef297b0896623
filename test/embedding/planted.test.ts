// Default runs of a service find the bugs that released versions of `Host` and its store had.

import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  findSourceRoot,
  loadBug,
  plantBug,
  plantedSources,
} from '../../tools/detection/planting/index.ts';
import { problemOf, serviceRun } from '../../tools/host/trials.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

const FOLDER = 'fixtures/host-bugs';
const RUNS = 1000;

/**
 * How a run must fail with each bug, and the first run that did. Below the tier `full`, the search begins there, and
 * comes to the earlier runs last.
 */
const SYMPTOMS: Readonly<Record<string, readonly [RegExp, number]>> = {
  'clusters-share-sessions': [/^session-shared/, 66],
  'empty-folder-starts': [/^crash: .* starts as new/, 11],
  'failed-sync-repeated': [/^crash: .* does not start: .*state\.log/, 15],
  'new-voter-counts-as-alive': [/^unsafe-change/, 1],
  'oversized-command-appended': [/^(no-write|clients-wait|commit-|member-behind)/, 86],
  'reused-id-gets-old-result': [/^unexplained-answer/, 20],
  'sessions-expire-by-size': [/^states-differ/, 25],
};

it('each planted bug fits the sources, and has a symptom', () => {
  expect(readdirSync(FOLDER).sort()).toEqual(Object.keys(SYMPTOMS));
  for (const id of Object.keys(SYMPTOMS))
    expect(() => plantedSources(loadBug(`${FOLDER}/${id}`), findSourceRoot())).not.toThrow();
});

long.it.each(Object.entries(SYMPTOMS))(
  'default runs find %s',
  async (id, [symptom, knownRun]) => {
    const engine = await plantBug(loadBug(`${FOLDER}/${id}`));
    const first = sweep(0, knownRun);
    let problem: string | undefined;
    for (let run = 0; run < RUNS && problem === undefined; run++)
      problem = problemOf(serviceRun(engine, `1.${(first + run) % RUNS}`).result());
    expect(problem).toMatch(symptom);
  },
  300_000,
);
