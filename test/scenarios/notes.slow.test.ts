// `npm start` runs the bundled scenarios in the newest edition, and prints no notes of passed
// tests.

import { expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { scenarios } from './scenarios.ts';

const EDITION_LINE = /^edition .*/m;
const random = createRandomPort();

it.each(scenarios)('$name passes in the newest edition without a note on a line', (scenario) => {
  expectNoNotes(scenario.name, scenario.text);
});

// The line keeps the runs of the suite the same for users of released editions. A reader who copies
// the test into a new project must get the same verdict without it.
it.each(scenarios.filter(({ text }) => EDITION_LINE.test(text)))(
  '$name also does so without its `edition` line',
  ({ name, text }) => expectNoNotes(name, text.replace(EDITION_LINE, '')),
);

/** Other notes say what the test has caused on purpose, such as an unsafe recovery. */
function expectNoNotes(name: string, text: string): void {
  const file = parseFile(name, text, undefined, undefined, undefined, NEWEST_EDITION);
  expect(file.diagnostics).toEqual([]);
  for (const test of file.tests) {
    const { verdict, failure, notes } = runTest(test, { seed: '1', random });
    expect(verdict, failure?.message).toBe('passed');
    expect(notes.filter((note) => /^line \d+: /.test(note))).toEqual([]);
  }
}
