// The entry point of the parser: turns the text of a file into tests and diagnostics.

import type { EditionName } from '../../sim/index.ts';
import { AmbiguityReporter } from './ambiguity.ts';
import type { Definition, Statement } from '../syntax/ast.ts';
import { SEAL_COMMENT_PATTERN } from '../syntax/comments.ts';
import { type Diagnostic, DiagnosticSink } from '../syntax/diagnostics.ts';
import { DEFAULT_LIMITS, type Limits } from '../syntax/limits.ts';
import { isSavedFromLibrary, repairOldFailureFile } from '../migrations/failure-files.ts';
import { parseLine } from './standard/parser.ts';
import { type FilePort, SourceLoader, type PrecedingSource } from './source.ts';
import { expandTests, TestGrouper } from './test-grouper.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { linesOf } from '../syntax/tokens.ts';
import { withUnusedLines } from './unused.ts';
import { checkDefinition, TestValidator } from './validate.ts';

/** A file, parsed and checked. */
export interface ParsedFile {
  readonly path: string;
  readonly text: string;
  /** The errors and warnings of this file and of the files that it imports. */
  readonly diagnostics: readonly Diagnostic[];
  /** The tests in order, `for` lines expanded. Empty when there is any error. */
  readonly tests: readonly TestCase[];
  /** The top-level statements, starting with those of the earlier text that was passed as `above`. */
  readonly statements: readonly Statement[];
  /** The text of this file and of each imported file, by path. */
  readonly sources: ReadonlyMap<string, string>;
  /** @internal The definitions that each `use` line imports, by the path as written. */
  readonly imports: ReadonlyMap<string, readonly Definition[]>;
}

/**
 * Parses and validates a scenario file, and never throws. `files` reads the imports of `use` lines. `above`
 * is earlier text that this one continues, as in the REPL. `edition` draws the random runs of tests without
 * an `edition` line.
 */
export function parseFile(
  path: string,
  written: string,
  files?: FilePort,
  limits: Partial<Limits> = {},
  above?: PrecedingSource,
  edition?: EditionName,
): ParsedFile {
  const text = repairOldFailureFile(written);
  const all: Limits = { ...DEFAULT_LIMITS, ...limits };
  const sink = new DiagnosticSink(all.diagnostics);
  const accept = sink.errorsIn(path);
  const loader = new SourceLoader(path, files, all, sink, above);
  const source = loader.load(path, text);
  const grouper = new TestGrouper(source, accept, edition);
  grouper.run();
  for (const definition of loader.definitions()) {
    // In the REPL, earlier definitions were validated when they were typed.
    if (definition.file === path && definition.name.span.line <= (above?.lines ?? 0)) continue;
    checkDefinition(definition, sink.errorsIn(definition.file), all);
  }
  const ambiguous = new AmbiguityReporter(loader, grouper, sink);
  const called = new Set<Definition['body']>();
  for (const template of grouper.templates) {
    if (sink.isFull) break;
    const found = new TestValidator(template, path, grouper.definitions, all, sink, above).run();
    ambiguous.reportFor(template, found.ambiguities, found.called);
    for (const { body } of found.called) called.add(body);
  }
  ambiguous.reportRest();
  const expanded = sink.failed ? [] : expandTests(source, grouper, loader.texts, all, accept);
  // A failure that was saved without a `fail on` line was found with `convention`.
  const saved = SEAL_COMMENT_PATTERN.test(text)
    ? ({ failOn: 'convention', isSaved: true } as const)
    : expanded.length > 0 && isSavedFromLibrary(expanded[0]) && ({ failOn: 'convention' } as const);
  const tests = expanded.map((test) => ambiguous.addTo(saved ? { ...saved, ...test } : test));
  const failed = sink.failed;
  return {
    path,
    text,
    diagnostics: sink.list(),
    tests: failed ? [] : withUnusedLines(tests, grouper, called),
    statements: source.statements,
    sources: loader.texts,
    imports: source.imports,
  };
}

const NO_NAMES: ReadonlySet<string> = new Set();
/** Caches parsed statements by their text, because random runs and searches repeat most of their lines. */
const statementCache = new Map<string, Statement>();
const STATEMENT_CACHE_MAX = 20_000;

/**
 * Parses one generated line in standard form. Skips validation against a test, which makes it several times
 * faster than `parseFile`. Throws if the line is not a statement.
 */
export function parseStatement(text: string): Statement {
  const known = statementCache.get(text);
  if (known !== undefined) return known;
  for (const { tokens } of linesOf(text)) {
    const line = parseLine(tokens, NO_NAMES, DEFAULT_LIMITS, () => undefined);
    if (line?.kind !== 'statement') continue;
    // A full cache evicts nothing, because the most common lines tend to be cached first.
    if (statementCache.size < STATEMENT_CACHE_MAX) statementCache.set(text, line.statement);
    return line.statement;
  }
  throw new Error(`this line is not a statement: ${text}`);
}
