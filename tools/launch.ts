// Bundles `tools/FOLDER/main.ts` and runs it: `node tools/launch.ts FOLDER [ARGUMENT…]`.
// The simulator is faster as one bundle, and the tool's adapters and threads need no loader.

import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { basename } from 'node:path';
import { buildSync } from 'esbuild';
import { globSync } from 'tinyglobby';

/** The connection to an adapter looks for these files beside the bundle. */
const HELPERS = ['apps/system/adapter/guard.js', 'apps/system/adapter/relay.js'];

const NODE_FLAGS: Partial<Record<string, readonly string[]>> = {
  'detection/mechanical-mutants': ['--max-semi-space-size=64'],
};

const [folder = '', ...words] = process.argv.slice(2);
const outdir = `.whitewater/${basename(folder)}`;

try {
  buildSync({
    entryPoints: [
      `./tools/${folder}/main.ts`,
      ...globSync(`tools/${folder}/{adapter,*-worker}.ts`),
      ...HELPERS,
    ],
    entryNames: '[name]',
    outdir,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'esm',
    packages: 'external',
    logLevel: 'warning',
  });
} catch (error) {
  // esbuild has already printed the errors of a failed build.
  if (error instanceof Error && 'errors' in error) process.exit(2);
  throw error;
}

const flags = NODE_FLAGS[folder] ?? [];
const tool = spawn(process.execPath, [...flags, `${outdir}/main.js`, ...words], {
  stdio: 'inherit',
});
// The terminal sends Ctrl-C to the tool too, so the launcher only waits for it to clean up.
process.on('SIGINT', () => undefined);
process.on('SIGTERM', () => tool.kill());
tool.on('exit', (status, signal) => {
  process.exitCode = signal === null ? (status ?? 1) : 128 + constants.signals[signal];
});
