// The bundled tests of a request in each phase earn their place: each fails for a small mistake of its own.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import mistakes from '../../fixtures/phase-mistakes.json' with { type: 'json' };
import { findSourceRoot, plantBug, plantedSources } from '../../tools/detection/planting/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const toPlant = sampleOf(mistakes, 2);

describe.each(mistakes)('the mistake $id', (mistake) => {
  const { id, scenario, test, file, before, insert } = mistake;
  const bug = {
    id,
    category: 'phases',
    property: 'convergence',
    summary: test,
    source: scenario,
    edits: [{ file, find: before, replace: `${insert}\n${before}` }],
  };

  it('fits the sources', () => {
    expect(plantedSources(bug, findSourceRoot()).get(file)).toContain(insert);
  });

  if (toPlant.includes(mistake))
    slow.it('fails its test', async () => {
      const { parseFile, runTest } = await plantBug(bug);
      const { tests } = parseFile(scenario, readFileSync(scenario, 'utf8'));
      const verdicts = tests.filter(({ name }) => name === test).map((one) => runTest(one).verdict);
      expect(verdicts).toEqual([expect.stringMatching(/^(failed|violated|broken)$/)]);
    });
});
