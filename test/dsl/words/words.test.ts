// Every word of a condition means what the reference says.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  NODE_PROPERTIES,
  OPTION_NAMES,
  STATE_MACHINE,
} from '../../../dsl/conditions/properties.ts';
import { parseFile } from '../../../dsl/index.ts';
import * as vocabulary from '../../../dsl/syntax/vocabulary.ts';
import { tier } from '../../setup/tier.ts';
import { compareRandomRuns, compareWords } from './compare.ts';
import { COUNTS, EVENTS, GROUPS, PROPERTIES } from './definitions.ts';

tier('slow');

it.each([
  ['group', GROUPS, [...vocabulary.SELECTOR_WORDS, ...vocabulary.SELECTOR_ALIASES.keys()]],
  ['counted role', COUNTS, vocabulary.COUNTED_PLURALS],
  ['property', PROPERTIES, [...NODE_PROPERTIES.map(({ name }) => name), STATE_MACHINE, 'own']],
  ['event', EVENTS, vocabulary.EVENTS],
])('every %s has a second definition in definitions.ts, or a reason', (_, defined, words) => {
  expect(new Set(Object.keys(defined))).toEqual(new Set(words));
  expect(Object.values(defined)).not.toContain('');
});

/** For what the random runs lack. */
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

describe('both definitions agree after every tick', () => {
  it('on the built-in Raft, where every word but the settings changes its value', () => {
    const comparison = compareRandomRuns(undefined, [1, 2, 3, 4]);
    const read = (path: string): string => readFileSync(path, 'utf8');
    for (const path of SCENARIOS.map((name) => `scenarios/${name}.raft`))
      compareWords(parseFile(path, read(path), { read }).tests[0], {}, comparison);
    expect([...comparison.differences.values()]).toEqual([]);
    const settings = OPTION_NAMES.map((name) => `NODE.${name}`);
    const idle = [...comparison.values].filter(
      ([word, { size }]) => size < (settings.includes(word) ? 1 : 2),
    );
    expect(idle.map(([word]) => word)).toEqual([]);
  });

  it.each(['like-hashicorp', 'like-openraft'])('on the design %s', (design) => {
    const { differences, values } = compareRandomRuns(design, [1, 2]);
    expect([...differences.values()]).toEqual([]);
    expect(values.get('voters')?.size).toBeGreaterThan(1);
  });
});
