// A line is never data if it reads as a statement.

import { describe, expect, it } from 'vitest';
import { parseFile, printStatements } from '../../dsl/index.ts';
import { commands } from '../../dsl/kinds/kinds.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse, RUNNING_LINES } from './helpers.ts';
import { ABOVE, fixed, WORDINGS } from './wordings.ts';

const textOf = (line: string): string => `${ABOVE}${line}\n`;
const lastLineOf = (text: string): string | undefined =>
  printStatements(parse(text).statements).at(-1);

/** Whether the grammar takes every word after `client` for a command, as it does without signs. */
function isSentAsCommands(line: string): boolean {
  const { statements, tests } = parseFile('a.raft', `edition 0.5\n${textOf(line)}`);
  const { action } = statements[statements.length - 1];
  return tests.length > 0 && action.kind === 'client' && !/[:;,=.%|>]/.test(line);
}

describe('`client` before a statement', () => {
  const examples = commands.flatMap(({ example }) => example.split('\n').map((one) => one.trim()));
  const worded = WORDINGS.filter(({ runs, meant }) => runs && !meant[0].startsWith('#')).map(
    ({ line }) => line,
  );
  const lines = [...new Set([...examples, ...sampleOf([...RUNNING_LINES, ...worded], 40, 'long')])]
    // After `client`, a number names the client.
    .filter((line) => !/^\d/.test(line))
    .map((line) => `client ${line}`)
    .filter(isSentAsCommands);

  it('is tried with most statements of the language', () => {
    expect(lines.length).toBeGreaterThan(commands.length / 2);
  });

  it.each(lines)('is an error whose fixes are valid: %s', (line) => {
    const text = textOf(line);
    const { diagnostics } = parse(text);
    const [{ message, fixes = [] }] = diagnostics;
    expect(diagnostics[0]).toMatchObject({ severity: 'error', span: { line: 4 } });
    expect(message).toContain('this reads as');
    expect(fixes.at(-1)?.text).toMatch(/^client "/);
    for (const fix of fixes) {
      const codes = parse(fixed(text, [fix])).diagnostics.map(({ code }) => code);
      expect(codes.filter((code) => /syntax|unclear|ambiguous|client/.test(code))).toEqual([]);
    }
  });
});

it.each([
  ['client remove 2', 'remove 2'],
  ['client add 5', 'add 5'],
  ['client step down', 'step down leader'],
  ['client kill the leader', 'crash leader'],
  ['client status', 'show state'],
  ['client get x', 'client 0 reads x'],
  ['client 1 put x 5', 'client 1 writes x = 5'],
  ['client foo at tick 5', 'at tick 5: client foo'],
  ['at tick 5: client remove 2', 'at tick 5: remove 2'],
])('the only error of `%s` leads to `%s`', (line, meant) => {
  const text = textOf(line);
  const [{ fixes = [] }, ...others] = parse(text).diagnostics;
  expect(others).toEqual([]);
  expect(lastLineOf(fixed(text, fixes.slice(0, 1)))).toBe(meant);
});

it.each([
  'client 1 sends heal',
  'client 1 sends "remove 2"',
  'client "remove" "2"',
  'client "remove 2"',
  'client remove foo',
  'client a b c',
  'client first second last',
])('`%s` stays data', (line) => {
  expect(parse(textOf(line)).diagnostics).toEqual([]);
});

it('the name of a definition stays data', () => {
  const text = 'edition 1.2\ndefine foo\nheal\nend\ncluster of 3\nclient foo';
  expect(parse(text).diagnostics).toEqual([]);
});
