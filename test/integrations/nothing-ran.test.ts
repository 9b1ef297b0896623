import { expect, onTestFinished, test, vi } from 'vitest';
import type { TestModule } from 'vitest/node';
import { failsIfNothingRan } from '../../integrations/vitest/nothing-ran.ts';

test.each([
  [['skipped', 'skipped'], true],
  [['skipped', undefined], true],
  [['skipped', 'passed'], false],
  [[undefined], false],
])('a run of vitest whose tests have the verdicts %j fails: %s', async (verdicts, fails) => {
  const said = vi.spyOn(console, 'error').mockReturnValue();
  // The exit status of the real process must stay as it is.
  const status = { exitCode: 0 };
  onTestFinished(() => said.mockRestore());
  const tests = verdicts.map((verdict) => ({
    meta: () => ({ whitewater: verdict && { verdict } }),
  }));
  const module = { children: { allTests: () => tests } } as unknown as TestModule;
  vi.stubGlobal('process', status);
  const ended = failsIfNothingRan.onTestRunEnd?.([module], [], 'passed');
  vi.unstubAllGlobals();
  await ended;
  expect([status.exitCode, said.mock.calls.length]).toEqual(fails ? [2, 1] : [0, 0]);
});
