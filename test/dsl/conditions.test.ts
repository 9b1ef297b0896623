// Every node that a condition names is checked before the test runs.

import { expect, test } from 'vitest';
import { parseFile } from '../../dsl/index.ts';

test.each([
  'check 7.state is leader',
  'check 0.term is 7.term',
  'check 7.log match',
  'check 7 has foo',
  'check quorum of {0 7} has committed foo',
  'tick until event stepped-down on 7',
  'check one leader and not (0.term is 1 or 7 has foo)',
])('a condition that names a nonexistent node is a parse error: %s', (line) => {
  const { diagnostics } = parseFile('a.raft', `cluster of 3\n${line}\n`);
  expect(diagnostics.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "there is no node n7; this cluster has n0 to n2",
    ]
  `);
});

test.each(['0 has commited', 'quorum of all has commited'])(
  '`%s` gets a warning about the misspelt `committed`',
  (line) => {
    const { diagnostics } = parseFile('a.raft', `cluster of 3\ncheck ${line}\n`);
    expect(diagnostics.map(({ code }) => code)).toEqual(['has-stage']);
  },
);
