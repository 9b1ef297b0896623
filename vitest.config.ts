import { chmodSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { defineConfig } from 'vitest/config';
import { TotalsReporter } from './test/project/totals-reporter.ts';
import { compiledSources } from './test/setup/compiled.ts';
import { IS_FULL } from './test/setup/sweep.ts';

/** For what is built once and used by all threads. */
const shared = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-tests-')));
process.once('exit', () => rmSync(shared, { recursive: true, force: true }));
// Root can read everything, so some tests run the command as another user.
chmodSync(shared, 0o755);

/** The dearest files of `--mode long`, for which plain `.ci/run` has no time. */
const ONLY_IN_FULL = [
  // Tools that only measure Whitewater.
  'test/{real-bugs/command,zoo/zoo}.long.ts',
  // Huge or random input.
  'test/{cli/trace,dsl/garbage,history/garbage}.long.ts',
  // The coverage of random runs.
  'test/{cli/fuzz/session,fuzz/situations}.long.ts',
  // `npm test` has smaller forms of these.
  'test/{explore/explore,scenarios/scenarios,web/fork}.long.ts',
  'test/cli/{adapter-output,check-adapter,terminal}.test.ts',
  'test/{designs/client-and-host,dsl/garbage,fuzz/shrink,protocol/round-trips}.test.ts',
];

/** `--mode long` runs the whole sweeps, and `--mode queue` the tests that need Redis. */
function filesFor(mode: string): string[] {
  if (mode === 'queue') return ['test/**/*.queue.ts'];
  const tests = 'test/**/*.test.ts';
  if (mode !== 'long') return [tests];
  // A sample leaves out the sweeps that `npm test` has sampled, except those over the planted bugs.
  const hasSweep = (file: string): boolean =>
    readFileSync(file, 'utf8').includes(
      !IS_FULL && !file.startsWith('test/bugs/') ? 'IS_LONG' : '/sweep.ts',
    );
  const ignore = ['**/node_modules', ...(IS_FULL ? [] : ONLY_IN_FULL)];
  return [
    ...globSync('test/**/*.long.ts', { ignore }),
    ...globSync(tests, { ignore }).filter(hasSweep),
  ];
}

export default defineConfig(({ mode }) => {
  const cores = availableParallelism();
  // Only a hang takes this long, even on a slow and busy machine. Tests themselves count ticks and steps.
  const timeout = (mode === 'long' ? 20 : 5) * 60_000;
  return {
    plugins: [compiledSources(join(shared, 'compiled-sources'))],
    test: {
      include: filesFor(mode),
      globalSetup: 'test/setup/whole-run.ts',
      setupFiles: 'test/setup/each-file.ts',
      snapshotSerializers: ['test/setup/snapshots.ts'],
      env: { WHITEWATER_SHARED: shared, WHITEWATER_SWEEPS: mode === 'long' ? 'whole' : 'sample' },
      server: { deps: { external: [/\/compiled-sources\//, /\.mjs$/] } },
      pool: 'threads',
      // Loading the modules anew for each file would take a third of the time.
      isolate: false,
      // V8 compiles the simulator for each worker anew, which only sweeps repay. The other cores are for
      // that compiler, and for the processes that tests start.
      maxWorkers: mode === 'test' ? Math.max(1, cores >> 1) : cores,
      allowOnly: false,
      testTimeout: timeout,
      hookTimeout: timeout,
      reporters: ['default', new TotalsReporter()],
    },
  };
});
