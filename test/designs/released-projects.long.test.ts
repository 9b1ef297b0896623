// A promise: an upgrade does not turn a correct Raft red. These are projects that released versions of
// `init` wrote, with a slow but correct log repair. Their adapters fail on any line of setup that is not done.

import { expect, test } from 'vitest';
import { editionOfVersion } from '../../sim/index.ts';
import { inSuite, failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { slowTemplate } from '../../tools/designs/template.ts';
import { folderWith } from '../cli/surroundings.ts';
import { sweep } from '../setup/sweep.ts';

const SAMPLE = [
  { release: '0.9.0', batch: 8 },
  { release: '1.0.0', batch: 1 },
];
const ALL = [...SAMPLE, { release: '0.9.0', batch: 1 }, { release: '1.0.0', batch: 8 }];

test.each(sweep(ALL, SAMPLE))(
  'a project that `init` of $release wrote, with batches of $batch, passes the current suite',
  async ({ release, batch }) => {
    const create = await slowTemplate(
      `fixtures/released/${release}/adapter`,
      folderWith({}),
      batch,
    );
    const results = runSuite(create, suiteTests(/./, editionOfVersion(release)).map(inSuite));
    expect(results.flatMap((result) => failureLine(result) ?? [])).toEqual([]);
    expect(results.filter(({ verdict }) => verdict === 'passed').length).toBeGreaterThan(200);
  },
);
