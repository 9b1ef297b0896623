// The newest release's replay ids of the built-in Raft keep their hashes, or say that they may not. Almost any
// change to what decides a run shows here, and this needs no build. `npm run released -- tickets` has all releases.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RandomRun, readReplayId } from '../../fuzz/index.ts';
import { isNewerVersion } from '../../sim/index.ts';
import { CORPORA, expectedOf, outcomesOf, releases } from '../../tools/released/corpus.ts';
import { warningsOf } from './samples.ts';

const corpus = join(CORPORA, releases().at(-1)!);
const idOf = (name: string): string => name.slice('ticket '.length);

test('stored replay ids keep their runs from edition 1.2 on, and any other run that has changed says so', async () => {
  const expected = expectedOf(corpus).tickets;
  const results: Record<string, string> = {};
  const kept = new Set<string>();
  for (const name of Object.keys(expected.results).filter((one) => one.startsWith('ticket '))) {
    const read = readReplayId(idOf(name));
    if (!read.ok) throw new Error(`${name}: ${read.problem}`);
    const run = new RandomRun(read.spec);
    while (!run.advance(1000)) continue;
    const { verdict, ticks, hash } = run.result();
    results[name] = `${verdict}, ${ticks} ticks, hash ${hash}`;
    if (!isNewerVersion('1.2', read.spec.edition ?? '')) kept.add(name);
  }
  expect(Object.keys(results).length).toBeGreaterThan(100);
  expect(kept.size).toBeGreaterThan(20);

  // A run whose change has been accepted must keep its new hash too.
  const changed = outcomesOf(corpus, expected, { names: {}, results }).filter(
    ({ what, was, is }) =>
      what in results && was !== is && (kept.has(what) || was !== expected.results[what]),
  );
  const advice = [
    `${changed.length} of the runs changed. If you did not mean to change any run, your change has a mistake.`,
    'To find the first event that differs, compare the output of this command with and without the change:',
    `  npm run -s prepare && node bin/whitewater.js replay ${idOf(changed.at(0)?.what ?? '')} --trace`,
    'A deliberate change is a correction; see "How to change a run" in CONTRIBUTING.md.',
    '',
  ];
  expect(changed.slice(0, 3), advice.join('\n')).toEqual([]);

  for (const name of Object.keys(results).filter((one) => results[one] !== expected.results[one]))
    expect(await warningsOf(idOf(name)), name).toEqual([expect.stringContaining('may differ')]);
});
