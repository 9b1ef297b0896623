// Reads a history from the text of a file. The text shows its format: JSON or EDN, with one value
// per event or one list of all events, or the lines of Jepsen's log.

import { assemble } from './assemble.ts';
import { type Cursor, type Form, refuse } from './form.ts';
import type { HistoryOperation } from './operation.ts';
import { Remarks } from './read-event.ts';
import { readForm } from './read-form.ts';
import { readLog } from './read-log.ts';

/** Something in a file that its operations do not express, so that their check says nothing about it. */
export interface Unchecked {
  /** Such as `reads of several keys`. */
  readonly what: string;
  /** How often it occurs, and in which line first. */
  readonly count: number;
  readonly line: number;
}

/** A history, or what is wrong with its text. Lines and columns count from 1. */
export type HistoryRead =
  | {
      readonly ok: true;
      readonly operations: readonly HistoryOperation[];
      /** What the times of the operations refer to. */
      readonly unit: 'lines' | 'events';
      readonly unchecked: readonly Unchecked[];
    }
  | {
      readonly ok: false;
      readonly line: number;
      readonly column: number;
      readonly message: string;
    };

/** How a history is read. */
export interface HistoryReadOptions {
  /**
   * Whether every value is a pair of a key and a value. If false, the values themselves show it.
   */
  readonly keyed: boolean;
}

/**
 * Reads a history in one of the forms of docs/history.md. Never throws. If every event starts on its
 * own line, times are line numbers, otherwise event numbers. Both count from 1.
 */
export function readHistory(
  text: string,
  options: HistoryReadOptions = { keyed: false },
): HistoryRead {
  const at = text.startsWith('\uFEFF') ? 1 : 0;
  // The first brackets, and the quote that distinguishes JSON from EDN.
  const head = /^\s*(?:;[^\n]*\s*)*([[({#]?)[\s,[({]*("?)/.exec(text.slice(at));
  const cursor: Cursor = { text, isJson: head?.[2] === '"', at, problem: undefined };
  const forms = head?.[1] === '' ? readLog(cursor) : readForms(cursor);
  if (cursor.problem !== undefined) return refusal(text, cursor.problem);
  const lines = linesOf(text, forms);
  const isLinewise = lines.every((line, offset) => offset === 0 || line > lines[offset - 1]);
  const times = isLinewise ? lines : lines.map((_, offset) => offset + 1);
  const remarks = new Remarks();
  const operations = assemble(forms, times, lines, options.keyed, remarks);
  if (remarks.problem !== undefined) return refusal(text, remarks.problem);
  const skipped = [...remarks.unchecked].sort(([, a], [, b]) => a.at - b.at);
  const firstLines = linesOf(
    text,
    skipped.map(([, first]) => first),
  );
  const unchecked = skipped.map(([what, { count }], offset) => ({
    what,
    count,
    line: firstLines[offset],
  }));
  return { ok: true, operations, unit: isLinewise ? 'lines' : 'events', unchecked };
}

/** All values of a text. If the text is one list, its items. */
function readForms(cursor: Cursor): readonly Form[] {
  const forms: Form[] = [];
  for (let form = readForm(cursor); form !== undefined; form = readForm(cursor)) forms.push(form);
  const [first, second] = forms;
  if (first?.kind !== 'list') return forms;
  if (second !== undefined) refuse(cursor, second.at, 'unexpected text after the list of events');
  return first.items;
}

/** The lines on which the values start. */
function linesOf(text: string, forms: readonly Pick<Form, 'at'>[]): readonly number[] {
  let line = 1;
  let newline = text.indexOf('\n');
  return forms.map(({ at }) => {
    while (newline >= 0 && newline < at) {
      line += 1;
      newline = text.indexOf('\n', newline + 1);
    }
    return line;
  });
}

function refusal(text: string, problem: { at: number; message: string }): HistoryRead {
  const before = text.slice(0, problem.at);
  const line = before.split('\n').length;
  const column = problem.at - (before.lastIndexOf('\n') + 1) + 1;
  return { ok: false, line, column, message: problem.message };
}
