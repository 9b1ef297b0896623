// Printed programs parse to the same program.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { printStatements } from '../../dsl/index.ts';
import { tree } from './helpers.ts';
import { RUNNING_LINES } from './helpers.ts';
import { program } from './programs.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const shape = (text: string): unknown =>
  JSON.parse(
    JSON.stringify(tree(text), (key, value: unknown) =>
      key === 'span' || key === 'line' ? undefined : value,
    ),
  );

const printed = (text: string): string => `${printStatements(tree(text)).join('\n')}\n`;

describe('the printer', () => {
  const lines = RUNNING_LINES;

  it.each(lines)('prints a statement that parses to the same syntax tree: %s', (line) => {
    expect(shape(printed(line))).toEqual(shape(line));
  });

  it.each([
    'cluster of 3 with 1 learner',
    'cluster of 3 with 2 learners',
    'check at least 1 node has committed a',
    'check at least 2 nodes have committed a',
  ])('keeps singular and plural forms: %s', (line) => {
    expect(printed(line)).toBe(`${line}\n`);
  });

  it.each([
    'cluster of 3 with logs [1 1] [] [2], unsafe rejoin, batchSizeMax 9, 2 learners',
    'check not (one leader and not (0.term is 1 or no candidate)) or all.log match',
    'check {0 $n}.stateMachine.Key is not "a \\"b\\" \\\\ \\n"',
    'tick until stateMachine.Data is X within $n',
    'for $x in a "b c" 1..5 {1 2}',
    'test "a # b"',
    'use "a.raft"',
    'show log {0 1}',
    'deliver all from 0 to c1',
    'hold all to 3',
    'hold',
    'heal',
    'elect $n 5 "x"',
  ])('preserves the syntax tree of an edge case: %s', (line) => {
    expect(shape(printed(line))).toEqual(shape(line));
  });

  slow.it('writes programs with the same meaning', async () => {
    await fc.assert(
      fc.property(program, (text) => {
        expect(shape(printed(text))).toEqual(shape(text));
      }),
      { numRuns: sweep(200, 30) },
    );
  });

  it('indents blocks and keeps golden lines', () => {
    const text =
      'define a $b\n  repeat 2 times\n    show state\n    > n0  x\n    >\n  end\nend\ncluster of 1\n';
    expect(printed(text)).toBe(text);
  });
});
