// Pieces of the pages.

import { shellQuoted } from '../../apps/command-line/index.ts';
import { UNPADDED } from '../docs/table.ts';

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const rule = head.map((_, at) =>
    rows.every((row) => /^[\d,–]+$/.test(row[at])) ? '--:' : '---',
  );
  return [UNPADDED, ...[head, rule, ...rows].map(line)].join('\n');
}

/** Each line is the arguments of `whitewater`. */
export function commands(...lines: readonly (readonly string[])[]): string {
  const typed = lines.map((words) => `whitewater ${words.map(shellQuoted).join(' ')}`);
  return ['```sh', ...typed, '```'].join('\n');
}

export function distinct(texts: readonly (string | undefined)[]): string[] {
  return [...new Set(texts.filter((text) => text !== undefined))];
}
