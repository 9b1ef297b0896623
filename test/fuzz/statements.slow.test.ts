// The generator builds most statements without the parser. They must equal what the parser would
// build.

import { expect, it } from 'vitest';
import { parseStatement, printStatements, TestRun } from '../../dsl/index.ts';
import { statementOf } from '../../fuzz/generate/statements.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { sweep } from '../setup/sweep.ts';

const withoutSpans = (data: unknown) =>
  JSON.stringify(data, (key, value: unknown) => (key === 'span' ? undefined : value));

function expectParsed(line: string) {
  expect(withoutSpans(statementOf(line)), line).toBe(withoutSpans(parseStatement(line)));
}

it.each([
  'clog 3 <-> {0 12} for 15',
  'delay 10..12 on 2 -> 0',
  'cut c2 -> n0',
  'client 2 cas x from v0 to v17-3 to 1',
  'client 2 cas x from "2 words" to v3',
  'client 1 writes y = v8 to 0 without redirects',
  'client 3 sends v9',
])('the generator builds the same statement for `%s` as the parser', expectParsed);

it('the generator builds the same statement as the parser for every line of random runs', () => {
  const lines = new Set<string>();
  for (let seed = 0; seed < sweep(60, 10); seed++) {
    const spec = { seed: `lines.${seed}`, profile: 'everything', overrides: {} } as const;
    const { test } = new RandomRun({ ...spec, edition: '0.6' });
    const run = new TestRun(test, { random: createRandomPort(), record: true });
    while (!run.advance(10_000)) continue;
    for (const line of printStatements(run.recording.statements)) lines.add(line);
  }
  expect(lines.size).toBeGreaterThan(sweep(1000, 100));
  for (const line of lines) expectParsed(line);
});
