// Analyses a document after an edit: parses it, runs its tests, and searches for the causes of
// their failures.

import { dirname, resolve } from 'node:path';
import {
  type Diagnostic,
  type FilePort,
  type LiveRun,
  parseFile,
  partBeforeFirstError,
  missingOwnCode,
  runLive,
  structureOf,
  type TestCase,
} from '../../../dsl/index.ts';
import { FuzzRunner } from '../../../fuzz/index.ts';
import type { EditionName } from '../../../sim/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { createConfinedFileReader } from '../../system/files/port.ts';
import { checksumMismatchWarning, withNeededRelease } from '../../system/files/seal.ts';
import {
  defaultEditionForFile,
  findEnclosingProject,
} from '../../system/project/project-search.ts';
import type { AnalysisJob, ParsedDocument } from './messages.ts';
import type { FileDiagnostics } from './diagnostics.ts';

/**
 * The most simulation steps that the language server runs for one test, and for all tests of a
 * file. `runLive` counts the steps.
 */
const MAX_STEPS_PER_TEST = 100_000;
const MAX_STEPS_PER_FILE = 1_000_000;
/** The most failures in one file for which a cause is searched. */
const MAX_CAUSE_SEARCHES_PER_FILE = 5;

/**
 * What `analyseDocument` yields: the parsed document, `show` if the diagnostics should be sent to
 * the editor now, or a pause of a run. The analysis can be cancelled at each yield.
 */
type AnalysisStep = ParsedDocument | 'show' | number | undefined;

/**
 * Parses a document, runs its tests, and adds the results to `diagnostics`. Tests run only on the
 * built-in Raft, so opening a document can never start a program.
 */
export function* analyseDocument(
  job: AnalysisJob,
  diagnostics: FileDiagnostics,
): Generator<AnalysisStep, void, void> {
  const { text } = job;
  const { path } = diagnostics;
  const files = createImportedFileReader(job);
  const { edition, problem } = projectEditionForDocument(job);
  const parsed = parseFile(path, text, files, undefined, undefined, edition);
  const structure = structureOf(path, text, files);
  const targets = new Set(structure.references.map(({ target }) => target.file));
  const described = (file: string) =>
    [file, { uri: diagnostics.uriOf(file), text: parsed.sources.get(file) ?? '' }] as const;
  yield { ...structure, uses: files.asked, files: new Map([...targets].map(described)) };

  const mistakes = withNeededRelease(path, text, parsed.diagnostics).concat(
    checksumMismatchWarning(path, text) ?? [],
    problem === undefined ? [] : { ...problem, file: path },
  );
  diagnostics.addMistakes(mistakes, [...files.refusals], structure.references);
  const hasErrors = mistakes.some(({ severity }) => severity === 'error');
  const readable = hasErrors ? partBeforeFirstError(parsed, files, edition) : parsed;
  // The editor loads no service, so it has no verdict for a test that needs one.
  const tests = readable.tests.filter((test) => missingOwnCode(test, {}) === undefined);
  const edited = tests.findLast(({ line }) => line <= job.editedLine + 1)?.line;
  const runner = new FuzzRunner();
  const failed = new Map<number, { readonly test: TestCase; readonly run: LiveRun }>();
  let left = MAX_STEPS_PER_FILE;
  diagnostics.expect(tests);
  for (const test of tests.toSorted((a, b) => +(b.line === edited) - +(a.line === edited))) {
    if (left <= 0) break;
    const isIncomplete = hasErrors && test.line === readable.tests.at(-1)?.line;
    const run = yield* runLive(runner, test, { isIncomplete, budget: MAX_STEPS_PER_TEST });
    left -= run.spent;
    diagnostics.addRun(test, run);
    if (run.awaitsCause === true && !failed.has(test.line)) failed.set(test.line, { test, run });
  }
  diagnostics.close();

  for (const { test, run } of [...failed.values()].slice(0, MAX_CAUSE_SEARCHES_PER_FILE)) {
    if (run.result === undefined) continue;
    yield 'show';
    diagnostics.addCause(test, yield* runner.cause(test, run.result));
  }
}

/** The edition that the enclosing project gives a file, or a diagnostic if that cannot be read. */
function projectEditionForDocument({ path, text }: AnalysisJob): {
  readonly edition?: EditionName | undefined;
  readonly problem?: Omit<Diagnostic, 'file'>;
} {
  if (path === undefined) return {};
  try {
    const projectEdition = findEnclosingProject(dirname(path))?.edition();
    return { edition: defaultEditionForFile({ projectEdition }, path, text) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const span = { line: 1, column: 1, endLine: 1, endColumn: 2 };
    const { message, hint } = error;
    return { problem: { code: 'edition', severity: 'error', span, message, hint: hint[0] } };
  }
}

interface ImportedFileReader extends FilePort {
  readonly asked: ReadonlySet<string>;
  /**
   * For each file that exists but that a `use` line may not read: the reason, by the file's path.
   */
  readonly refusals: ReadonlyMap<string, string>;
}

/**
 * Returns the file reader for a document's `use` lines. It allows the same folders as
 * `whitewater run`, but returns the editor's unsaved text for a file that is open.
 */
function createImportedFileReader({ path, folder, open }: AnalysisJob): ImportedFileReader {
  const refusals = new Map<string, string>();
  if (path === undefined) return { asked: new Set(), refusals, read: () => undefined };
  const disk = createConfinedFileReader({ path }, folder);
  const texts = new Map<string, string | undefined>();
  const read = (file: string): string | undefined => {
    if (texts.has(file)) return texts.get(file);
    const known = disk.refusals.length;
    const saved = disk.read(file);
    if (disk.refusals.length > known) refusals.set(file, disk.refusals[known]);
    texts.set(file, saved === undefined ? saved : (open.get(resolve(folder, file)) ?? saved));
    return texts.get(file);
  };
  return { asked: disk.asked, refusals, read };
}
