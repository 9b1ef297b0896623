// The messages between the language server and its analysis thread. Lines and columns count from 0,
// as in LSP.

import type { Diagnostic, InlayHint, Range, TextEdit } from 'vscode-languageserver';
import type { Span, FileOutline } from '../../../dsl/index.ts';

export interface AnalysisThreadData {
  /** A flag in shared memory: its only element is nonzero if the thread should cancel its job. */
  readonly cancelled: Int32Array;
}

/** A document for the analysis thread to parse and run. */
export interface AnalysisJob {
  readonly uri: string;
  readonly text: string;
  /** The document's absolute path; undefined if it is not a file. */
  readonly path: string | undefined;
  /** The folder outside which the document's `use` lines may not read files. */
  readonly folder: string;
  /** The texts of other open files, by their absolute paths. */
  readonly open: ReadonlyMap<string, string>;
  /** The line that the user edited last. The test that contains this line runs first. */
  readonly editedLine: number;
}

/** What parsing a document yields, before any test runs. */
export interface ParsedDocument extends FileOutline {
  /** The absolute paths of the files that the document's `use` lines import, even if missing. */
  readonly uses: ReadonlySet<string>;
  /**
   * The URI and text of each file that the document's calls and `use` lines refer to, by file name.
   */
  readonly files: ReadonlyMap<string, { readonly uri: string; readonly text: string }>;
}

/** An LSP diagnostic with its quick fixes. */
export interface DiagnosticWithFixes {
  readonly diagnostic: Diagnostic;
  readonly fixes: readonly QuickFix[];
}

export interface QuickFix {
  readonly title: string;
  readonly edit: TextEdit;
  readonly isPreferred: boolean;
}

/** All diagnostics and inlay hints of a document so far. */
export interface DiagnosticsAndHints {
  readonly marks: readonly DiagnosticWithFixes[];
  readonly hints: readonly InlayHint[];
}

/**
 * A message from the analysis thread. For each document, it first sends the parse result in
 * `reading`, then `findings` any number of times, each replacing the last, and finally `isDone`.
 */
export interface AnalysisMessage {
  readonly reading?: ParsedDocument;
  readonly findings?: DiagnosticsAndHints;
  readonly isDone?: true;
}

export function lspRangeOfSpan({ line, column, endLine, endColumn }: Span): Range {
  return {
    start: { line: line - 1, character: column - 1 },
    end: { line: endLine - 1, character: endColumn - 1 },
  };
}

export function splitDocumentLines(text: string): string[] {
  return text.split(/\r\n|\n|\r/);
}

/** The first line ending in a text, or LF if the text has none. */
export function lineEndingOf(text: string): string {
  return /\r\n|\n|\r/.exec(text)?.[0] ?? '\n';
}
