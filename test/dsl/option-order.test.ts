// The options of a statement may come in any order.

import { expect, it } from 'vitest';
import { formatSource, printStatements } from '../../dsl/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { parse } from './helpers.ts';

/** Statements in standard form, with `|` before each option. */
const STATEMENTS = [
  'client 1 reads x | by lease | from 0 | without redirects | expecting 1',
  'client 1 reads x | stale | from 0',
  'client 1 writes x = 1 | to 0 | without redirects',
  'client 1 sends a | to 0 | without redirects',
  'client 1 cas x from 1 to 2 | to 0 | without redirects',
  'client 1 appends a to x | to 0 | without redirects',
  'client 1 deletes x | to 0 | without redirects',
  'add 5 | as learner | then promote | through 0',
  'reconfigure to {0 1} | with learners {2} | staying joint | through 0',
  'crash 1 | with torn tail | for 10',
  'crash 1 | before next sync | for 2 timeouts',
  'crash 1 | keeping term, 2 entries | for 10',
  'restart 1 | with shorter log | after 3',
  'shut down 1 | cleanly | for 5',
  'lose 10% | on 0 -> 1 | for 5',
  'delay 1..5 | exponential | on 0 -> 1 | for 5',
  'drop next 2 | append-request | from 0 | to 1 | for 5',
  'hold | append-request | to 1 | with entries | for 5',
  'duplicate next | vote-request | to 1 | after 3',
  'delay next | vote-request | to 1 | by 3',
  'delay | vote-request | from 1 | by 3 | for 5',
  'recover 1 2 as voters |, each from its own disk |, fencing 0',
  'pause next goroutine at "Start/1" on 0 | for 5 | if possible',
  'run random | 50 ticks | with crashes',
  'when one leader: crash 1 | with torn tail | for 10',
  'allow error timed-out: add 5 | as learner | through 0',
];

function ordersOf(options: readonly string[]): string[] {
  if (options.length === 0) return [''];
  return options.flatMap((one, at) => ordersOf(options.toSpliced(at, 1)).map((rest) => one + rest));
}

const textOf = (line: string): string => `cluster of 5\nclient 9 writes x = 1\n${line}\n`;

it.each(sampleOf(STATEMENTS, 8, 'slow'))('%s', (statement) => {
  const [head, ...options] = statement.split(' |');
  const standard = `${head}${options.join('')}`;
  for (const order of ordersOf(options)) {
    const { diagnostics, statements } = parse(textOf(`${head}${order}`));
    expect(diagnostics, order).toEqual([]);
    expect(printStatements(statements).at(-1), order).toBe(standard);
  }
});

it('`fmt` writes the standard order', () => {
  expect(formatSource('a.raft', textOf('add 5 through 0 as learner'))).toMatchObject({
    text: textOf('add 5 as learner through 0'),
  });
});

it.each(['crash 1 for 5 with torn tail for 6', 'crash 1 for 10 2', 'add through 0 5'])(
  '`%s` stays an error',
  (line) => expect(parse(textOf(line)).tests).toEqual([]),
);
