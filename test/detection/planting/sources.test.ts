import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Bug } from '../../../tools/detection/planting/index.ts';
import {
  findSourceRoot,
  loadCleanEngine,
  plantBug,
  type PlantedEngine,
} from '../../../tools/detection/planting/index.ts';
import * as dsl from '../../../dsl/index.ts';
import * as fuzz from '../../../fuzz/index.ts';
import { slow } from '../../setup/tier.ts';

// The same as in planting.test.ts, on the sources that ship. What is edited here is the name of a
// property, which the language looks up in sim/: the least code that shows whose sources run.

const PROPERTIES = 'sim/common/findings/properties.ts';

function bugWith(find: string, replace: string): Bug {
  return {
    id: 'renamed-property',
    category: 'test',
    property: 'none',
    summary: 'A property has another name.',
    source: 'made up',
    edits: [{ file: PROPERTIES, find, replace }],
  };
}

/** The first line of a property, whose name follows from its id. */
const lineOf = (name: string): string => `'${name.replaceAll(' ', '-')}': {`;

function rename(name: string, other: string): Bug {
  return bugWith(lineOf(name), lineOf(other));
}

/** Whether the engine has a property with this name. */
function knows(engine: PlantedEngine, property: string): boolean {
  const text = `cluster of 3\nexpect violation of ${property}\n`;
  return engine.parseFile('known.raft', text, { read: () => undefined }).diagnostics.length === 0;
}

slow.test(
  'the clean engine has the exports of dsl/index.ts and fuzz/index.ts, but its own modules',
  async () => {
    const engine = await loadCleanEngine();
    expect(Object.keys(engine).sort()).toEqual(Object.keys({ ...dsl, ...fuzz }).sort());
    expect(engine.parseFile).not.toBe(dsl.parseFile);
    expect(knows(engine, 'election safety')).toBe(true);
  },
);

slow.test('two bugs affect neither each other nor the clean engine', async () => {
  const [one, other, clean] = await Promise.all([
    plantBug(rename('election safety', 'election harmony')),
    plantBug(rename('log matching', 'log harmony')),
    loadCleanEngine(),
  ]);
  const known = (engine: PlantedEngine): boolean[] =>
    ['election safety', 'election harmony', 'log matching', 'log harmony'].map((property) =>
      knows(engine, property),
    );
  expect(known(one)).toEqual([false, true, true, false]);
  expect(known(other)).toEqual([true, false, false, true]);
  expect(known(clean)).toEqual([true, false, true, false]);
});

test('an edit that breaks the syntax is reported with its position', async () => {
  const bug = bugWith(lineOf('election safety'), `= ${lineOf('election safety')}`);
  const text = readFileSync(join(findSourceRoot(), PROPERTIES), 'utf8');
  const line = text.slice(0, text.indexOf(lineOf('election safety'))).split('\n').length;
  const said = await plantBug(bug).then(() => '', String);
  expect(said.replace(`${PROPERTIES}:${line}:`, '<file>:<line>:')).toMatchInlineSnapshot(
    `"BugError: planted bug renamed-property: its edits do not compile: <file>:<line>:3: Expected identifier but found "=""`,
  );
});

test('a `find` that does not match exactly once is reported with its count', async () => {
  const never = { ...bugWith('no such thing', ''), id: 'stale' };
  await expect(plantBug(never)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[BugError: planted bug stale: find matches never in sim/common/findings/properties.ts, it must match exactly once: "no such thing"]`,
  );
  const often: Bug = { ...never, edits: [{ file: PROPERTIES, find: 'statement', replace: '' }] };
  const said = await plantBug(often).then(() => '', String);
  expect(said.replace(/\d+/, '<count>')).toMatchInlineSnapshot(
    `"BugError: planted bug stale: find matches <count> times in sim/common/findings/properties.ts, it must match exactly once: "statement""`,
  );
});
