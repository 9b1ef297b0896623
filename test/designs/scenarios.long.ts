// The suite fails no correct library. This is a sample; `npm run designs -- --suite` has every design.

import { expect, test } from 'vitest';
import { createDesign } from '../../tools/designs/designs.ts';
import { failureLine, runSuite, suiteTests } from '../../tools/designs/suite.ts';

const tests = suiteTests();

test.each(['no-no-op', 'required-calls', 'like-hashicorp', 'like-openraft', 'like-microraft'])(
  '%s',
  (design) => {
    const results = runSuite(() => createDesign(design), tests);
    expect(results.flatMap((result) => failureLine(result) ?? [])).toEqual([]);
    expect(results.filter(({ verdict }) => verdict === 'passed').length).toBeGreaterThan(90);
  },
);
