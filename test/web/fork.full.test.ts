// Every shipped scenario can be forked throughout its run.

import { expect, it } from 'vitest';
import { scenarios } from '../scenarios/scenarios.ts';
import { checkForks } from './forks.ts';

it.each(scenarios)('$name keeps its past in every fork', ({ text }) => {
  const limits = [
    // Not every final recovery can be written out.
    /change the final recovery/,
    // A random fault may stop or depose a node as it acts.
    /it is down/,
    ...(text.includes('run random') ? [/needs a node that leads/] : []),
    // `deliver` takes a message past every rule, and an earlier `hold` gets it before a later rule.
    ...(/^(deliver|hold) /m.test(text) ? [/^drop next .*No statement can run/] : []),
  ];
  const refused = checkForks(text, 5);
  expect(refused.filter((why) => !limits.some((limit) => limit.test(why)))).toEqual([]);
});
