// Figures 7 and 8 run on every design, and Figure 8 finds the bug that it is about.

import { expect, test } from 'vitest';
import { runTest } from '../../dsl/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { loadBug, plantBug, plantInCore } from '../../tools/detection/planting/index.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { planted } from './planted.ts';

const figures = suiteTests(/figure-[78](-e)?\.raft/);
const [figure8] = suiteTests(/figure-8\.raft/);
const bug = loadBug('fixtures/bugs/commit-old-term-by-count');

slow.test.each(['required-calls', 'like-hashicorp', 'like-openraft', 'like-microraft'])(
  'the scenarios for Figures 7 and 8 of the paper pass on the design %s',
  (design) => {
    const results = runSuite(() => createDesign(design), figures);
    expect(results.map((result) => failureLine(result) ?? result.verdict)).toEqual(
      Array(3).fill('passed'),
    );
  },
);

slow.test(
  'Figure 8 catches committing an older term’s entry by counting replicas, in the built-in Raft and behind an adapter',
  async () => {
    const direct = (await plantBug(bug)).runTest(figure8);
    const behind = runTest(figure8, { raft: coreAdapter(await plantInCore(bug)) });
    for (const { failure } of [direct, behind]) expect(failure?.message).toMatch(/commit|false/);
  },
);

test('Figure 8 catches committing an older term’s entry in an adapter that has only the required calls', async () => {
  const create = await planted({
    design: 'required-calls+no-no-op',
    edit: ['leader.ts', ' || log.termAt(index) !== node.term', ''],
  });
  expect(runSuite(create, [figure8])[0].failure?.message).toMatch(/commit|false/);
});

slow.test.each([
  ['required-calls', true],
  ['required-calls+no-no-op', false],
])('the report says if %s does not reach the state of Figure 8', (design, isMissed) => {
  const [{ verdict, gaps = [] }] = runSuite(() => createDesign(design), [figure8]);
  expect(verdict).toBe('passed');
  expect(gaps.some(({ text }) => text.startsWith('Figure 8 (c) was not reached'))).toBe(isMissed);
});
