// The heights of the rows in the list of events. Most rows are not in the document, so their texts are broken into lines here.

import { isClient } from '../../../sim/index.ts';
import type { Events } from '../model/timeline.ts';

/** As in panels.css: the height of a line, the padding of a row, and the width of everything but its tick and its text. */
const ROW = { line: 16, padding: 8, columns: 60 };
const LINES_MAX = 6;
/** What the name of a client can take more than that of a node, and what ` ×12` takes. */
const [LONG_NAME, COUNT] = [20, 32];

/** By character code. All letters beyond ASCII count as an M. */
let widths: number[] | undefined;

function measured(): number[] {
  const pen = document.createElement('canvas').getContext('2d');
  // Some rows are bold.
  if (pen !== null) pen.font = `600 12px ${getComputedStyle(document.body).fontFamily}`;
  return Array.from(
    { length: 128 },
    (_, code) => pen?.measureText(String.fromCharCode(code)).width ?? 8,
  );
}

/** The lines that a text takes, with `extra` pixels after it. */
function linesOf(text: string, room: number, extra: number): number {
  widths ??= measured();
  let [lines, line, word] = [1, 0, 0];
  for (let at = 0; at < text.length && lines < LINES_MAX; at++) {
    const code = text.charCodeAt(at);
    const width = widths[code < 128 ? code : 77];
    line += width;
    word = code === 32 ? 0 : word + width;
    if (line <= room || code === 32) continue;
    lines += 1;
    line = word = word > room ? width : word;
  }
  return line + extra > room ? lines + 1 : lines;
}

/** Where each row begins, and where the last one ends, in a list that has `width` pixels beside the ticks. */
export function topsOf(
  { text, times, node }: Events,
  rows: readonly number[],
  width: number,
): Int32Array {
  const tops = new Int32Array(rows.length + 1);
  for (const [place, at] of rows.entries()) {
    const room = width - ROW.columns - (isClient(node[at]) ? LONG_NAME : 0);
    const lines = room <= 0 ? 1 : linesOf(text[at], room, times[at] > 1 ? COUNT : 0);
    tops[place + 1] = tops[place] + lines * ROW.line + ROW.padding;
  }
  return tops;
}
