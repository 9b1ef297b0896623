import { expect, test } from 'vitest';
import type { Measurement } from '../../tools/bench/measurement.ts';
import { renderReport, spreadOf, summarize } from '../../tools/bench/report.ts';

const measured = (committed: number, seconds: number): Measurement => ({
  ticks: 1000,
  committed,
  messages: 16_000,
  seconds,
  blocks: Array<number>(10).fill(seconds / 10),
});

test.each([
  [[3], { median: 3, min: 3, max: 3 }],
  [[30, 1, 2], { median: 2, min: 1, max: 30 }],
  [[4, 1, 3, 2], { median: 2.5, min: 1, max: 4 }],
])('the spread of %j', (values, spread) => {
  expect(spreadOf(values)).toEqual(spread);
});

test('ratios compare what was measured in the same round', () => {
  const series = [
    { name: 'ours', measurements: [measured(1000, 0.1), measured(1000, 0.5)] },
    { name: 'theirs', measurements: [measured(1000, 0.2), measured(1000, 1)] },
  ];
  const [ours, theirs] = summarize(series);
  expect(ours.committedPerSecond).toEqual({ median: 6000, min: 2000, max: 10_000 });
  expect(ours.ratio).toEqual({ median: 1, min: 1, max: 1 });
  expect(theirs.ratio).toEqual({ median: 2, min: 2, max: 2 });
});

test('the undisturbed rate goes by the fastest fifth of the blocks', () => {
  const blocks = [9, 9, 0.75, 9, 9, 9, 0.25, 9, 9, 9];
  const [ours] = summarize([{ name: 'ours', measurements: [{ ...measured(1000, 73), blocks }] }]);
  expect(ours.undisturbedPerSecond).toBe(200);
});

test('the report has a line per contender', () => {
  const series = [
    { name: 'ours', measurements: [measured(1000, 0.1)] },
    { name: 'theirs', measurements: [measured(1000, 0.2)] },
  ];
  expect(renderReport(summarize(series), { rounds: 1, ticks: 1000 }).split('\n').slice(4)).toEqual([
    'ours          10.0k   1.00  10.0k (10.0k..10.0k)  1.00 (1.00..1.00)      160.0k',
    'theirs         5.0k   2.00     5.0k (5.0k..5.0k)  2.00 (2.00..2.00)       80.0k',
  ]);
});
