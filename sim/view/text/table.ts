// Tables. Each column is as wide as its widest cell.

import { PLAIN, type Style } from './style.ts';

/** One column of a table with rows of type `Row`. */
export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => string;
  /** Default: `left`. */
  readonly align?: 'left' | 'right';
  /** Styles the padded cell, so that the style does not affect the width. */
  readonly mark?: (row: Row, style: Style) => (text: string) => string;
}

/** The lines of the table: the titles, then one line per row. No line ends with spaces. */
export function renderTable<Row>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  style: Style = PLAIN,
): string[] {
  const cells = rows.map((row) => columns.map((column) => column.cell(row)));
  const widths = columns.map((column, place) =>
    Math.max(column.title.length, ...cells.map((line) => (line[place] ?? '').length)),
  );
  const pad = (text: string, place: number): string => {
    const width = widths[place] ?? 0;
    if (columns[place]?.align === 'right') return text.padStart(width);
    return place === columns.length - 1 ? text : text.padEnd(width);
  };
  const titles = columns.map((column, place) => pad(column.title, place)).join('  ');
  const lines = rows.map((row, line) =>
    columns
      .map((column, place) => {
        const text = pad(cells[line]?.[place] ?? '', place);
        return column.mark === undefined ? text : column.mark(row, style)(text);
      })
      .join('  ')
      .trimEnd(),
  );
  return [style.faint(titles.trimEnd()), ...lines];
}
