// Compiles the sources once for a test run, so that Node loads them itself. Through vitest, every use of an
// import is a call of a getter, and every new thread would strip their types again. Only the test files go through vitest.

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type OutputFile } from 'esbuild';
import { globSync } from 'tinyglobby';
import type { Plugin } from 'vitest/config';

const ROOT = resolve(import.meta.dirname, '../..');
const SOURCES = ['index.ts', '{api,apps,core,dsl,fuzz,integrations,sim,test,tools}/**/*.ts'];
const OTHERS = ['**/node_modules', '**/*.{d,test,queue}.ts'];
/** The time that esbuild takes for each file grows with the number of files in the build. */
const FILES_PER_BUILD = 100;
/** Relative imports, as esbuild prints them. */
const IMPORT = /^((?:import|export|\}) (?:.*from )?"\.[^"]*)\.ts";$/gm;
const LATE_IMPORT = /(\bimport\("\.[^"]*)\.ts"\)/g;
const COMPUTED_IMPORT = /\/\* @vite-ignore \*\/(\s*)([\w.]+)/g;

/** Makes tests import the sources from `folder`. Does nothing in watch mode, in which sources change. */
export function compiledSources(folder: string): Plugin {
  // esbuild is written in Go, and spends less time on garbage with this.
  process.env.GOGC ??= '400';
  const files = new Set(
    globSync(SOURCES, { cwd: ROOT, ignore: OTHERS }).map((file) => resolve(ROOT, file)),
  );
  let compiling: Promise<void> | undefined;
  return {
    name: 'compiled-sources',
    enforce: 'pre',
    configureVitest({ vitest }) {
      if (vitest.config.watch) files.clear();
    },
    async resolveId(id, importer) {
      if (importer === undefined || !id.startsWith('.')) return undefined;
      const file = resolve(dirname(importer), id);
      if (!files.has(file)) return undefined;
      await (compiling ??= compile([...files], folder));
      return join(folder, relative(ROOT, file)).replace(/\.ts$/, '.js');
    },
  };
}

async function* outputsOf(files: string[], folder: string): AsyncIterable<OutputFile> {
  for (let at = 0; at < files.length; at += FILES_PER_BUILD) {
    const entryPoints = files.slice(at, at + FILES_PER_BUILD);
    const { outputFiles } = await build({
      ...{ entryPoints, outbase: ROOT, outdir: folder, write: false },
      ...{ format: 'esm', target: 'node26', sourcemap: 'linked', sourcesContent: false },
      // A line for `placeOf`.
      banner: { js: ';' },
    });
    yield* outputFiles;
  }
}

async function compile(files: string[], folder: string): Promise<void> {
  const [from, to] = [ROOT, folder].map((path) => JSON.stringify(pathToFileURL(path).href));
  for await (const { path, text } of outputsOf(files, folder)) {
    mkdirSync(dirname(path), { recursive: true });
    const source = join(ROOT, relative(folder, path)).replace(/\.js$/, '.ts');
    const code = text
      .replace(IMPORT, '$1.js";')
      .replace(LATE_IMPORT, '$1.js")')
      .replace(
        COMPUTED_IMPORT,
        (_, gap: string, url: string) =>
          `${gap}${url}.replace(${from}, ${to}).replace(/\\.ts$/, ".js")`,
      );
    writeFileSync(path, path.endsWith('.map') ? text : placeOf(source, text) + code);
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
}

/** Code that lets a module find the files beside its source. Only its threads start from compiled files. */
function placeOf(source: string, text: string): string {
  if (!text.includes('import.meta') || text.includes('threadEntryUrl(')) return '';
  const place = { url: pathToFileURL(source).href, dirname: dirname(source) };
  return `Object.assign(import.meta, ${JSON.stringify(place)})`;
}
