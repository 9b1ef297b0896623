// The table as text. Below each bug, Rafts with the same result share a line.

import type { TestCase } from '../../../dsl/index.ts';
import type { Cell } from './search.ts';

const RESULT_WIDTH = 84;

/** `row` has the bug's cells, by the name of the Raft. */
export function linesOf(bug: string, row: ReadonlyMap<string, Cell>): string[] {
  const rafts = new Map<string, string[]>();
  for (const [raft, cell] of row) rafts.getOrInsert(textOf(cell), []).push(raft);
  const lines = [...rafts].map(
    ([text, names]) => `  ${text.padEnd(RESULT_WIDTH)} ${names.join(' ')}`,
  );
  return [bug, ...lines];
}

function textOf(cell: Cell): string {
  if (cell.kind !== 'found') return cell.kind;
  return `${placeOf(cell.test)}${cell.isMeant ? '' : '*'} ${cell.failure}`;
}

export function placeOf({ file, line }: TestCase): string {
  return `${file.replace(/^scenarios\//, '')}:${line}`;
}

export function summaryOf(cells: readonly Cell[]): string {
  const count = (kind: Cell['kind']) => cells.filter((cell) => cell.kind === kind).length;
  const byOthers = cells.filter((cell) => cell.kind === 'found' && !cell.isMeant).length;
  const note = byOthers > 0 ? ` (*${byOthers} by a test that is not meant for the bug)` : '';
  const pairs = cells.length - count('cannot have it');
  return `pairs: ${pairs}, found: ${count('found')}${note}, only with a pause: ${count('needs a pause')}, only a warning: ${count('only a warning')}, missed: ${count('MISSED')}`;
}
