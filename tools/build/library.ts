// Bundles what programs import, and the helpers that the command starts. They share their chunks, so
// the package has the simulator once for all of them, and vitest loads a few files for each test file.

import { resolve } from 'node:path';
import { type BuildOptions, buildSync } from 'esbuild';

export const COMMON = {
  absWorkingDir: resolve(import.meta.dirname, '../..'),
  bundle: true,
  platform: 'node',
  target: 'node20',
  alias: { chevrotain: './node_modules/chevrotain/lib/chevrotain.min.mjs' },
  logLevel: 'warning',
} satisfies BuildOptions;

/** Errors: throws if a source does not compile. */
export function buildLibrary(outdir: string): void {
  buildSync({
    ...COMMON,
    entryPoints: {
      index: 'index.ts',
      core: 'api/public/core.ts',
      client: 'api/public/client.ts',
      sim: 'api/public/sim.ts',
      dsl: 'api/public/dsl.ts',
      fuzz: 'api/public/fuzz.ts',
      node: 'integrations/node/index.ts',
      vitest: 'integrations/vitest/index.ts',
      'vitest-runtime': 'integrations/vitest/runtime.ts',
      guard: 'apps/system/adapter/guard.js',
      relay: 'apps/system/adapter/relay.js',
      'pool-process': 'apps/system/workers/pool-process.ts',
    },
    format: 'esm',
    splitting: true,
    packages: 'external',
    outdir,
  });
}
