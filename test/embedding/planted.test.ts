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
import { long } from '../setup/tier.ts';

const FOLDER = 'fixtures/host-bugs';
const RUNS = 1000;

/** How a run must fail with each bug. */
const SYMPTOMS: Readonly<Record<string, RegExp>> = {
  'clusters-share-sessions': /^session-shared/,
  'empty-folder-starts': /^crash: .* starts as new/,
  'failed-sync-repeated': /^crash: .* does not start: .*state\.log/,
  'new-voter-counts-as-alive': /^unsafe-change/,
  'oversized-command-appended': /^(no-write|clients-wait|commit-)/,
  'reused-id-gets-old-result': /^unexplained-answer/,
  'sessions-expire-by-size': /^states-differ/,
};

it('each planted bug fits the sources, and has a symptom', () => {
  expect(readdirSync(FOLDER).sort()).toEqual(Object.keys(SYMPTOMS));
  for (const id of Object.keys(SYMPTOMS))
    expect(() => plantedSources(loadBug(`${FOLDER}/${id}`), findSourceRoot())).not.toThrow();
});

long.it.each(Object.entries(SYMPTOMS))(
  'default runs find %s',
  async (id, symptom) => {
    const engine = await plantBug(loadBug(`${FOLDER}/${id}`));
    let problem: string | undefined;
    for (let run = 0; run < RUNS && problem === undefined; run++)
      problem = problemOf(serviceRun(engine, `1.${run}`).result());
    expect(problem).toMatch(symptom);
  },
  300_000,
);
