// A session parses a line with only the definitions that it can reach.

import { expect, test } from 'vitest';
import { Session } from '../../dsl/index.ts';
import {
  inputThrough,
  NO_PRECEDING_INPUT,
  parsedChunksOf,
  parseContinuation,
} from '../../dsl/session/pieces.ts';

function type(session: Session, ...texts: string[]): string | undefined {
  for (const text of texts) {
    const offer = session.offer(text);
    if (offer.kind === 'wrong') return offer.diagnostics[0].hint;
    while (!session.advance(Infinity));
  }
  return undefined;
}

test('the REPL parses at most four statements for a new line, even after 200 definitions', () => {
  const definitions = Array.from({ length: 200 }, (_, at) => `define d${at}\ntick\nend`);
  let above = NO_PRECEDING_INPUT;
  const counts = ['cluster of 1', ...definitions, 'define top\nd7\nend', 'top'].map((text) => {
    const file = parseContinuation(above, text, { name: 'prompt' });
    above = inputThrough(parsedChunksOf(text, file, above, null)[0]);
    return file.statements.length;
  });
  expect(Math.max(...counts)).toBe(4);
});

test('a forked session has its own definitions, and undo removes a definition', () => {
  const session = new Session({ name: 'prompt', isInteractive: true });
  type(session, 'cluster of 1', 'define first\ntick\nend');
  const fork = session.fork();
  type(session, 'define nap\ntick 5\nend', 'nap');
  type(fork, 'define nap\nfirst\nfirst\nend', 'nap');
  expect([session.status.tick, fork.status.tick]).toEqual([5, 2]);
  expect(type(session, 'napp')).toMatchInlineSnapshot(`"did you mean \`nap\`?"`);
  session.undo(2);
  while (!session.advance(Infinity));
  expect(type(session, 'nap')).toMatchInlineSnapshot(
    `"see "Statements" in \`docs/reference/language.md\`"`,
  );
});

test('a `let` variable stays defined across REPL lines, until the next test begins', () => {
  const session = new Session({ name: 'prompt' });
  type(session, 'cluster of 3', 'elect 1', 'let old = leader', 'tick', 'tick', 'crash old');
  expect(session.status.leader).toBeNull();
  expect(type(session, 'cluster of 3', 'crash $old')).toMatchInlineSnapshot(
    `"variables come from \`for $old in …\` or a parameter of \`define\`"`,
  );
});

test('`marked` can be used any number of lines after its `mark`', () => {
  const session = new Session({ name: 'prompt' });
  expect(type(session, 'cluster of 1', 'mark 0', 'tick', 'check marked.term is 0')).toBeUndefined();
});
