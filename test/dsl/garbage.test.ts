// Random characters and damaged files crash neither the parser nor the interpreter, and large input
// is refused early. `garbage.full.test.ts` tries thousands of texts.

import { describe, expect, it } from 'vitest';
import { parseFile } from '../../dsl/index.ts';
import { exercise, mutation, noise } from './garbage.ts';
import { NO_FILES } from './helpers.ts';
import { sweep } from '../setup/sweep.ts';
import { full, slow } from '../setup/tier.ts';

slow.describe('garbage input', () => {
  it('made of random characters does not crash the parser', () => {
    for (let seed = 0; seed < 20; seed += 1) exercise(noise(seed), `noise ${seed}`);
  });

  it('made of damaged scenario files is rejected or runs, without a crash', () => {
    let ran = 0;
    for (let seed = 0; seed < 20; seed += 1) ran += exercise(mutation(seed), `mutation ${seed}`);
    expect(ran).toBeGreaterThan(3);
  });
});

describe('huge input', () => {
  const within = (text: string): readonly string[] =>
    parseFile('huge.raft', text, NO_FILES).diagnostics.map(({ message }) => message);

  it('of fifty megabytes is rejected because of its size', () => {
    expect(within('tick\n'.repeat(10_000_000))[0]).toMatchInlineSnapshot(
      `"the file has 50,000,000 characters; at most 10,000,000 are read"`,
    );
  });

  it('may have more parentheses side by side than it may nest', () => {
    expect(within(`cluster of 3\ncheck ${'(one leader) or '.repeat(300)}no leader`)).toEqual([]);
  });

  full.it('on one line is read or refused without deep recursion', () => {
    expect(within(`cluster of 3\nclient ${'x-'.repeat(1_000_000)}`)[0]).toMatchInlineSnapshot(
      `"line 2 has 2,000,007 characters; at most 100,000 are read"`,
    );
    expect(within(`cluster of 3\ncheck ${'('.repeat(99_000)}`)[0]).toMatchInlineSnapshot(
      `"parentheses are nested deeper than 256 levels"`,
    );
    expect(within(`cluster of 3\ncheck ${'not '.repeat(24_000)}one leader`)).toEqual([]);
    expect(within(`cluster of 3\nclient ${'x-'.repeat(49_000)}x`)).toEqual([]);
    expect(within(`cluster of 3\nclient "${'\\\\'.repeat(49_000)}"`)).toEqual([]);
    expect(within(`cluster of 3\nclient ${'x '.repeat(49_000)}`)).toEqual([]);
    expect(within(`cluster of 3\ncheck ${'one leader and '.repeat(6_000)}no leader`)).toEqual([]);
  });

  full.it('with many errors is not read to the end', () => {
    const messages = within('what is this {\n'.repeat(sweep(600_000, 6_000)));
    expect(messages).toHaveLength(201);
    expect(messages.at(-1)).toMatchInlineSnapshot(
      `"only the first 200 problems are shown; the rest of the file was not read"`,
    );
  });

  slow.it('with many blocks, definitions and tests is read in time', () => {
    const many = sweep(20_000, 1_000);
    expect(within(`cluster of 3\n${'repeat 1 times\n'.repeat(5 * many)}`)[0]).toContain('no `end`');
    expect(within('define a\nend\ncluster of 1\n'.repeat(many))).toEqual([]);
    const chain = Array.from({ length: many / 2 }, (_, at) => `define d${at}\n  d${at + 1}\nend\n`);
    const calls = `${chain.join('')}define d${many / 2}\n  tick\nend\ncluster of 1\nd0\n`;
    expect(within(calls)[0]).toMatchInlineSnapshot(
      `"definitions call definitions deeper than 256 levels"`,
    );
  });
});
