// A line is never data if it reads as a statement.

import { describe, expect, it } from 'vitest';
import { formatSource, parseFile, printStatements } from '../../dsl/index.ts';
import { commands } from '../../dsl/statements/kinds.ts';
import { runScenario } from '../../index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse, RUNNING_LINES } from './helpers.ts';
import { ABOVE, fixed, WORDINGS } from './wordings.ts';

const textOf = (edition: string, line: string): string => `edition ${edition}\n${ABOVE}${line}\n`;
const lastLineOf = (text: string): string | undefined =>
  printStatements(parse(text).statements).at(-1);

/** Whether the grammar takes every word after `client` for a command, as it does without signs. */
function isSentAsCommands(line: string): boolean {
  const { statements, tests } = parseFile('a.raft', textOf('0.5', line));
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

  it.each(lines)('is an error in edition 1.2, whose fixes are valid: %s', (line) => {
    const text = textOf('1.2', line);
    const { diagnostics } = parse(text);
    const [{ message, fixes = [] }] = diagnostics;
    expect(diagnostics[0]).toMatchObject({ severity: 'error', span: { line: 5 } });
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
  const text = textOf('1.2', line);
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
  expect(parse(textOf('1.2', line)).diagnostics).toEqual([]);
});

it('the name of a definition stays data', () => {
  const text = 'edition 1.2\ndefine foo\nheal\nend\ncluster of 3\nclient foo';
  expect(parse(text).diagnostics).toEqual([]);
});

describe('an older edition', () => {
  const scenario = (line: string): string =>
    `edition 1.1\ncluster of 3\nelect 0\n${line}\neventually 0 has committed remove\n`;

  it('sends the words, with a warning that does not fail a strict run', () => {
    const { passed, report, tests } = runScenario(scenario('client remove 2'), { strict: true });
    expect(passed).toBe(true);
    expect(report).toContain('this reads as `remove 2`');
    expect(tests[0].hash).toBe(runScenario(scenario('client "remove" "2"')).tests[0].hash);
  });

  it('keeps the line when it is formatted', () => {
    const text = scenario('client remove 2');
    expect(formatSource('a.raft', text)).toMatchObject({ text });
  });

  it('still rejects the lines that it has always rejected', () => {
    expect(parse(textOf('0.7', 'client crash 0')).diagnostics).toMatchObject([
      { severity: 'error' },
    ]);
  });
});
