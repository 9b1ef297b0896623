// Loads a scenario file and the files that it imports with `use`, and rejects oversized or binary text.

import type { IToken } from 'chevrotain';
import type { Action, Definition, Statement } from '../syntax/ast.ts';
import { nestBlocks } from './blocks.ts';
import type { ReportDiagnostic, DiagnosticSink, Span } from '../syntax/diagnostics.ts';
import { editionProblems, grouped, NEWEST_EDITION } from '../../sim/index.ts';
import { LineReader, type Ambiguity } from './line-reader.ts';
import type { Limits } from '../syntax/limits.ts';
import type { ParsedLine } from './standard/parser.ts';
import { linesOf, NOWHERE, Text } from '../syntax/tokens.ts';
import type { PrecedingPiece } from './warnings.ts';
import { prebuildParserForText } from './standard/read-statement.ts';

/**
 * Reads the files that `use` imports, or returns undefined if a file does not exist. Paths are normalised,
 * separated by `/`, and relative to the folder of the run, which they cannot leave.
 */
export interface FilePort {
  read(path: string): string | undefined;
}

/** Earlier input that the text being parsed continues, as in the REPL. */
export interface PrecedingSource {
  /** The earlier input, which ends at a line break. */
  readonly text: string;
  /** The same text in the pieces in which it arrived, so that its end can be read without the rest. */
  readonly lastPiece: PrecedingPiece | null;
  /** The number of lines in `text`. */
  readonly lines: number;
  /** The earlier statements that new lines can depend on, such as definitions and `cluster of`. */
  readonly statements: readonly Statement[];
  /** Each client's last request in the current test, oldest first. */
  readonly requests?: readonly Statement[];
}

/** One parsed file. */
export interface ParsedSource {
  readonly path: string;
  readonly text: string;
  /** Statements outside blocks, in order. */
  readonly statements: readonly Statement[];
  /** The number of earlier lines, if this text continues input that was already parsed. */
  readonly linesAbove?: number | undefined;
  /** The definitions that each `use` line imports, keyed by the path as written. */
  readonly imports: ReadonlyMap<string, readonly Definition[]>;
}

/**
 * Parses a file and its imports, each once. `loading` is the chain of files that are being parsed, and never
 * has a path twice: that would be an import cycle, which is reported instead.
 */
export class SourceLoader {
  /** The text of every file that was read. */
  readonly texts = new Map<string, string>();
  /** The ambiguous lines of all loaded files. */
  readonly ambiguities: Ambiguity[] = [];
  private readonly loaded = new Map<string, ParsedSource>();
  private readonly loading: string[] = [];
  private readonly root: string;
  private readonly files: FilePort | undefined;
  private readonly limits: Limits;
  private readonly sink: DiagnosticSink;
  private readonly above: PrecedingSource | undefined;

  /** `above` is the earlier input that the main file continues. */
  constructor(
    mainPath: string,
    files: FilePort | undefined,
    limits: Limits,
    sink: DiagnosticSink,
    above?: PrecedingSource,
  ) {
    // A main file outside the folder of the run may import from its own folder and that folder's subfolders.
    const outside =
      mainPath.startsWith('/') || mainPath.startsWith('../') || mainPath.includes(':');
    this.root = outside ? folderOf(mainPath) : '';
    this.files = files;
    this.limits = limits;
    this.sink = sink;
    this.above = above;
  }

  /** Every definition of every file that was read. */
  definitions(): readonly Definition[] {
    return [...this.loaded.values()].flatMap(({ statements, path }) =>
      statements.flatMap(({ action }) => definedBy(action, path)),
    );
  }

  /** Parses a file's text, and loads its imports through the `FilePort`. */
  load(path: string, text: string): ParsedSource {
    const above = this.loading.length === 0 ? this.above : undefined;
    this.texts.set(path, `${above?.text ?? ''}${text}`);
    this.loading.push(path);
    const { lines, imports } = this.parseLines(path, text, above);
    this.loading.pop();
    const accept = this.sink.errorsIn(path);
    const own = nestBlocks(lines, this.limits, accept);
    const statements = above === undefined ? own : [...above.statements, ...own];
    const source: ParsedSource = { path, text, statements, imports, linesAbove: above?.lines };
    this.loaded.set(path, source);
    return source;
  }

  private parseLines(
    path: string,
    text: string,
    above: PrecedingSource | undefined,
  ): { lines: ParsedLine[]; imports: Imports } {
    const imports: Imports = new Map();
    const accept = this.sink.errorsIn(path);
    if (!isTextWithinLimits(text, this.limits, accept)) return { lines: [], imports };
    prebuildParserForText(text);
    // Parse `use` and `define` lines first, so that a call is recognised anywhere in the file.
    const names = new Set<string>();
    const learn = ({ action, span }: Statement): void => {
      if (action.kind === 'use')
        imports.set(action.path.text, this.use(path, action.path.text, span));
      for (const { name } of definedBy(action, path, imports)) names.add(name.text.toLowerCase());
    };
    above?.statements.forEach(learn);
    const reader = new LineReader(names, this.limits, () => this.texts.get(path) ?? text);
    above?.statements.forEach((statement) => reader.track(statement));
    above?.requests?.forEach((statement) => reader.track(statement));
    const read = (tokens: IToken[]): readonly ParsedLine[] => {
      const { parts, ambiguity } = reader.read(tokens, accept);
      if (ambiguity !== undefined) this.ambiguities.push({ ...ambiguity, file: path });
      return parts.map(({ parsed }) => parsed);
    };
    const early = new Map<number, readonly ParsedLine[]>();
    for (const { line, tokens } of USE_OR_DEFINE.test(text)
      ? linesOf(text, undefined, above?.lines)
      : []) {
      const word = tokens[0]?.image.toLowerCase();
      if (word !== 'use' && word !== 'define') continue;
      const parts = read(tokens);
      early.set(line, parts);
      for (const part of parts) if (part.kind === 'statement') learn(part.statement);
    }
    const parsed: ParsedLine[] = [];
    for (const { line, tokens } of linesOf(text, undefined, above?.lines)) {
      if (this.sink.isFull) break;
      const parts = early.get(line) ?? read(tokens);
      if (!isKnownEdition(parts.at(0), accept)) return { lines: [], imports };
      parsed.push(...parts);
    }
    return { lines: parsed, imports };
  }

  /**
   * Imports the path `written` into the file `from`. Returns its definitions, or none after reporting an
   * error.
   */
  private use(from: string, written: string, span: Span): readonly Definition[] {
    const accept = this.sink.errorsIn(from);
    const path = resolvePath(folderOf(from), written);
    if (path === undefined || !isInside(path, this.root)) {
      const folder = this.root === '' ? 'the current folder' : `the folder ${this.root}`;
      const message = `\`use\` cannot read "${written}", because it is outside ${folder}`;
      accept('use-outside', span, message, 'use a path below this file, such as "common.raft"');
      return [];
    }
    if (path === '' || path === folderOf(from)) {
      const message = `"${written}" is a folder, but \`use\` needs a file`;
      accept('use-missing', span, message, 'use a path below this file, such as "common.raft"');
      return [];
    }
    if (this.loading.includes(path)) {
      const circle = [...this.loading.slice(this.loading.indexOf(path)), path].join(' → ');
      const message =
        path === from
          ? 'this file uses itself'
          : `these files use each other in a circle: ${circle}`;
      const hint = 'put what they share into a file that uses neither';
      accept('use-circle', span, message, path === from ? 'delete this line' : hint);
      return [];
    }
    if (this.loading.length >= this.limits.nesting) {
      accept('nesting', span, `files use files deeper than ${grouped(this.limits.nesting)} levels`);
      return [];
    }
    const known = this.loaded.get(path);
    if (known !== undefined) return exportsOf(known);
    if (this.files === undefined) {
      const message = `"${written}" cannot be read, because parseFile was called without a way to read files`;
      accept('use-without-files', span, message, 'pass `{ read: (path) => … }` to parseFile');
      return [];
    }
    const text = this.files.read(path);
    if (text === undefined) {
      const message = `there is no file "${written}" (looked for ${path})`;
      accept('use-missing', span, message, 'paths are relative to the file that uses them');
      return [];
    }
    return exportsOf(this.load(path, text));
  }
}

/**
 * Reports an `edition` line with an unknown edition, and returns false. The caller then stops parsing,
 * because the later lines may use newer syntax.
 */
export function isKnownEdition(line: ParsedLine | undefined, accept: ReportDiagnostic): boolean {
  if (line?.kind !== 'statement' || line.statement.action.kind !== 'edition') return true;
  const { text, span } = line.statement.action.name;
  const problems = editionProblems(text);
  const hint = `the newest that this version knows is \`edition ${NEWEST_EDITION}\``;
  for (const problem of problems) accept('edition', span, problem, hint);
  return problems.length === 0;
}

/** Matches a text that may have `use` or `define` lines, which need a first pass. */
export const USE_OR_DEFINE = /\b(?:use|define)\b/i;

type Imports = Map<string, readonly Definition[]>;

/** The definitions that a `define` declares, or that a `use` imports. */
function definedBy(
  action: Action,
  path: string,
  imports: ParsedSource['imports'] = new Map(),
): readonly Definition[] {
  if (action.kind === 'use') return imports.get(action.path.text) ?? [];
  return action.kind === 'define' ? [{ ...action, file: path }] : [];
}

/** The definitions that a file declares or imports. Of several with the same name, the last one wins. */
function exportsOf({ statements, path, imports }: ParsedSource): readonly Definition[] {
  const all = statements.flatMap(({ action }) => definedBy(action, path, imports));
  const found = new Map(all.map((each) => [each.name.text.toLowerCase(), each]));
  return [...found.values()];
}

/** Whether a file is text, and within the limits on size and line length. Reports an error if not. */
export function isTextWithinLimits(
  text: string,
  limits: Limits,
  accept: ReportDiagnostic,
): boolean {
  if (text.length > limits.fileSize) {
    const message = `the file has ${grouped(text.length)} characters; at most ${grouped(limits.fileSize)} are read`;
    const hint = 'split it, or repeat with `repeat N times`';
    accept('file-too-large', NOWHERE, message, hint);
    return false;
  }
  const controlCharacters =
    // eslint-disable-next-line no-control-regex -- binary data is recognised by its control characters
    text.slice(0, 65_536).match(/[\u0000-\u0008\u000e-\u001f\ufffd]/g)?.length ?? 0;
  if (text.includes('\u0000') || controlCharacters * 10 > Math.min(text.length, 65_536)) {
    const message = 'this is not a text file';
    const hint = 'a scenario is UTF-8 text, one statement per line';
    accept('not-text', NOWHERE, message, hint);
    return false;
  }
  return hasShortLines(text, limits, accept);
}

const STRINGS = new RegExp(Text.PATTERN as RegExp, 'g');

function hasShortLines(text: string, limits: Limits, accept: ReportDiagnostic): boolean {
  let line = 1;
  let start = 0;
  while (start < text.length) {
    let end = start;
    while (end < text.length && text[end] !== '\n' && text[end] !== '\r') end += 1;
    // A string is one token, and may be as long as a command that a real node takes.
    const isTooLong = (length: number): boolean => length > limits.lineLength;
    if (isTooLong(end - start) && isTooLong(text.slice(start, end).replace(STRINGS, '').length)) {
      const message = `line ${line} has ${grouped(end - start)} characters; at most ${grouped(limits.lineLength)} are read`;
      const span = { line, column: 1, endLine: line, endColumn: 2 };
      accept('line-too-long', span, message, 'write one statement per line');
      return false;
    }
    start = text.startsWith('\r\n', end) ? end + 2 : end + 1;
    line += 1;
  }
  return true;
}

function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

function isInside(path: string, root: string): boolean {
  if (root === '') return !path.startsWith('/') && path !== '..' && !path.startsWith('../');
  return path.startsWith(`${root}/`);
}

/** Resolves the path `written` against `folder`. Undefined if it is absolute, or has too many `..` segments. */
function resolvePath(folder: string, written: string): string | undefined {
  if (written.startsWith('/') || written.includes('\\') || /^[a-z]+:/i.test(written))
    return undefined;
  const parts = folder === '' ? [] : folder.split('/');
  for (const part of written.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') parts.push(part);
    else if (parts.length === 0 || parts.at(-1) === '..' || parts.at(-1) === '') return undefined;
    else parts.pop();
  }
  return parts.join('/');
}
