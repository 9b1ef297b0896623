// Bundles the tool behind `--bug`, which is not packed. The bundle includes the packages of an
// engine, because loading their hundreds of files takes longer than planting a bug.

import { rmSync } from 'node:fs';
import { buildSync } from 'esbuild';
import { COMMON } from './library.ts';

/** Replaces the content of a folder, including the tool's cache. Errors: as `buildCommand`. */
export function buildPlanting(outdir: string): void {
  rmSync(outdir, { recursive: true, force: true });
  buildSync({
    ...COMMON,
    entryPoints: ['tools/detection/planting/for-command.ts'],
    format: 'esm',
    splitting: true,
    external: ['esbuild'],
    outdir,
  });
}
