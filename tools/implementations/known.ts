// The lists in `adapters/known/`, and the command that shows each of their entries.

import { readFileSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import { displayPathOf } from '../../apps/system/files/port.ts';
import {
  type KnownBugCase,
  type KnownBugEntry,
  readKnownBugList,
  PLACEHOLDER_REASON_PREFIX,
} from '../../apps/bugs/known/format.ts';
import { scenarioPathOfCase } from '../../apps/bugs/known/scenarios.ts';
import { type Impact, IMPACTS, type Label, labelOf } from './labels/index.ts';
import type { Program } from './programs.ts';

/** An entry of a program's list. */
export interface Listed extends KnownBugEntry, Label {
  readonly program: Program;
}

/** `whitewater run TARGET OPTIONS…`, which fails while the library has the defect. */
export interface Demonstration {
  readonly file: string;
  /** The file, with a line if it has several tests. */
  readonly target: string;
  readonly options: readonly string[];
  /** What the run ends at. Undefined if no scenario reaches a user-visible failure. */
  readonly impact: Impact | undefined;
}

const RULES: Readonly<Record<Impact, readonly string[]>> = {
  'lost write or divergence': ['states-differ', 'other-entry-applied'],
  'stale read': ['stale-read'],
  crash: ['crash'],
  stall: [
    'no-leader',
    'no-write',
    'member-behind',
    'no-voters-left',
    'blocked-majority',
    'behind-under-load',
    'outage-under-load',
  ],
};

export function listOf({ id }: Program): string {
  return `adapters/known/${id}.json`;
}

/** Throws if an entry has no label. */
export function entriesOf(program: Program): Listed[] {
  const file = listOf(program);
  const { findings } = readKnownBugList(file, file);
  return findings.map((entry) => {
    const label = labelOf(program, entry.title ?? '');
    if (label === undefined) throw new Error(unlabelled(program).join('\n'));
    return { ...entry, ...label, program };
  });
}

/** A problem for each entry that lacks a title or a label. */
export function unlabelled(program: Program): string[] {
  const file = listOf(program);
  return readKnownBugList(file, file).findings.flatMap(({ title, reason }) => {
    if (title === undefined || reason.startsWith(PLACEHOLDER_REASON_PREFIX))
      return `${file}: trace this to a defect, and give it a title: ${reason}`;
    if (labelOf(program, title) !== undefined) return [];
    return `${file}: "${title}" has no label; say in tools/implementations/labels/${program.name}.ts how it was found, and whether upstream knows of it`;
  });
}

/** The options that test a program with its list. */
export function optionsOf(program: Program): string[] {
  return ['--adapter', program.adapter, '--known', listOf(program)];
}

/** What a user sees when this rule is violated; undefined for an invariant or an expectation. */
export function impactOf(rule = ''): Impact | undefined {
  return IMPACTS.find((impact) => RULES[impact].includes(rule));
}

export function scenarioOf({ program }: Listed, one: KnownBugCase): string {
  return displayPathOf(scenarioPathOfCase(resolve(listOf(program)), one), process.cwd());
}

/** The run that ends at an entry's worst user-visible failure, or else at its first violation. */
export function demonstrationOf(entry: Listed): Demonstration {
  const { program, cases, shownBy } = entry;
  const adapter = ['--adapter', program.adapter];
  const toOutcome = [...adapter, '--fail-on', 'outcome'];
  if (shownBy !== undefined) {
    const [name, impact] = shownBy;
    const file = posix.join(program.folder, 'findings', name);
    return { file, target: file, options: impact ? toOutcome : adapter, impact };
  }
  const worst = IMPACTS.flatMap((impact) => cases.filter(({ rule }) => impactOf(rule) === impact));
  const one = worst.at(0) ?? cases.find(({ after }) => after === undefined) ?? cases[0];
  const impact = impactOf(one.rule);
  const file = scenarioOf(entry, one);
  const options = [
    ...(impact === undefined ? adapter : toOutcome),
    ...(one.seed === undefined ? [] : ['--seed', one.seed]),
  ];
  return { file, target: targetOf(file, one.test), options, impact };
}

function targetOf(file: string, test = ''): string {
  const lines = readFileSync(file, 'utf8').split('\n');
  const starts = lines.flatMap((line, at) => (line.startsWith('test "') ? at : []));
  if (starts.length <= 1) return file;
  return `${file}:${(starts.find((at) => lines[at] === `test "${test}"`) ?? starts[0]) + 1}`;
}
