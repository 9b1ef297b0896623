// The families of fixtures/wordings/meanings, and the scenarios that they stand for.

import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = 'fixtures/wordings/meanings';
const OPENING = 'cluster of 3; elect 0; client 1 writes x = 1; tick 10';
const AROUND_ACTION = '_; client 1 writes x = 7; tick 40';

/** Wordings with one meaning. The README of the folder describes the fields. */
export interface Family {
  readonly meaning: string;
  readonly accepted: readonly string[];
  readonly refused: readonly string[];
  readonly partlyRefused: readonly string[];
  readonly passes: readonly string[];
  readonly fails: readonly string[];
  readonly action?: { readonly scenario: string; readonly does: string; readonly not: string };
}

export const FAMILIES: readonly Family[] = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.txt'))
  .flatMap((name) => readFileSync(`${FOLDER}/${name}`, 'utf8').split(/(?:\r?\n){2}/))
  .map(familyOf);

function familyOf(paragraph: string): Family {
  const rows = paragraph.trim().split(/\r?\n/);
  const strange = rows.find((row) => !/^(?:[#>!?]|pass|fail|in|does|not) /.test(row));
  if (strange !== undefined) throw new Error(`${FOLDER} has an unknown kind of line: ${strange}`);
  const all = (key: string): string[] =>
    rows.filter((row) => row.startsWith(`${key} `)).map((row) => row.slice(key.length).trim());
  const [[scenario = AROUND_ACTION], [does], [not]] = ['in', 'does', 'not'].map(all);
  return {
    meaning: all('#').join(' '),
    accepted: all('>'),
    refused: all('!'),
    partlyRefused: all('?'),
    passes: all('pass'),
    fails: all('fail'),
    ...(does !== undefined && { action: { scenario, does, not } }),
  };
}

export function scenariosOf({ passes, fails, action }: Family): readonly string[] {
  return action === undefined ? [...passes, ...fails] : [action.scenario];
}

/** A scenario with some words in the place of `_`, and the number of their line. */
export function filled(
  scenario: string,
  words: string,
): { readonly text: string; readonly line: number } {
  const hasCluster = /cluster of|^new: /.test(scenario);
  const whole = hasCluster ? scenario.replace('new: ', '') : `${OPENING}; ${scenario}`;
  const lines = ['no convergence', ...whole.split('; ')];
  const at = lines.findIndex((line) => line.includes('_'));
  return { text: lines.join('\n').replace('_', () => words), line: at + 1 };
}
