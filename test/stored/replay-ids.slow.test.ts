// The newest release's replay ids of the built-in Raft keep their hashes. Almost any change to what
// decides a run shows here, and this needs no build. `npm run released -- tickets` has all releases.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RandomRun, readTicket } from '../../fuzz/index.ts';
import { CORPORA, expectedOf, outcomesOf, releases } from '../../tools/released/corpus.ts';

const corpus = join(CORPORA, releases().at(-1)!);

test('stored replay ids keep their runs', () => {
  const expected = expectedOf(corpus).tickets;
  const results: Record<string, string> = {};
  for (const name of Object.keys(expected.results).filter((one) => one.startsWith('ticket '))) {
    const read = readTicket(name.slice('ticket '.length));
    if (!read.ok) throw new Error(`${name}: ${read.problem}`);
    const run = new RandomRun(read.spec);
    while (!run.advance(1000)) continue;
    const { verdict, ticks, hash } = run.result();
    results[name] = `${verdict}, ${ticks} ticks, hash ${hash}`;
  }
  const outcomes = outcomesOf(corpus, expected, { names: {}, results });
  const changed = outcomes.filter(({ what, was, is }) => what in results && was !== is);
  expect(Object.keys(results).length).toBeGreaterThan(100);
  const firstId = changed.at(0)?.what.slice('ticket '.length) ?? '';
  const advice = [
    `${changed.length} of the runs changed. If you did not mean to change any run, your change has a mistake.`,
    'To find the first event that differs, compare the output of this command with and without the change:',
    `  npm run -s prepare && node bin/whitewater.js replay ${firstId} --trace`,
    'A deliberate change is a correction; see "How to change a run" in CONTRIBUTING.md.',
    '',
  ];
  expect(changed.slice(0, 3), advice.join('\n')).toEqual([]);
});
