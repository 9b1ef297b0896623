// Links compiled sources into a module graph of their own. Files below the root are new in each graph, so
// engines cannot affect each other. Packages are shared.

import { builtinModules } from 'node:module';
import { posix } from 'node:path';
import type { CompiledModule } from './compile.ts';

export type Namespace = Record<string, unknown>;

/** The packages of the real engine, spelled out so that a bundle of this file includes them. */
const BUNDLED = new Map<string, () => Promise<unknown>>([
  ['@sinclair/typebox', () => import('@sinclair/typebox')],
  ['@sinclair/typebox/compiler', () => import('@sinclair/typebox/compiler')],
  ['@sinclair/typebox/errors', () => import('@sinclair/typebox/errors')],
  ['chevrotain', () => import('chevrotain')],
]);

/** Evaluates `entries` and everything they import. Returns all their exports, and every file of the graph. */
export async function linkModules(
  entries: readonly string[],
  compile: (file: string) => Promise<CompiledModule>,
): Promise<{ readonly namespace: Namespace; readonly files: ReadonlySet<string> }> {
  const graph = new Map<string, CompiledModule>();
  const files = new Set<string>();
  const packages = new Map<string, Namespace>();
  const collect = async (file: string): Promise<void> => {
    if (files.has(file)) return;
    files.add(file);
    const compiled = await compile(file);
    graph.set(file, compiled);
    await Promise.all(
      compiled.imports.map(async (specifier) => {
        if (isRelative(specifier)) await collect(resolveFrom(file, specifier));
        else packages.set(specifier, await importPackage(specifier));
      }),
    );
  };
  await Promise.all(entries.map(collect));
  const loaded = new Map<string, Namespace>();
  const load = (file: string): Namespace => {
    const known = loaded.get(file);
    if (known !== undefined) return known;
    const module = { exports: {} };
    const require = (specifier: string): Namespace | undefined =>
      isRelative(specifier) ? load(resolveFrom(file, specifier)) : packages.get(specifier);
    graph.get(file)?.body(require, module);
    // The compiler exports getters, but engines run faster on plain values.
    const exports = Object.defineProperty({ ...module.exports }, '__esModule', { value: true });
    loaded.set(file, exports);
    return exports;
  };
  return { namespace: Object.assign({}, ...entries.map(load)) as Namespace, files };
}

async function importPackage(specifier: string): Promise<Namespace> {
  if (specifier.startsWith('node:') || builtinModules.includes(specifier)) {
    throw new Error(`an engine must not import ${specifier}, a module of Node's own`);
  }
  const exports: unknown = await (BUNDLED.get(specifier)?.() ?? import(specifier));
  // Marked as a module, because `import()` has already found the default export of a CommonJS package.
  return { ...(exports as Namespace), __esModule: true };
}

function isRelative(specifier: string): boolean {
  return specifier.startsWith('./') || specifier.startsWith('../');
}

function resolveFrom(file: string, specifier: string): string {
  return posix.join(posix.dirname(file), specifier);
}
