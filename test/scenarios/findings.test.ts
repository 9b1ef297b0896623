// The scenarios of the defects in other libraries, and what `tools/implementations` says about them.

import { existsSync, readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { readKnownBugList } from '../../apps/bugs/known/format.ts';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { drawsAlike } from '../../dsl/migrations/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { levelOf, NEWEST_EDITION, NO_OPERATIONS, PROPERTIES } from '../../sim/index.ts';
import { findingsOf } from '../../tools/implementations/findings.ts';
import { entriesOf, listOf, scenarioOf } from '../../tools/implementations/known.ts';
import { LABELS } from '../../tools/implementations/labels/index.ts';
import { LIBRARIES, PROGRAMS, SERVERS } from '../../tools/implementations/programs.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const entries = PROGRAMS.flatMap(entriesOf);
const all = new Set([
  ...entries.flatMap((entry) => entry.cases.map((one) => scenarioOf(entry, one))),
  ...globSync('adapters/*/findings/*.raft'),
]);
// The suite has its own tests, and a recorded run is long and allows every rejection, so `npm test` samples both.
const isSampled = (file: string): boolean =>
  file.startsWith('scenarios/') || /^plan$/m.test(readFileSync(file, 'utf8'));
const files = [...all].sort();
const toRun = [
  ...files.filter((file) => !isSampled(file)),
  ...sampleOf(files.filter(isSampled), 4),
];
const random = createRandomPort();

// A scenario that demands the faulty behaviour would keep failing after a correct fix.
slow.test.each(toRun)(
  '%s, which reproduces a library’s bug, passes on the built-in Raft',
  (file) => {
    const { tests, diagnostics } = parseFile(file, readFileSync(file, 'utf8'));
    expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    for (const each of tests) {
      // `runTest` would also demand that each fault strikes, which it need do only on the library.
      const run = new TestRun(each, { random });
      while (!run.advance(1_000));
      const { verdict, failure, skipped } = run.result();
      // Only the library has its own operations.
      if (skipped?.reason === NO_OPERATIONS.reason) continue;
      // Only a server has goroutines, files and connections.
      if (skipped !== undefined && SERVERS.some(({ folder }) => file.startsWith(`${folder}/`)))
        continue;
      expect(verdict, failure?.message).toBe('passed');
    }
  },
);

test('the lists of known bugs correspond one to one to the tested implementations', () => {
  expect(globSync('adapters/known/*.json').sort()).toEqual(PROGRAMS.map(listOf).sort());
});

function ratesAreCurrent(list: string): boolean[] {
  const { rates = [] } = readKnownBugList(list, list);
  return rates.map(({ edition }) => drawsAlike(edition, NEWEST_EDITION));
}

test.each(LIBRARIES.map(listOf))(
  '%s has the rates of the default session, and no others',
  (list) => {
    expect(ratesAreCurrent(list)).toEqual([true]);
  },
);

// The default session takes long on a server, so its list may lack rates.
test.each(SERVERS.map(listOf))('%s has no rates of an older edition', (list) => {
  expect(ratesAreCurrent(list)).not.toContain(false);
});

test('every label in `LABELS` refers to an existing known bug', () => {
  const listed = entries.map(({ program, title = '' }) => `${program.name}: ${title}`);
  const labelled = Object.entries(LABELS).flatMap(([name, labels = {}]) =>
    Object.keys(labels).map((title) => `${name}: ${title}`),
  );
  expect(labelled.filter((one) => !listed.includes(one))).toEqual([]);
});

test('loading a known bug that has no label in `LABELS` throws', () => {
  expect(() => entriesOf({ ...PROGRAMS[0], name: 'ratis' })).toThrow(/has no label/);
});

test('a bug that is marked as known upstream has an upstream reference', () => {
  const known = entries.filter(({ status }) => status !== 'unreported');
  expect(known.filter(({ upstream }) => upstream === undefined)).toEqual([]);
});

test('the bug reports in adapters/ are exactly those that known bugs refer to', () => {
  const named = entries.flatMap(({ program, report }) =>
    report === undefined ? [] : `${program.folder}/reports/${report}/README.md`,
  );
  expect([...new Set(named)].sort()).toEqual(globSync('adapters/*/reports/*/README.md').sort());
});

test('a known bug with a user-visible case has a command that reproduces a user-visible failure', () => {
  const lacking = findingsOf(PROGRAMS).filter(
    ({ shown, entries: [{ cases, shownBy }] }) =>
      shown.impact === undefined &&
      shownBy === undefined &&
      cases.some(({ property, rule }) =>
        PROPERTIES.some(({ id }) => id === property && levelOf(id, rule) === 'harm'),
      ),
  );
  expect(lacking.map(({ title }) => title)).toEqual([]);
});

test('the files that known bugs cite as evidence exist', () => {
  const cited = entries.flatMap(({ certainty = '' }) => certainty.match(/adapters\/[^`]+/g) ?? []);
  expect(cited.filter((path) => !existsSync(path))).toEqual([]);
});
