import { expect, it } from 'vitest';
import { isBriefSession, usefulJobs } from '../../../apps/cli/shared/session/useful-jobs.ts';

const work = (runs: number, jobs: number, more = {}) => ({
  ...{ jobs, range: { from: 0, to: runs }, timeMs: Infinity, overrides: {} },
  ...more,
});

it.each([
  ['a short session leaves a core to the compiler', work(600, 2), 2, 1],
  ['a long one uses both', work(4_000, 2), 2, 2],
  ['so does one with long runs', work(100, 2, { overrides: { ticks: 20_000 } }), 2, 2],
  ['so does one behind an adapter', work(100, 2, { adapter: 'etcd' }), 2, 2],
  ['so does one of a minute', work(Infinity, 2, { timeMs: 60_000 }), 2, 2],
  ['but not one of three seconds', work(Infinity, 2, { timeMs: 3_000 }), 2, 1],
  ['jobs that have spare cores are all used', work(600, 2), 8, 2],
  ['a short session uses half of many cores', work(1_000, 16), 16, 8],
  ['one core makes runs', work(10, 1), 1, 1],
])('%s', (_, given, cores, jobs) => {
  expect(usefulJobs(given, cores)).toBe(jobs);
});

it.each([
  ['the default campaign is brief', work(1_000, 2), true],
  ['one of many runs is not', work(4_000, 2), false],
  ['nor one of a minute', work(Infinity, 2, { timeMs: 60_000 }), false],
])('%s', (_, given, expected) => {
  expect(isBriefSession(given)).toBe(expected);
});
