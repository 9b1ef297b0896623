// A promise: an upgrade does not turn a correct Raft red. These are projects that released versions of
// `init` wrote, with a slow but correct log repair. Their adapters fail on any line of setup that is not done.

import { expect, test } from 'vitest';
import { inSuite, failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { slowTemplate } from '../../tools/designs/template.ts';
import { folderWith } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';

const PROJECTS = ['1.2.0', '1.1.0', '1.0.0', '0.9.0'].flatMap((release) =>
  [1, 8].map((batch) => ({ release, batch })),
);

test.each(sampleOf(PROJECTS, 1))(
  'a project that `init` of $release wrote, with batches of $batch, passes the current suite',
  async ({ release, batch }) => {
    const create = await slowTemplate(
      `fixtures/released/${release}/adapter`,
      folderWith({}),
      batch,
    );
    const results = runSuite(create, suiteTests().map(inSuite));
    expect(results.flatMap((result) => failureLine(result) ?? [])).toEqual([]);
    expect(results.filter(({ verdict }) => verdict === 'passed').length).toBeGreaterThan(200);
  },
);
