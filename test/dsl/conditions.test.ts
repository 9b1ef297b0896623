// What the parser checks in conditions, and how a condition finds a command.

import { expect, test } from 'vitest';
import { commandMatcher } from '../../dsl/conditions/has-command.ts';
import { parseFile, Session } from '../../dsl/index.ts';
import { commandText, encodeCommand, readCommand } from '../../sim/index.ts';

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

test('the search for a command finds exactly those with its text, of any kind', () => {
  const parts = ['', 'x', 'x = 5', 'to x ', '5'];
  const commands = parts.flatMap((key) => [
    key,
    readCommand(key),
    encodeCommand({ kind: 'delete', key }),
    ...parts.flatMap((value) => [
      encodeCommand({ kind: 'write', key, value }),
      encodeCommand({ kind: 'append', key, value }),
      encodeCommand({ kind: 'cas', key, from: 'x', to: value }),
    ]),
  ]);
  const texts = commands.map(commandText);
  expect(texts.map((text) => commands.filter(commandMatcher(text)))).toEqual(
    texts.map((text) => commands.filter((_, at) => texts[at] === text)),
  );
});

test('a session knows the commands and keys of all earlier lines, but not of an undone one', () => {
  const session = new Session({ name: 'repl', isInteractive: true });
  const errorsOf = (line: string): string[] => {
    const offer = session.offer(line);
    while (!session.advance(100)) continue;
    return offer.kind === 'wrong' ? offer.diagnostics.map(({ code }) => code) : [];
  };
  const lines =
    'cluster of 1; client 1 sends won; client 2 writes x = 1; tick 1; client 3 sends lost';
  expect(lines.split('; ').flatMap(errorsOf)).toEqual([]);
  session.undo(1);
  while (!session.advance(100)) continue;
  const asked = ['won', 'x', 'lost'].map((word) => errorsOf(`check not 0 has ${word}`));
  expect(asked).toEqual([[], ['has-stage'], ['has-stage']]);
});
