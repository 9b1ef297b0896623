// Tests that a model wrote from the README alone run at once, or after one round of hints.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fateOfLine, GUESSED_LINES } from './guessed-lines.ts';
import { fateOf } from './guesses.ts';
import { sampleOf } from '../setup/sweep.ts';

const FOLDER = 'fixtures/guesses';

it.each(
  sampleOf(
    readdirSync(FOLDER).filter((name) => name.startsWith('round')),
    1,
    'long',
  ),
)(
  'scenarios that a model wrote from the README run at once, or after following the hints: %s',
  async (round) => {
    const fates = readdirSync(`${FOLDER}/${round}`)
      .filter((name) => name.endsWith('.raft'))
      .map((name) => `${name}: ${fateOf(readFileSync(`${FOLDER}/${round}/${name}`, 'utf8'))}\n`);
    expect(fates.filter((fate) => fate.includes('never'))).toEqual([]);
    expect(fates.filter((fate) => fate.includes('at once')).length).toBeGreaterThanOrEqual(24);
    await expect(fates.join('')).toMatchFileSnapshot(`../../${FOLDER}/${round}/fates.txt`);
  },
);

it('each line that a model guessed is parsed as intended, warned about or rejected', async () => {
  const fates = sampleOf(GUESSED_LINES, 10, 'long').map(
    (one) => `${fateOfLine(one)}: ${one.line}\n`,
  );
  expect(fates.filter((fate) => !/^(?:right|warned|refused):/.test(fate))).toEqual([]);
  if (fates.length === GUESSED_LINES.length)
    await expect(fates.join('')).toMatchFileSnapshot(`../../${FOLDER}/lines/fates.txt`);
});
