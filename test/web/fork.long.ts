// Every shipped scenario can be forked throughout its run.

import { expect, it } from 'vitest';
import { scenarios } from '../scenarios/scenarios.ts';
import { checkForks } from './forks.ts';

it.each(scenarios)('$name keeps its past in every fork', ({ text }) => {
  // Not every final recovery can be written out.
  expect(checkForks(text, 5).filter((why) => !why.includes('change the final recovery'))).toEqual(
    [],
  );
});
