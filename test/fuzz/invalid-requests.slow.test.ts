// Requests that a library must reject are rare in random runs from edition 0.8 on.

import { describe, expect, onTestFinished, test } from 'vitest';
import { parseStatement, printStatements, TestRun } from '../../dsl/index.ts';
import { avoidsInvalidRequests, validPartOf } from '../../fuzz/generate/invalid-requests.ts';
import { TUNINGS } from '../../fuzz/generate/tuning.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { type EditionName, followsInvalidRequest, type World } from '../../sim/index.ts';
import { parse } from '../dsl/helpers.ts';

function worldAfter(lines: string): World {
  const run = new TestRun(parse(lines.replaceAll('; ', '\n')).tests[0], { open: true });
  for (let round = 0; round < 20; round += 1) run.advance(100);
  return run.scope.world;
}

test.each([
  ['cluster of 2 with 1 learners', 'campaign 1 2 by force', 'campaign 1 by force'],
  ['cluster of 2 with 1 learners', 'campaign 2', null],
  ['cluster of 3; elect 0; remove 0; tick 10', 'campaign 0', null],
  // Its removal is not committed, so it may have to finish that itself.
  [
    'cluster of 3; elect 0; tick 5; isolate 0; remove 0 through 0; tick 2; step down 0',
    'campaign 0',
    'campaign 0',
  ],
  ['cluster of 1 with 1 learners; elect 0', 'remove 0', null],
  ['cluster of 1 with 1 learners; elect 0', 'demote 0 through 1', null],
  ['cluster of 1 with 1 learners; elect 0', 'remove 1', 'remove 1'],
  ['cluster of 2; elect 0', 'remove 0', 'remove 0'],
  ['cluster of 2; elect 0; remove 1', 'remove 0', null],
  ['cluster of 2; elect 0', 'reconfigure to {}', null],
])(
  'after `%s`, the generator’s filter for invalid requests reduces `%s` to %s',
  (lines, line, expected) => {
    const valid = validPartOf(parseStatement(line), worldAfter(lines));
    expect(valid && printStatements([valid]).join()).toBe(expected);
  },
);

test('invalid requests stay in a tenth of the runs, but in all runs of edition 0.7 or with `bad-requests`', () => {
  const keeping = (edition: EditionName, word: string): number => {
    const world = worldAfter(`edition ${edition}; cluster of 1`);
    const seeds = Array.from({ length: 1_000 }, (_, number) => `1.${number}`);
    return seeds.filter((seed) => !avoidsInvalidRequests(seed, [word], world)).length;
  };
  expect(Math.abs(keeping('0.8', 'everything') - 100)).toBeLessThan(30);
  expect([keeping('0.7', 'everything'), keeping('0.8', 'bad-requests')]).toEqual([1_000, 1_000]);
});

test('filtering invalid requests leaves a random run unchanged up to the first such request', () => {
  const linesOf = (invalidRequestsPercent: number, seed: string): string[] => {
    Object.assign(TUNINGS['0.8'], { invalidRequestsPercent });
    const run = new RandomRun({
      seed,
      profile: 'reconfiguration',
      overrides: { ticks: 60 },
      edition: '0.8',
    });
    while (!run.advance(1_000));
    return run.planText().split('\n');
  };
  const whole = { ...TUNINGS['0.8'] };
  onTestFinished(() => void Object.assign(TUNINGS['0.8'], whole));
  const firstDifferences = Array.from({ length: 30 }, (_, seed) => {
    const before = linesOf(100, `${seed}`);
    const now = linesOf(10, `${seed}`);
    return before.find((line, at) => line !== now[at])?.split(' ', 1)[0];
  });
  expect(firstDifferences).toContain(undefined);
  expect(firstDifferences).toContain('campaign');
  const others = [undefined, 'campaign', 'remove', 'demote', 'reconfigure'];
  expect(firstDifferences.filter((word) => !others.includes(word))).toEqual([]);
});

describe('whether a failure is attributed to an invalid request', () => {
  test.each([
    ['only-voters-campaign', 'learner-campaigns', ['candidate', 'told-to-campaign'], [], true],
    ['only-voters-campaign', 'learner-campaigns', ['candidate'], [], false],
    ['one-change-at-a-time', 'no-voters-left', ['last-voter'], [], true],
    ['one-change-at-a-time', 'joint-step-missing', ['no-voters'], [], true],
    ['assertion', 'crash', ['removed all voters'], ['no-voters-requested'], true],
    ['assertion', 'crash', ['removed all voters'], ['one-voter-left'], false],
    ['statement', 'remove 0', ['no-voters'], [], false],
  ])(
    '%s/%s with the facts %j and the details %j: %s',
    (property, rule, facts, details, expected) => {
      expect(followsInvalidRequest({ property, rule, facts, details, after: [] })).toBe(expected);
    },
  );
});
