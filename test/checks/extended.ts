// Builds Whitewater in memory with one more line in its list of rules.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { build, type Plugin } from 'esbuild';

const FOLDER = resolve('sim/checks/rules');

/** The exports of some modules, which share that build. `file`: the source of the rule file that the added line exports. */
export async function withRule<Exports>(
  modules: readonly string[],
  line: string,
  file?: string,
): Promise<Exports> {
  const list = resolve(FOLDER, 'index.ts');
  const adding: Plugin = {
    name: 'add',
    setup(bundler) {
      bundler.onLoad({ filter: /rules.index\.ts$/ }, ({ path }) =>
        path === list ? { contents: readFileSync(list, 'utf8') + line, loader: 'ts' } : undefined,
      );
      if (file === undefined) return;
      const name = line.split("'")[1];
      bundler.onResolve({ filter: new RegExp(`^${name}$`) }, () => ({
        path: name,
        namespace: 'new',
      }));
      bundler.onLoad({ filter: /./, namespace: 'new' }, () => ({
        contents: file,
        loader: 'ts',
        resolveDir: FOLDER,
      }));
    },
  };
  const contents = modules.map((path) => `export * from './${path}';`).join('\n');
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: resolve() },
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    plugins: [adding],
  });
  const module = { exports: {} };
  const load = compileFunction(`'use strict';${outputFiles[0].text}`, ['module', 'require']);
  Reflect.apply(load, undefined, [module, createRequire(import.meta.url)]);
  return module.exports as Exports;
}
