// The example of `examples/embedding`, bundled with the present sources.

import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll } from 'vitest';

/** The folder with the bundled example. */
export const home = join(tmpdir(), `whitewater-hosts-${randomUUID()}`);

/** Builds the example for the tests of the calling file. */
export function useExample(): void {
  beforeAll(async () => {
    mkdirSync(home);
    writeFileSync(join(home, 'package.json'), '{ "type": "module" }');
    const names = ['run', 'server', 'operator'];
    await build({
      entryPoints: names.map((name) => `examples/embedding/${name}.js`),
      outdir: home,
      bundle: true,
      splitting: true,
      platform: 'node',
      format: 'esm',
      alias: { 'whitewater/node': resolve('integrations/node/cluster/index.ts') },
    });
  });
  afterAll(() => rmSync(home, { recursive: true, force: true }));
}
