// Bundles the command, its threads and the library. The command and the threads are one
// function each: V8 can cache a script but not a module, and inlines more within a function.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { buildLibrary, COMMON, COMPACT } from './library.ts';
import { licencesOf } from './licences.ts';

/** Replaces the content of a folder by the bundles. Errors: throws if a source does not compile. */
export function buildCommand(outdir: string): void {
  rmSync(outdir, { recursive: true, force: true });
  mkdirSync(outdir, { recursive: true });
  const main = functionOf('apps/cli/main.ts');
  writeFileSync(join(outdir, 'main.js'), main.source);
  const inputs = [...main.inputs, ...buildTypeBox(outdir)];
  writeFileSync(join(outdir, 'LICENSES.txt'), licencesOf(COMMON.absWorkingDir, inputs));
  const thread = [
    "import { createRequire } from 'node:module';",
    `const start = ${functionOf('apps/cli/shared/session/session-worker.ts').source};`,
    'export default start(createRequire(import.meta.url), import.meta.url, (name) => import(name)).default;',
  ];
  writeFileSync(join(outdir, 'session-worker.js'), thread.join('\n'));
  buildLibrary(outdir);
}

/**
 * TypeBox has hundreds of files, and loading them takes as long as the rest of a start. So the command
 * and its threads share one bundle of it. Returns the files in that bundle.
 */
function buildTypeBox(outdir: string): string[] {
  const contents = ['', '/compiler', '/errors', '/value']
    .map((part) => `export * as "@sinclair/typebox${part}" from "@sinclair/typebox${part}";`)
    .join('');
  const { metafile } = buildSync({
    ...COMMON,
    ...COMPACT,
    stdin: { contents, resolveDir: COMMON.absWorkingDir },
    outfile: resolve(outdir, 'typebox.cjs'),
    format: 'cjs',
    minify: true,
    metafile: true,
  });
  return Object.keys(metafile.inputs);
}

/** The source of a function that runs a module and returns its exports, and the files in it. */
function functionOf(entry: string): { source: string; inputs: readonly string[] } {
  const { outputFiles, metafile } = buildSync({
    ...COMMON,
    entryPoints: [entry],
    format: 'cjs',
    // A plain run needs none of these.
    external: [
      '@bomb.sh/tab',
      '@sinclair/typebox',
      'bullmq',
      'ioredis',
      'piscina',
      'cli-progress',
      'tinyglobby',
      'shell-quote',
      'vscode-languageserver',
      'vscode-languageserver-textdocument',
    ],
    define: { 'import.meta.url': 'bundleUrl' },
    ...COMPACT,
    metafile: true,
    write: false,
  });
  const body = outputFiles[0].text
    // A script from V8's cache cannot import by itself.
    .replace(/\bawait\s+import\(/g, 'await importModule(')
    .replace(
      /\brequire\(\s*("@sinclair\/typebox[\w/]*")\s*\)/g,
      'require("node:module").createRequire(bundleUrl)("./typebox.cjs")[$1]',
    )
    // With one such character, the whole source would take twice the memory.
    .replace(/[\u0080-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return {
    source: `(function (require, bundleUrl, importModule) {'use strict'; const module = {};\n${body}return module.exports;\n})`,
    inputs: Object.keys(metafile.inputs),
  };
}
