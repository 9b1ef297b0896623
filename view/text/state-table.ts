// Shows the state of all nodes as a table.

import type { StateRow } from '../../sim/index.ts';
import { cellsOf } from './printable.ts';
import { PLAIN, type Style } from './style.ts';
import { type Column, renderTable } from './table.ts';
import { hanging } from './words.ts';

/** The most rows. Of a larger cluster, the other nodes are counted. */
const ROWS_MAX = 12;

/** A column with a `topic` is shown only if the failure mentions it. */
const COLUMNS: readonly (Column<StateRow> & { readonly topic?: RegExp })[] = [
  { title: 'node', cell: (row) => row.node },
  { title: 'state', cell: (row) => row.state, mark: markState },
  { title: 'term', cell: (row) => row.term, align: 'right' },
  { title: 'vote', cell: (row) => row.vote, topic: /vot(e|ed|es|edFor)\b/i },
  { title: 'leader', cell: (row) => row.leader, topic: /follows|\.leader/i },
  { title: 'log', cell: (row) => row.log },
  { title: 'commit', cell: (row) => row.commit, align: 'right' },
  { title: 'applied', cell: (row) => row.applied, topic: /appl|stateMachine/i, align: 'right' },
  { title: 'timer', cell: (row) => row.timer, topic: /timer|timeout/i },
  { title: 'disk', cell: (row) => row.disk, topic: /disk|durable/i },
];

function markState(row: StateRow, style: Style): (text: string) => string {
  if (row.state.startsWith('leader')) return style.strong;
  return row.commit === '-' ? style.remark : (text) => text;
}

/**
 * The table, with the columns that bear on a text. If it is wider than `width`, each node gets a
 * sentence instead.
 */
export function renderState(
  rows: readonly StateRow[],
  about: string,
  style: Style = PLAIN,
  width = Infinity,
): string[] {
  const shown = rows.slice(0, ROWS_MAX);
  const columns = COLUMNS.filter(({ topic }) => topic?.test(about) ?? true);
  const fits = renderTable(columns, shown).every((line) => cellsOf(line) <= width);
  const lines = fits
    ? renderTable(columns, shown, style)
    : shown.flatMap((row) => hanging(sentenceOf(row, columns), width).map(markState(row, style)));
  if (rows.length > shown.length) {
    lines.push(...hanging(`… ${rows.length - shown.length} more nodes …`, width));
  }
  return lines;
}

/** `n1 leader: term 1, vote n1, leader n1, log 3@1, …`. */
function sentenceOf(row: StateRow, columns: typeof COLUMNS): string {
  const facts = columns.slice(2).map(({ title, cell }) => `${title} ${cell(row)}`);
  return `${row.node} ${row.state}: ${facts.join(', ')}`;
}
