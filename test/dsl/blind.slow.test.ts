// The tests in fixtures/blind get the verdicts that their authors expected.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, it } from 'vitest';
import { createRandomPort } from '../../fuzz/generate/generator.ts';
import { runAll } from './helpers.ts';

/** These restart a node while the dropped entries are still on their way to it. */
const RACING = ['a sleeper learns members from a snapshot', 'crash upon installing a snapshot'];

it.each(globSync('fixtures/blind/*/*.raft').sort())(
  'the scenarios in %s get the verdicts that their authors expected',
  (path) => {
    const expected = path.endsWith('pass.raft') ? 'passed' : 'failed';
    const results = runAll(readFileSync(path, 'utf8'), { random: createRandomPort() });
    expect(results).toHaveLength(30);
    expect(results.filter(({ verdict }) => verdict !== expected).map(({ test }) => test)).toEqual(
      path.endsWith('round-2/pass.raft') ? RACING : [],
    );
  },
);
