// What was traced about other implementations: the lists in `adapters/known/`. The rest of the page is measured.

import { resolve } from 'node:path';
import { shownPath } from '../../system/files/port.ts';
import { type KnownEntry, readKnownFile } from '../../system/known/format.ts';
import { Scenarios } from '../../system/known/scenarios.ts';
import { quoted } from '../../view/index.ts';
import type { Program } from './programs.ts';

/** An entry of a program's list. One with a title is a defect, which gets a section of the page. */
export interface Listed extends KnownEntry {
  readonly program: Program;
}

export function listOf({ id }: Program): string {
  return `adapters/known/${id}.json`;
}

export function entriesOf(program: Program): Listed[] {
  const file = listOf(program);
  return readKnownFile(file, file).findings.map((entry) => ({ ...entry, program }));
}

/** The options that test a program with its list. */
export function optionsOf(program: Program): string[] {
  return ['--adapter', program.adapter, '--known', listOf(program)];
}

/** The arguments that show an entry's first case. It needs the list only if it follows another finding. */
export function commandOf({ program, cases: [first] }: Listed): string {
  const { seed, edition, after } = first;
  const folder = process.cwd();
  const path = new Scenarios(resolve(listOf(program)), folder).pathOf(first);
  return [
    ...['run', shownPath(path, folder)],
    ...(seed === undefined ? [] : ['--seed', seed]),
    ...(edition === undefined ? [] : ['--edition', edition]),
    ...(after === undefined ? ['--adapter', program.adapter] : [...optionsOf(program), '--trace']),
  ]
    .map(quoted)
    .join(' ');
}
