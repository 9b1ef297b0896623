// What the language server and its thread tell each other. Lines and columns are those of the protocol, from 0.

import type { Diagnostic, InlayHint, Range, TextEdit } from 'vscode-languageserver';
import type { Span, FileOutline } from '../../../dsl/index.ts';

export interface ThreadData {
  /** Its one number is not 0 if the thread should drop its job. */
  readonly cancelled: Int32Array;
}

/** A text to check and run. */
export interface Job {
  readonly uri: string;
  readonly text: string;
  /** The absolute path of its file; undefined if it has none. */
  readonly path: string | undefined;
  /** `use` reads only below this folder. */
  readonly folder: string;
  /** The texts of other open files, by their absolute paths. */
  readonly open: ReadonlyMap<string, string>;
  /** The line that was edited last. Its test runs first. */
  readonly editedLine: number;
}

/** What is known before anything runs. */
export interface Reading extends FileOutline {
  /** The absolute paths that `use` has asked for, whether they exist or not. */
  readonly uses: ReadonlySet<string>;
  /** The address and text of each file that a reference leads to, by its name there. */
  readonly files: ReadonlyMap<string, { readonly uri: string; readonly text: string }>;
}

/** A diagnostic, and the ways to mend it. */
export interface Mark {
  readonly diagnostic: Diagnostic;
  readonly fixes: readonly QuickFix[];
}

export interface QuickFix {
  readonly title: string;
  readonly edit: TextEdit;
  readonly isPreferred: boolean;
}

/** Everything to show so far. */
export interface Findings {
  readonly marks: readonly Mark[];
  readonly hints: readonly InlayHint[];
}

/** A job gets a reading, then findings that replace each other, and last of all `isDone`. */
export interface Report {
  readonly reading?: Reading;
  readonly findings?: Findings;
  readonly isDone?: true;
}

export function rangeOf({ line, column, endLine, endColumn }: Span): Range {
  return {
    start: { line: line - 1, character: column - 1 },
    end: { line: endLine - 1, character: endColumn - 1 },
  };
}

export function linesIn(text: string): string[] {
  return text.split(/\r\n|\n|\r/);
}

/** The line ending of a text. */
export function endingOf(text: string): string {
  return /\r\n|\n|\r/.exec(text)?.[0] ?? '\n';
}
