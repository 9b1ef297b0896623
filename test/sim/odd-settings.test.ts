// Unusual but valid settings neither make a healthy cluster fail nor hide a broken one.

import { expect, it } from 'vitest';
import { oddScenario } from '../../tools/false-alarms/odd-settings.ts';
import { oddRun } from '../../tools/false-alarms/sweep.ts';
import { runWithBrokenTimers } from '../dsl/helpers.ts';

const NUMBERS = Array.from({ length: 100 }, (_, offset) => offset + 1);

it('a healthy cluster passes with any settings', () => {
  expect(NUMBERS.map(oddRun).filter(({ alarm }) => alarm !== null)).toEqual([]);
});

it('a cluster that elects no leader fails with most settings', () => {
  const stalled = NUMBERS.filter((number) => {
    // Random faults would order campaigns.
    const text = oddScenario(number).text.replace(/^run random.*/m, '');
    return runWithBrokenTimers(text).verdict === 'stalled';
  });
  expect(stalled.length).toBeGreaterThan(NUMBERS.length / 2);
});
