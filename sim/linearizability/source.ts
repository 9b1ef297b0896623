// Joins the files of a history into one text, so that a single offset identifies a file, a line and a column.

import {
  type ParseCursor,
  type ParsedValue,
  type ParseProblem,
  recordSyntaxError,
} from './form.ts';
import { readForm } from './read-form.ts';
import { isJepsenLog, readLog } from './read-log.ts';

/** A file of a history. */
export interface HistoryFile {
  readonly name: string;
  readonly text: string;
}

export class HistorySource {
  private readonly files: readonly HistoryFile[];
  private readonly text: string;
  /** The offsets at which lines and files begin. */
  private readonly lineStarts = [0];
  private readonly fileStarts = [0];

  constructor(files: readonly HistoryFile[]) {
    this.files = files;
    // A lone CR ends a line only in a file that does not use LF.
    const texts = files.map(({ text }) =>
      /\n./s.test(text) ? text : text.replace(/\r(?!\n)/g, '\n'),
    );
    const text = texts.join('\n');
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1))
      this.lineStarts.push(at + 1);
    texts.forEach(({ length }, at) => this.fileStarts.push(this.fileStarts[at] + length + 1));
    this.text = text;
  }

  /**
   * Parses all files, up to the first syntax error. A file that consists of one list yields that list's items.
   */
  read(): { readonly forms: readonly ParsedValue[]; readonly problem: ParseProblem | undefined } {
    let forms: readonly ParsedValue[] = [];
    for (let file = 0; file < this.files.length; file += 1) {
      const at = this.fileStarts[file];
      const end = this.fileStarts[file + 1] - 1;
      const own = this.text.slice(at, end);
      // The first brackets, and the quote that distinguishes JSON from EDN.
      const head = /^\s*(?:;[^\n]*\s*)*([[({#]?)[\s,[({]*(["“”„']?)/.exec(own) ?? ['', '', ''];
      const [{ length }, bracket, quote] = head;
      const text = this.text.slice(0, end);
      const cursor: ParseCursor = { text, isJson: quote === '"', at, problem: undefined };
      if (bracket === '' || isJepsenLog(own)) {
        // A client that did nothing leaves an empty file.
        if (this.files.length === 1 || own.trim() !== '') forms = forms.concat(readLog(cursor));
      } else if (quote === '' || quote === '"') forms = forms.concat(readForms(cursor));
      else recordSyntaxError(cursor, at + length - 1, `JSON has the quote ", but this is ${quote}`);
      if (cursor.problem !== undefined) return { forms, problem: cursor.problem };
    }
    return { forms, problem: undefined };
  }

  /** The line of an offset, from 1, and its file if there are several. */
  placeOf(at: number): { readonly line: number; readonly file?: string } {
    const line = lastIndexAtMost(this.lineStarts, at) + 1;
    if (this.files.length === 1) return { line };
    const file = Math.min(lastIndexAtMost(this.fileStarts, at), this.files.length - 1);
    const before = lastIndexAtMost(this.lineStarts, this.fileStarts[file]);
    return { line: line - before, file: this.files[file].name };
  }

  /** The column of an offset, from 1. */
  columnOf(at: number): number {
    return at - this.lineStarts[lastIndexAtMost(this.lineStarts, at)] + 1;
  }
}

function readForms(cursor: ParseCursor): readonly ParsedValue[] {
  const forms: ParsedValue[] = [];
  let end = cursor.at;
  for (let form = readForm(cursor); form !== undefined; form = readForm(cursor)) {
    forms.push(form);
    end = cursor.at;
  }
  if (cursor.problem !== undefined) cursor.problem = problemInLine(cursor, end) ?? cursor.problem;
  const [first, second] = forms;
  if (first?.kind !== 'list') return forms;
  if (second !== undefined)
    recordSyntaxError(cursor, second.at, 'unexpected text after the list of events');
  return first.items;
}

/**
 * Finds a better location for a syntax error. A missing quote or bracket swallows the following lines, so the
 * error shows too late. If the file seems to have one event per line, this parses the line after `from` on its
 * own.
 */
function problemInLine({ text, isJson }: ParseCursor, from: number): ParseProblem | undefined {
  const at = text.indexOf('{', from);
  const end = text.indexOf('\n', at);
  if (at < 0 || end < 0 || text.slice(from, at).includes('[')) return undefined;
  if (!/^(?:#[\w.]+ ?)?\{/.test(text.slice(end + 1, end + 80))) return undefined;
  const line: ParseCursor = {
    text: text.slice(0, end),
    isJson,
    isLine: true,
    at: from,
    problem: undefined,
  };
  readForm(line);
  return line.problem;
}

/** The position of the last of some ascending numbers that is at most `limit`. */
function lastIndexAtMost(numbers: readonly number[], limit: number): number {
  let low = 0;
  let high = numbers.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (numbers[middle] <= limit) low = middle;
    else high = middle;
  }
  return low;
}
