// Files to tests: read, parse, pick.

import type { ParsedFile, TestCase } from '../../../dsl/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { noTests, UsageError } from '../../system/exit.ts';
import { filesOrInput, type FoundFile, theFile } from '../../system/files/collect.ts';
import { portFor } from '../../system/files/port.ts';
import { type FileText, readText } from '../../system/files/read.ts';
import { brokenSeal } from '../../system/files/seal.ts';
import type { Host } from '../../system/host.ts';
import { shellQuoted } from '../../../sim/view/index.ts';
import { reporterOn } from '../report/create.ts';

/** A file that was read and parsed; it may still have errors. */
export interface LoadedFile {
  readonly file: FoundFile;
  readonly parsed: ParsedFile;
  /** What `use` lines were refused, in sentences. */
  readonly refusals: readonly string[];
}

/** A file's contents, or the sentence why there are none. */
export type Loaded =
  | { readonly ok: true; readonly loaded: LoadedFile }
  | { readonly ok: false; readonly problem: string };

/** Reads and parses a file. Never throws for what the file is like. */
export function loadFile(engine: Engine, file: FoundFile, folder: string): Loaded {
  const read: FileText =
    file.text === undefined ? readText(file.path, file.shown) : { ok: true, text: file.text };
  if (!read.ok) return read;
  const port = portFor(file, folder);
  const plain = engine.parseFile(file.shown, read.text, port);
  const parsed = {
    ...plain,
    diagnostics: plain.diagnostics.concat(brokenSeal(file.shown, read.text) ?? []),
  };
  return { ok: true, loaded: { file, parsed, refusals: port.refusals } };
}

/** A file with tests that can run. Prints what is wrong with it. Errors: a `UsageError` if nothing can run. */
export function loadTests(engine: Engine, file: FoundFile, host: Host): LoadedFile {
  const read = loadFile(engine, file, host.folder);
  if (!read.ok) throw new UsageError(read.problem);
  const { parsed, refusals } = read.loaded;
  if (parsed.diagnostics.length + refusals.length > 0) {
    reporterOn(host.err, 'text', engine).diagnosed(parsed, refusals);
  }
  if (hasErrors(parsed)) throw new UsageError(`${file.shown} has errors, so its tests cannot run`);
  if (parsed.tests.length === 0) throw noTests([file.shown]);
  return read.loaded;
}

/** Whether a file has errors, so that none of its tests can run. */
export function hasErrors(parsed: ParsedFile): boolean {
  return parsed.diagnostics.some((diagnostic) => diagnostic.severity === 'error');
}

/** The tests that were asked for, by line and by name. Errors: a `UsageError` for a line without a test. */
export function pickTests({ file, parsed }: LoadedFile, grep = ''): TestCase[] {
  const { tests } = parsed;
  const called = file.lines?.flatMap((line) => testsAt(parsed, line)) ?? tests;
  // Case does not count; nameless tests are found by their file.
  const wanted = grep.toLowerCase();
  const isWanted = (test: TestCase): boolean =>
    called.includes(test) && `${test.file} ${test.name}`.toLowerCase().includes(wanted);
  return tests.filter(isWanted);
}

/** The test that contains a line, or all that its `for` lines make of it. */
function testsAt({ path, tests, text }: ParsedFile, line: number): readonly TestCase[] {
  const begin = tests.findLast((test) => test.line <= line)?.line;
  if (begin !== undefined && line <= text.split('\n').length) {
    return tests.filter((test) => test.line === begin);
  }
  if (tests.length === 0) throw noTests([path]);
  throw new UsageError(`${path} has no test at line ${line}`, 'the tests are:', ...listOf(tests));
}

/** Tests that a message lists. */
const LISTED_MAX = 12;

/** Tests as lines of a hint, each with the place to type. */
export function listOf(tests: readonly TestCase[]): string[] {
  const lines = tests
    .slice(0, LISTED_MAX)
    .map(({ file, line, name }) => `  ${shellQuoted(`${file}:${line}`)}  ${name}`);
  const more = tests.length - lines.length;
  return more > 0 ? [...lines, `  … and ${more} more`] : lines;
}

/** The tests that FILE, FILE:LINE or `-` names, and all tests of that file. Errors: a `UsageError` if there is none. */
export async function chosenTests(
  typed: string,
  grep: string | undefined,
  engine: Engine,
  host: Host,
): Promise<{ readonly tests: readonly TestCase[]; readonly all: readonly TestCase[] }> {
  const [input] = typed === '-' ? await filesOrInput([typed], host) : [];
  const loaded = loadTests(engine, input ?? (await theFile(typed, host.folder)), host);
  const [tests, all] = [pickTests(loaded, grep), loaded.parsed.tests];
  if (tests.length > 0) return { tests, all };
  const mistake = `no test's name contains ${JSON.stringify(grep)}`;
  throw new UsageError(mistake, 'the tests are:', ...listOf(all));
}
