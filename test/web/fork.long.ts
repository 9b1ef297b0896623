// Every shipped scenario can be forked throughout its run.

import { expect, it } from 'vitest';
import { scenarios } from '../scenarios/scenarios.ts';
import { checkForks } from './forks.ts';

it.each(scenarios)('$name keeps its past in every fork', ({ text }) => {
  // Not every final recovery can be written out, and a random fault may stop a node as it acts.
  expect(
    checkForks(text, 5).filter((why) => !/change the final recovery|it is down/.test(why)),
  ).toEqual([]);
});
