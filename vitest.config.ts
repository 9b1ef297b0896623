import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { TotalsReporter } from './test/project/totals-reporter.ts';

// `--mode long` runs the sweeps that take too long for `npm test`, and `--mode queue` the tests that need Redis.
export default defineConfig(({ mode }) => ({
  test: {
    include: [`test/**/*.${mode === 'long' || mode === 'queue' ? mode : 'test'}.ts`],
    pool: 'threads',
    // Loading the modules anew for each file would take a third of the time.
    isolate: false,
    // All cores: the default leaves one idle, which on two cores is half of them.
    maxWorkers: availableParallelism(),
    allowOnly: false,
    // A slow machine is slow, not wrong. What must end counts ticks and steps.
    testTimeout: 0,
    hookTimeout: 0,
    reporters: ['default', new TotalsReporter()],
  },
}));
