// The suite fails no correct library. This is a sample; `npm run designs -- --suite` has every design.

import { expect, test } from 'vitest';
import { createDesign } from '../../tools/designs/designs.ts';
import { failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { sweep } from '../setup/sweep.ts';

const DESIGNS = ['no-no-op', 'required-calls', 'like-hashicorp', 'like-openraft', 'like-microraft'];
const all = suiteTests();

test.each(DESIGNS)('the bundled suite raises no false alarm on the design %s', (design) => {
  const share = all.filter((_, at) => DESIGNS[at % DESIGNS.length] === design);
  const tests = sweep(all, share);
  const results = runSuite(() => createDesign(design), tests);
  expect(results.flatMap((result) => failureLine(result) ?? [])).toEqual([]);
  const passed = results.filter(({ verdict }) => verdict === 'passed');
  expect(passed.length).toBeGreaterThan((90 * tests.length) / all.length);
});
