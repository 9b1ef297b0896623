// For `npm run check:guards`: records which blocks of the sources a test file executes, and what
// the file costs. V8 counts only this thread, so code in other threads and processes is missing.

import { writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { join, relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { guardOf, isFastTest, WITH_SLOW } from '../../tools/check/guards.ts';
import type { Recording } from '../../tools/check/recording.ts';

// Vitest loads this module again for each test file of the thread.
const thread = globalThis as { coverageSession?: Session };
const session = (thread.coverageSession ??= await startCoverage());
const began = { cpu: process.cpuUsage(), time: performance.now() };
const test = relative('.', expect.getState().testPath ?? '').replaceAll('\\', '/');

afterAll(async () => {
  const { user, system } = process.cpuUsage(began.cpu);
  // The CPU time leaves out child processes, and the elapsed time includes the machine's other work.
  const seconds = Math.max((user + system) / 1e6, (performance.now() - began.time) / 1500);
  const { result } = await session.post('Profiler.takePreciseCoverage');
  const ranges: Recording['ranges'] = {};
  for (const { url, functions } of result) {
    const [, source] = /\/compiled-sources\/(?!test\/)(.+)\.js$/.exec(url) ?? [];
    if (source === undefined) continue;
    ranges[`${source}.ts`] = functions
      // A module's own code runs only for the first test file that imports it.
      .filter((each) => each.ranges[0].startOffset > 0)
      .flatMap((each) => each.ranges)
      .map(({ startOffset, endOffset, count }) => [startOffset, endOffset, count]);
  }
  const hasSlowTests = isFastTest(test) && process.env.WHITEWATER_TIER === 'slow';
  const guard = guardOf(test) + (hasSlowTests ? WITH_SLOW : '');
  const file = join(process.env.WHITEWATER_RECORDINGS ?? '', `${encodeURIComponent(guard)}.json`);
  writeFileSync(file, JSON.stringify({ guard, seconds, ranges } satisfies Recording));
});

async function startCoverage(): Promise<Session> {
  const started = new Session();
  started.connect();
  await started.post('Profiler.enable');
  await started.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  return started;
}
