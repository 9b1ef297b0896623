// What was traced about other implementations: the lists in `adapters/known/`. The rest of the page is measured.

import { resolve } from 'node:path';
import { findProperty, type Level, levelOf } from '../../sim/index.ts';
import { shownPath } from '../../apps/system/files/port.ts';
import { type KnownEntry, readKnownFile } from '../../apps/system/known/format.ts';
import { scenarioPath } from '../../apps/system/known/scenarios.ts';
import { quoted } from '../../sim/view/index.ts';
import type { Program } from './programs.ts';

/** An entry of a program's list. One with a title is a defect, which gets a section of the page. */
export interface Listed extends KnownEntry {
  readonly program: Program;
}

/** The worst first. */
export const LEVELS: readonly Level[] = ['harm', 'rule', 'expectation'];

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

/** What each case of an entry breaks. */
export function brokenBy({ cases }: Listed): { name: string; level: Level }[] {
  return cases.map(({ property, rule }) => {
    const found = findProperty(property);
    return found === undefined
      ? { name: 'a line of a test', level: 'expectation' }
      : { name: found.name, level: levelOf(found.id, rule) };
  });
}

export function worstLevel(entries: readonly Listed[]): Level {
  return LEVELS[Math.min(...entries.flatMap(brokenBy).map(({ level }) => LEVELS.indexOf(level)))];
}

/** The file of an entry's first case. */
export function scenarioOf({ program, cases: [first] }: Listed): string {
  const folder = process.cwd();
  return shownPath(scenarioPath(resolve(listOf(program)), first), folder);
}

/** The arguments that show an entry's first case. It needs the list only if it follows another finding. */
export function commandOf(entry: Listed): string {
  const { program, cases } = entry;
  const [{ seed, edition, after }] = cases;
  return [
    ...['run', scenarioOf(entry)],
    ...(seed === undefined ? [] : ['--seed', seed]),
    ...(edition === undefined ? [] : ['--edition', edition]),
    ...(after === undefined ? ['--adapter', program.adapter] : [...optionsOf(program), '--trace']),
  ]
    .map(quoted)
    .join(' ');
}
