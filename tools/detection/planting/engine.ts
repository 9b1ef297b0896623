// Engines built from the sources, as they are or with a bug in them. An engine is what dsl/index.ts and
// fuzz/index.ts export, on a core, a simulator, a language and a generator of its own.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type * as Core from '../../../core/index.ts';
import type * as Language from '../../../dsl/index.ts';
import type * as Fuzzing from '../../../fuzz/index.ts';
import { BugError, type Bug } from './bug.ts';
import type { CodeCache } from './code-cache.ts';
import { type CompiledModule, compileModule } from './compile.ts';
import { editSources } from './edits.ts';
import { linkModules } from './loader.ts';

/** What `dsl/index.ts` and `fuzz/index.ts` export. Its classes are its own: do not mix values of two engines. */
export type PlantedEngine = typeof Language & typeof Fuzzing;

const ENTRIES = ['dsl/index.ts', 'fuzz/index.ts'] as const;
/** Tells an engine that it has a bug, but not which. */
const MARKER = { file: 'sim/common/planted.ts', text: 'export const IS_PLANTED = true;' };

/**
 * The engine with `bug` in it. Throws a `BugError` when an edit does not match exactly once, leaves
 * text that does not parse, or is in a file that the engine does not use.
 */
export async function plantBug(
  bug: Bug,
  sourceRoot = findSourceRoot(),
  cache?: CodeCache,
): Promise<PlantedEngine> {
  const edited = plantedSources(bug, sourceRoot);
  try {
    return await build<PlantedEngine>(ENTRIES, sourceRoot, edited, bug.id, cache);
  } catch (error) {
    if (error instanceof BugError) throw error;
    // Sources that were edited may throw anything while they are loaded.
    const reason = error instanceof Error ? error.message : String(error);
    throw new BugError(bug.id, [`the engine does not load with it: ${reason}`]);
  }
}

/** Only the core with `bug` in it, to run behind an adapter. Errors: as `plantBug`. */
export async function plantInCore(bug: Bug, sourceRoot = findSourceRoot()): Promise<typeof Core> {
  return build(['core/index.ts'], sourceRoot, plantedSources(bug, sourceRoot), bug.id);
}

/** Only the file `entry` and its imports, with `bug` in them. Errors: as `plantBug`. */
export async function plantIn<Exports>(entry: string, bug: Bug): Promise<Exports> {
  const sourceRoot = findSourceRoot();
  return build([entry], sourceRoot, plantedSources(bug, sourceRoot), bug.id);
}

/** The files that differ in an engine with `bug`, by their path from the root. Errors: as `editSources`. */
export function plantedSources(bug: Bug, sourceRoot: string): ReadonlyMap<string, string> {
  const edited = editSources(bug, (file) => readSource(sourceRoot, file));
  return new Map([[MARKER.file, MARKER.text], ...edited]);
}

/** The engine without a bug, built the same way. */
export async function loadCleanEngine(sourceRoot = findSourceRoot()): Promise<PlantedEngine> {
  return build(ENTRIES, sourceRoot, new Map());
}

/**
 * The folder above this file that holds the sources. Throws where only the compiled package is
 * installed.
 */
export function findSourceRoot(from = dirname(fileURLToPath(import.meta.url))): string {
  for (let folder = from; ; folder = dirname(folder)) {
    if (existsSync(join(folder, 'package.json'))) {
      if (ENTRIES.every((entry) => existsSync(join(folder, entry)))) return folder;
      break;
    }
    if (folder === dirname(folder)) break;
  }
  throw new Error(
    "planting bugs needs Whitewater's sources (core/, sim/, dsl/, fuzz/), which the installed package " +
      'does not carry: use a clone of the repository',
  );
}

/** Compiled files by their path and text, because most of them are the same in every engine. */
const compiled = new Map<string, Promise<CompiledModule>>();

async function build<Exports>(
  entries: readonly string[],
  root: string,
  edited: ReadonlyMap<string, string>,
  bug = '',
  cache?: CodeCache,
): Promise<Exports> {
  const compile = async (file: string): Promise<CompiledModule> => {
    const edits = edited.get(file);
    if (edits !== undefined) {
      return compileModule(file, edits, cache).catch((error: Error) => {
        throw new BugError(bug, [`its edits do not compile: ${error.message}`]);
      });
    }
    const text = readSource(root, file);
    if (text === undefined) throw new Error(`there is no ${file} in ${root}`);
    const key = `${file}\n${text}`;
    const known = compiled.get(key) ?? compileModule(file, text, cache);
    compiled.set(key, known);
    return known;
  };
  const { namespace, files } = await linkModules(entries, compile);
  const unused = [...edited.keys()].filter((file) => file !== MARKER.file && !files.has(file));
  if (unused.length > 0) {
    const problems = unused.map(
      (file) => `${file} is edited, but no file of the engine imports it`,
    );
    throw new BugError(bug, problems);
  }
  return namespace as Exports;
}

function readSource(root: string, file: string): string | undefined {
  try {
    // A checkout with other line ends must not make a `find` of several lines miss.
    return readFileSync(join(root, file), 'utf8').replaceAll('\r\n', '\n');
  } catch {
    return undefined;
  }
}
