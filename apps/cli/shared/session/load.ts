// Reads and parses scenario files, and picks the tests that the command line selects.

import type { ParsedFile, TestCase } from '../../../../dsl/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { noTestsError, UsageError } from '../../../system/common/exit.ts';
import {
  collectFilesOrStdin,
  type InputFile,
  findExactlyOneFile,
} from '../../../system/files/collect.ts';
import { createConfinedFileReader } from '../../../system/files/port.ts';
import { readText } from '../../../system/files/read.ts';
import { checksumMismatchWarning, withNeededRelease } from '../../../system/files/seal.ts';
import type { CommandHost, FileReadResult } from '../../../system/common/host.ts';
import { shellQuoted } from '../../../command-line/index.ts';
import { createTextReporter } from '../report/create.ts';

/** A file that was read and parsed; it may still have errors. */
export interface LoadedFile {
  readonly file: InputFile;
  readonly parsed: ParsedFile;
  /** A sentence for each `use` line that was not allowed to read its file. */
  readonly refusals: readonly string[];
}

/** A parsed file, or the reason why it could not be read. */
export type FileLoadResult =
  | { readonly ok: true; readonly loaded: LoadedFile }
  | { readonly ok: false; readonly problem: string };

/**
 * Reads and parses a file. A missing or invalid file is returned as a problem, and never thrown.
 */
export function loadFile(engine: Engine, file: InputFile, folder: string): FileLoadResult {
  const read: FileReadResult =
    file.text === undefined ? readText(file.path, file.shown) : { ok: true, text: file.text };
  if (!read.ok) return read;
  const port = createConfinedFileReader(file, folder);
  const plain = engine.parseFile(file.shown, read.text, port);
  const parsed = {
    ...plain,
    diagnostics: withNeededRelease(
      file.shown,
      read.text,
      plain.diagnostics.concat(checksumMismatchWarning(file.shown, read.text) ?? []),
    ),
  };
  return { ok: true, loaded: { file, parsed, refusals: port.refusals } };
}

/** Loads a file, and prints its diagnostics. Throws a `UsageError` if it has errors or no tests. */
export function loadTests(engine: Engine, file: InputFile, host: CommandHost): LoadedFile {
  const read = loadFile(engine, file, host.folder);
  if (!read.ok) throw new UsageError(read.problem);
  const { parsed, refusals } = read.loaded;
  if (parsed.diagnostics.length + refusals.length > 0) {
    createTextReporter(host.err, engine).diagnosed(parsed, refusals);
  }
  if (hasErrors(parsed)) throw new UsageError(`${file.shown} has errors, so its tests cannot run`);
  if (parsed.tests.length === 0) throw noTestsError([file.shown]);
  return read.loaded;
}

/** Whether a file has errors, so that none of its tests can run. */
export function hasErrors(parsed: ParsedFile): boolean {
  return parsed.diagnostics.some((diagnostic) => diagnostic.severity === 'error');
}

/**
 * The tests that `FILE:LINE` and `--grep` select. Throws a `UsageError` for a line without a test.
 */
export function pickTests({ file, parsed }: LoadedFile, grep = ''): TestCase[] {
  const { tests } = parsed;
  const called = file.lines?.flatMap((line) => testsAtLine(parsed, line)) ?? tests;
  // `--grep` ignores case, and also matches the file's path, so that unnamed tests can be selected.
  const wanted = grep.toLowerCase();
  const isWanted = (test: TestCase): boolean =>
    called.includes(test) && `${test.file} ${test.name}`.toLowerCase().includes(wanted);
  return tests.filter(isWanted);
}

/** The test that contains a line, or all the tests that its `for` lines generate. */
function testsAtLine({ path, tests, text }: ParsedFile, line: number): readonly TestCase[] {
  const begin = tests.findLast((test) => test.line <= line)?.line;
  if (begin !== undefined && line <= text.split('\n').length) {
    return tests.filter((test) => test.line === begin);
  }
  if (tests.length === 0) throw noTestsError([path]);
  throw new UsageError(
    `${path} has no test at line ${line}`,
    'the tests are:',
    ...testListLines(tests),
  );
}

/** The most tests that an error message lists. */
const LISTED_TESTS_MAX = 12;

/** Lists tests for a hint, each with the `FILE:LINE` that selects it. */
export function testListLines(tests: readonly TestCase[]): string[] {
  const lines = tests
    .slice(0, LISTED_TESTS_MAX)
    .map(({ file, line, name }) => `  ${shellQuoted(`${file}:${line}`)}  ${name}`);
  const more = tests.length - lines.length;
  return more > 0 ? [...lines, `  … and ${more} more`] : lines;
}

/**
 * The tests that FILE, FILE:LINE or `-` selects, and all tests of that file. Throws a `UsageError`
 * if none is selected.
 */
export async function loadSelectedTests(
  typed: string,
  grep: string | undefined,
  engine: Engine,
  host: CommandHost,
): Promise<{ readonly tests: readonly TestCase[]; readonly all: readonly TestCase[] }> {
  const [input] = typed === '-' ? await collectFilesOrStdin([typed], host) : [];
  const loaded = loadTests(engine, input ?? (await findExactlyOneFile(typed, host.folder)), host);
  const [tests, all] = [pickTests(loaded, grep), loaded.parsed.tests];
  if (tests.length > 0) return { tests, all };
  const mistake = `no test's name contains ${JSON.stringify(grep)}`;
  throw new UsageError(mistake, 'the tests are:', ...testListLines(all));
}
