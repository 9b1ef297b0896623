// The tables of docs/reference/behaviours.md.

import { PROGRAMS } from '../behaviours/programs.ts';
import { type Program, type Row, rowsOf } from '../behaviours/row.ts';
import { SECTIONS } from '../behaviours/rows/index.ts';
import { code, codes, table } from './table.ts';

const ALL = [...PROGRAMS.values()];

export const BEHAVIOUR_TABLES = {
  'behaviour counts': () =>
    table(
      ['kit', 'rows', 'simulated', 'refused', 'known to differ'],
      ALL.map((program) => {
        const rows = rowsOf(program);
        const refused = rows.filter(({ id }) => program.refused.includes(id)).length;
        const differing = rows.filter(({ id }) => program.differs?.[id]).length;
        const counts = [rows.length, rows.length - refused - differing, refused, differing];
        return [program.title, ...counts.map(String)];
      }),
    ),
  behaviours: () =>
    [
      ...Object.entries(SECTIONS).map(([heading, rows]) => section(heading, rows)),
      ...ALL.map(exceptionsOf),
    ].join('\n'),
};

/** Of the rows that only this program has, those that its kit refuses or simulates differently. */
function exceptionsOf(program: Program): string {
  const rows = program.own.filter((row) => cell(program, row) !== 'yes');
  return section(`Other exceptions in ${program.title}`, rows);
}

function section(heading: string, rows: readonly Row[]): string {
  const programs = ALL.filter((program) => rowsOf(program).some((row) => rows.includes(row)));
  const head = ['row', 'the program', 'outcomes', ...programs.map(({ title }) => title)];
  const lines = rows.map((row) => [
    code(row.id),
    row.does,
    codes(row.outcomes),
    ...programs.map((program) => cell(program, row)),
  ]);
  return `## ${heading}\n\n${table(head, lines)}`;
}

function cell(program: Program, row: Row): string {
  if (!rowsOf(program).includes(row)) return 'not run';
  if (program.refused.includes(row.id)) return 'refused';
  const instead = program.differs?.[row.id];
  return instead === undefined ? 'yes' : `**differs:** ${codes(instead)}`;
}
