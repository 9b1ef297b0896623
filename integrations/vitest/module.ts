// Turns a scenario file into a test module. The module contains the file as JSON, so nothing in the file can become code. Each
// `test` call has a line of its own, which is mapped to the test's line in the file.

import { resolve } from 'node:path';
import type { Diagnostic, ParsedFile } from '../../dsl/index.ts';
import type { FileSetup } from './runtime.ts';
import { type LineMap, lineMap } from './source-map.ts';

/** The import path of the runtime. */
export const RUNTIME = 'virtual:whitewater/runtime';

/** Marks the import of a used file. The imported module is empty, but tells vitest about the file. */
export const USED = '?whitewater-used';

/** The key under which the plugin provides the time at which a run of vitest began. */
export const STARTED = 'whitewater:started';

/** A module and its source map. */
export interface TestModule {
  readonly code: string;
  readonly map: LineMap;
}

/** What a module is made of. */
export interface ModuleParts {
  /** Absolute path of the file. */
  readonly path: string;
  readonly parsed: ParsedFile;
  /** Sentences about files that could not be used. */
  readonly refusals: readonly string[];
  readonly setup: Omit<FileSetup, 'path' | 'sources'>;
}

interface Line {
  readonly code: string;
  /** The line of the scenario file that it stands for; null if there is none. */
  readonly line: number | null;
}

/** The module of a parsed file: one test for each test of the file, or a failing test for each error. */
export function testModule({ path, parsed, refusals, setup }: ModuleParts): TestModule {
  const file: FileSetup = { ...setup, path: parsed.path, sources: [...parsed.sources] };
  const lines: Line[] = [
    { code: `import { inject, test } from 'vitest';`, line: null },
    { code: `import { raftFile } from ${literal(RUNTIME)};`, line: null },
    {
      code: `const file = raftFile(${literal(file)}, () => inject(${literal(STARTED)}));`,
      line: null,
    },
    ...importsOf(parsed, setup.folder),
    ...parsed.diagnostics.map((diagnostic) => diagnosticLine(diagnostic, parsed.path, refusals)),
    ...parsed.tests.map(({ name, line, index }) => ({
      code: `test(${literal(name)}, { timeout: 0 }, ({ task, signal, skip }) => file.run(${index}, task, signal, skip));`,
      line,
    })),
  ];
  if (parsed.diagnostics.every(isWarning) && parsed.tests.length === 0) {
    lines.push({ code: `test.skip('only definitions for other files');`, line: 1 });
  }
  return assembled(path, parsed.text, lines);
}

/** Vitest runs a test again when its imports change, and shows code frames only for files it knows. */
function importsOf({ path, sources }: ParsedFile, folder: string): Line[] {
  return [...sources.keys()]
    .map((used) => resolve(folder, used))
    .filter((used) => used !== resolve(folder, path) && !/[?#%]/.test(used))
    .map((used) => ({ code: `import ${literal(`${used}${USED}`)};`, line: null }));
}

/** The module of a file that cannot be read or run: a failing test that says why. */
export function unreadableModule(path: string, problem: string, hint?: string): TestModule {
  const place = { file: path, span: { line: 1, column: 1 }, message: problem, hint };
  return assembled(path, '', [
    { code: `import { test } from 'vitest';`, line: null },
    { code: `import { mistake } from ${literal(RUNTIME)};`, line: null },
    { code: `test(${literal(problem)}, () => mistake(${literal(place)}));`, line: 1 },
  ]);
}

function diagnosticLine(diagnostic: Diagnostic, path: string, refusals: readonly string[]): Line {
  const { file, span, message } = diagnostic;
  const line = file === path ? span.line : 1;
  if (isWarning(diagnostic)) return { code: `file.warn(${literal(diagnostic)});`, line };
  const place = file === path ? `line ${span.line}` : `${file}:${span.line}`;
  const mistake = { ...diagnostic, refusals };
  return {
    code: `test(${literal(`${place}: ${message}`)}, () => file.mistake(${literal(mistake)}));`,
    line,
  };
}

function isWarning({ severity }: Diagnostic): boolean {
  return severity === 'warning';
}

function assembled(path: string, text: string, lines: readonly Line[]): TestModule {
  const map = lineMap(
    path,
    text,
    lines.map(({ line }) => line),
  );
  return { code: `${lines.map(({ code }) => code).join('\n')}\n`, map };
}

/** A value as source code. `<` is escaped, too, so that the module is safe in a web page. */
function literal(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}
