import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { TotalsReporter } from './test/project/totals-reporter.ts';
import { compiledSources } from './test/setup/compiled.ts';
import { filesOf } from './test/setup/files.ts';
import { reaches, TIERS } from './test/setup/sweep.ts';

/** For what is built once and used by all threads. */
const shared = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-tests-')));
process.once('exit', () => rmSync(shared, { recursive: true, force: true }));
// Root can read everything, so some tests run the command as another user.
chmodSync(shared, 0o755);

// The mode is a tier, `queue` for the tests that need Redis, or `guards` for `npm run check`, which
// mixes files of the tiers `fast` and `slow`.
export default defineConfig(({ mode }) => {
  // `.ci/run` raises the tier of `npm test`, because a second command would repeat the fast tests.
  const wanted = mode === 'fast' ? (process.env.WHITEWATER_TESTS ?? mode) : mode;
  const isGuards = mode === 'guards';
  const tier = TIERS.find((name) => name === wanted) ?? (isGuards ? 'fast' : 'slow');
  const recorder = process.env.WHITEWATER_RECORDINGS ? ['test/setup/record-blocks.ts'] : [];
  const hasSweeps = reaches('long', tier);
  const cores = availableParallelism();
  // Only a hang takes this long, even on a slow and busy machine. Tests themselves count ticks and steps.
  const timeout = (hasSweeps ? 20 : 5) * 60_000;
  return {
    plugins: [compiledSources(join(shared, 'compiled-sources'))],
    test: {
      ...(mode === 'queue'
        ? { include: ['test/**/*.queue.ts'] }
        : filesOf(isGuards ? 'slow' : tier)),
      globalSetup: 'test/setup/whole-run.ts',
      setupFiles: [...recorder, 'test/setup/each-file.ts'],
      snapshotSerializers: ['test/setup/snapshots.ts'],
      env: { WHITEWATER_SHARED: shared, WHITEWATER_TIER: tier },
      server: { deps: { external: [/\/compiled-sources\//, /\.mjs$/] } },
      pool: 'threads',
      // Loading the modules anew for each file would take a third of the time.
      isolate: false,
      // V8 compiles the simulator for each worker anew, which only sweeps repay. The other cores are for
      // that compiler, and for the processes that tests start. One more worker runs while another waits.
      maxWorkers: hasSweeps || mode === 'queue' ? cores : (cores >> 1) + 1,
      allowOnly: false,
      testTimeout: timeout,
      hookTimeout: timeout,
      reporters: ['default', new TotalsReporter()],
    },
  };
});
