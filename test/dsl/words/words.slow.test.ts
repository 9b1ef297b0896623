// Every word of a condition means what the reference says.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { NODE_PROPERTIES, OPTION_NAMES, STATE_MACHINE } from '../../../dsl/words/properties.ts';
import { parseFile } from '../../../dsl/index.ts';
import * as vocabulary from '../../../dsl/words/vocabulary.ts';
import { compareRandomRuns, compareWords } from './compare.ts';
import { AWKWARD_STATES, COUNTS, EVENTS, GROUPS, POSSESSIONS, PROPERTIES } from './definitions.ts';

it.each([
  ['group', GROUPS, [...vocabulary.SELECTOR_WORDS, ...vocabulary.PLURAL_OF_ROLE.keys()]],
  ['counted role', COUNTS, vocabulary.COUNTED_PLURALS],
  ['property', PROPERTIES, [...NODE_PROPERTIES.map(({ name }) => name), STATE_MACHINE, 'own']],
  ['event', EVENTS, vocabulary.EVENTS],
])(
  'every %s in conditions has an independent definition in definitions.ts, or a reason for none',
  (_, defined, words) => {
    expect(new Set(Object.keys(defined))).toEqual(new Set(words));
    expect(Object.values(defined)).not.toContain('');
  },
);

it('the manual’s table "Words in awkward states" covers every word of conditions in every state', () => {
  const [, section] = readFileSync('docs/reference/language.md', 'utf8').split(
    '### Words in awkward states',
  );
  const [head, , ...rows] = /(?:^\|.*\n)+/m
    .exec(section)![0]
    .trim()
    .split('\n')
    .map((row) =>
      row
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
  const settings = ['electionTimeout', ...OPTION_NAMES];
  const words = [
    ...vocabulary.SELECTOR_WORDS,
    ...Object.keys(COUNTS).map((noun) => `N ${noun}`),
    ...Object.keys(PROPERTIES).map((name) => `NODE.${settings.includes(name) ? 'SETTING' : name}`),
    ...Object.keys(POSSESSIONS),
    'stateMachine.x',
    'quorum of voters',
    'event EVENT',
  ];
  expect(head.slice(1)).toEqual(Object.keys(AWKWARD_STATES));
  expect(
    new Set(rows.flatMap(([first]) => first.replaceAll('`', '').split(', '))),
    'the first column of that table in docs/reference/language.md, which is not generated',
  ).toEqual(new Set(words));
  expect(rows.filter((row) => row.filter(Boolean).length !== head.length)).toEqual([]);
});

/** Takes one command through every awkward state. */
const TOUR = `cluster of 3
elect 0
tick 5
pause 1 for 15
allow error timed-out: transfer leadership to 1
drop all timeout-now for 15
tick 30
add 3 as learner
tick until 3 follow 0
reconfigure to {0 4 5} staying joint
tick 20
crash 4 5
client foo
tick 5
restart 4 5
tick until all has applied foo
compact 1
compact 4
crash 1 2
tick 2
restart 1 2
leave joint
tick 20
crash leader
tick 40
`;

/** Scenarios that reach the states and events that the random runs miss. */
const SCENARIOS = [
  'elections/forget-leader',
  'learners/promoted-at-the-right-time',
  'read-only/loop-refused',
  'read-only/source-dies',
  'errors/lost-change',
  'recovery/old-members-continue',
  'recovery/several-recoveries',
  'replication/corrupt-entry-is-not-spread',
  'snapshots/of-a-demotion',
];

describe('each word of conditions agrees with its independent definition after every tick', () => {
  it('on the built-in Raft, in runs that vary every word but the settings and reach every edge-case state', () => {
    const comparison = compareRandomRuns(undefined, [1, 2, 3, 4]);
    const read = (path: string): string => readFileSync(path, 'utf8');
    for (const path of SCENARIOS.map((name) => `scenarios/${name}.raft`))
      compareWords(parseFile(path, read(path), { read }).tests[0], {}, comparison);
    compareWords(parseFile('tour.raft', TOUR).tests[0], {}, comparison);
    expect([...comparison.differences.values()]).toEqual([]);
    const settings = OPTION_NAMES.map((name) => `NODE.${name}`);
    const idle = [...comparison.values].filter(
      ([word, { size }]) => size < (settings.includes(word) ? 1 : 2),
    );
    expect(idle.map(([word]) => word)).toEqual([]);
    const cells = [...comparison.values.keys()].flatMap((word) =>
      Object.keys(AWKWARD_STATES).map((state) => `${word}: ${state}`),
    );
    expect(cells.filter((cell) => !comparison.cells.has(cell))).toEqual([]);
  });

  it.each(['like-hashicorp', 'like-openraft'])('on the design %s', (design) => {
    const { differences, values } = compareRandomRuns(design, [1, 2]);
    expect([...differences.values()]).toEqual([]);
    expect(values.get('voters')?.size).toBeGreaterThan(1);
  });
});
