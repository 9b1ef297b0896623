// A file that names an older edition keeps the legitimate meanings of its lines, and their numbers.

import { describe, expect, it } from 'vitest';
import { parseFile, printStatements } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';
import { parse } from './helpers.ts';

const lines = (text: string): string => `${text.replaceAll('; ', '\n')}\n`;
const KEY = 'client 1 writes operator = done';

/** How the last line of a test is read, in standard form. */
function readingOf(header: string, text: string): string {
  const file = lines(`${header}; cluster of 3; ${text}`);
  const { tests, diagnostics } = parse(file);
  expect(diagnostics).toEqual([]);
  const last = tests[0].statements.slice(-1);
  expect(last[0].span.line).toBe(file.split('\n').length - 1);
  return printStatements(last).join();
}

it.each([
  ['0.5', '0.6', 'crash follower', 'crash followers'],
  ['0.1', '0.6', 'after 3 ticks: isolate follower', 'after 3 ticks: isolate followers'],
  ['0.5', '0.6', 'cut leader -> follower', 'cut leader -> followers'],
  ['0.7', '0.8', 'shut down 1 for 5', 'crash 1 for 5'],
  ['0.7', '0.8', 'when one leader: shut down 1', 'when one leader: crash 1'],
  ['1.1', '1.2', `${KEY}; check operator is done`, 'check stateMachine.operator is done'],
  [
    '1.1',
    '1.2',
    `${KEY}; tick until the operator is not done`,
    'tick until stateMachine.operator is not done',
  ],
])('edition %s, but not %s, reads `%s` as `%s`', (older, newer, text, meant) => {
  expect(readingOf(`edition ${older}`, text)).toBe(meant);
  expect(readingOf(`edition ${newer}`, text)).toBe(readingOf('# no edition', text));
  expect(readingOf('# no edition', text)).not.toBe(meant);
});

it.each(['shut down 1 cleanly', 'client follower', 'check operator is done', 'crash a follower'])(
  '`%s` is never translated',
  (line) => expect(readingOf('edition 0.5', line)).toBe(readingOf('# no edition', line)),
);

it('the faults of 0.1.0 keep their names, although its files name no edition', () => {
  expect(readingOf('# no edition', 'run random 9 ticks with suicides, losses, schisms')).toBe(
    'run random 9 ticks with leader-crashes, losses, split-reconfigurations',
  );
});

it('a translated line runs with its old meaning, and a later failure names its own line', () => {
  const text = lines(
    'edition 0.5; cluster of 3; elect 0; crash follower; check 1 node; check 0.term is 9',
  );
  expect(runScenario(text).tests[0].failure).toMatchObject({
    statement: 'check 0.term is 9',
    span: { line: 6 },
  });
});

it('an edition in the options translates no line', () => {
  const cluster = createCluster({ edition: '0.5' });
  cluster.do(lines('elect 0; crash follower'));
  expect(cluster.nodes.filter(({ state }) => state === 'down')).toHaveLength(1);
});

describe('an ambiguous line', () => {
  it.each([
    ['0.6', '0.7', 'crash 2; check 2 are down'],
    ['0.9', '1.0', 'isolate 0; eventually 0 steps down'],
    ['1.0', '1.1', 'crash 1; check event node-crashed on {1 2}'],
    ['1.1', '1.2', 'client remove 2; eventually 0 has committed remove'],
  ])('runs with a warning in edition %s, and is an error in %s: %s', (older, newer, text) => {
    const resultIn = (header: string) =>
      runScenario(lines(`${header}; cluster of 3; elect 0; ${text}`));
    expect(resultIn(`edition ${older}`)).toMatchObject({
      passed: true,
      diagnostics: [{ severity: 'warning' }],
    });
    for (const header of [`edition ${newer}`, '# no edition'])
      expect(resultIn(header)).toMatchObject({ tests: [], diagnostics: [{ severity: 'error' }] });
  });

  it('says how it is read, and fails a strict run even with `keep:`', () => {
    const text = 'edition 0.6\ncluster of 5\nelect 0\ncrash 2\ncheck 2 are down # keep: no';
    expect(runScenario(text).report).toContain('this line is read as `check 2.state is down`');
    const [{ failure }] = runScenario(text, { strict: true }).tests;
    expect(failure).toMatchObject({ noteKind: 'ambiguous', statement: 'check 2 are down' });
  });

  it('in a definition follows the edition of the calling test', () => {
    const files = { read: () => lines('define halve; split 1/2; end') };
    const found = (text: string): unknown =>
      parseFile('a.raft', lines(`use "b.raft"; edition 0.6; ${text}`), files).diagnostics.map(
        ({ file, severity }) => `${file} ${severity}`,
      );
    expect(found('cluster of 3; halve; edition 0.7; cluster of 3')).toEqual(['b.raft warning']);
    expect(found('cluster of 3; edition 0.7; cluster of 3; halve')).toEqual(['b.raft error']);
  });

  it('does not stop an older file, even beyond the limit on diagnostics', () => {
    const text = `edition 0.6\ncluster of 3\n${'check 2 are down\n'.repeat(5)}`;
    expect(parse(text, { diagnostics: 2 }).tests).toHaveLength(1);
  });
});
