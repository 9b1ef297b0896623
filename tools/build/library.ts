// Bundles what programs import, and the helpers that the command starts. They share their chunks, so
// the package has the simulator once for all of them, and vitest loads a few files for each test file.

import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type BuildOptions, buildSync, transformSync } from 'esbuild';

export const COMMON = {
  absWorkingDir: resolve(import.meta.dirname, '../..'),
  bundle: true,
  platform: 'node',
  target: 'node26',
  // These packages have many files, of which we need few. With a path, every bundle takes those in.
  alias: {
    chevrotain: './node_modules/chevrotain/lib/chevrotain.min.mjs',
    diff: './node_modules/diff/libesm/diff/array.js',
    'jsonc-parser': './node_modules/jsonc-parser/lib/esm/main.js',
    '@exodus/bytes': './node_modules/@exodus/bytes',
  },
  logLevel: 'warning',
} satisfies BuildOptions;

/** A quarter less. Names stay, so that a stack can be read. */
export const COMPACT = { minifyWhitespace: true, lineLimit: 200 } satisfies BuildOptions;

/** Errors: throws if a source does not compile. */
export function buildLibrary(outdir: string): void {
  const { outputFiles } = buildSync({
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
      'build-guard': 'apps/system/code/build-guard.js',
      relay: 'apps/system/adapter/relay.js',
      'pool-process': 'apps/system/workers/pool-process.ts',
    },
    format: 'esm',
    splitting: true,
    packages: 'external',
    outdir,
    write: false,
  });
  for (const { path, text } of outputFiles) {
    // Without that comment, Vite warns in a project that links to a clone.
    writeFileSync(path, text.includes('@vite-ignore') ? text : transformSync(text, COMPACT).code);
  }
}
