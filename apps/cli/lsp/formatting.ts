// Document formatting: the edits that `fmt` would make, keeping the document's line endings. A
// document with syntax errors is not changed.

import type { Range, TextEdit } from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { formatSource } from '../../../dsl/index.ts';
import { lineEndingOf } from './messages.ts';
import { MAX_DOCUMENT_CHARACTERS } from './workspace.ts';

/** Formats a text, or only the lines of a range. */
export function formattingEditsFor(document: TextDocument, range?: Range): TextEdit[] {
  const text = document.getText();
  const [from, to] = range === undefined ? [0, text.length] : wholeLineOffsets(document, range);
  if (text.length > MAX_DOCUMENT_CHARACTERS || from >= to) return [];
  const [before, lines, after] = [text.slice(0, from), text.slice(from, to), text.slice(to)];
  // A line's format depends on the other lines. So format the whole text, with a marker comment at
  // each end of the range, and then cut the range out.
  let fence = '# range';
  while (text.includes(fence)) fence += fence;
  const [opening, closing] = [before, after].map((rest) => (rest === '' ? '' : `${fence}\n`));
  const formatted = formatSource('', before + opening + lines + closing + after);
  if (!formatted.ok) return [];
  const parts = formatted.text.split(new RegExp(`^ *${fence}\n`, 'm'));
  const newText = parts[before === '' ? 0 : 1].replaceAll('\n', lineEndingOf(text));
  const place = { start: document.positionAt(from), end: document.positionAt(to) };
  return newText === lines ? [] : [{ range: place, newText }];
}

/** The start and end offsets of the whole lines that a range touches. */
function wholeLineOffsets(document: TextDocument, { start, end }: Range): [number, number] {
  const next = end.character === 0 && end.line > start.line ? end.line : end.line + 1;
  const offsetOf = (line: number): number => document.offsetAt({ line, character: 0 });
  return [offsetOf(start.line), offsetOf(next)];
}
