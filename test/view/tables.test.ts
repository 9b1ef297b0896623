import { describe, expect, test } from 'vitest';
import { run } from '../dsl/helpers.ts';
import type { StateRow } from '../../sim/index.ts';
import {
  EventStream,
  PLAIN,
  renderFacts,
  renderState,
  renderTable,
  shortened,
  withoutControlCharacters,
  wrapped,
} from '../../sim/view/index.ts';
import { linesWith } from '../excerpts.ts';

const row = (over: Partial<StateRow>): StateRow => ({
  node: 'n0',
  state: 'follower',
  term: '1',
  vote: '-',
  leader: 'n0',
  log: '3@1',
  commit: '3',
  applied: '3',
  timer: '1/12',
  disk: '3@1',
  remark: '',
  ...over,
});

describe('tables', () => {
  test('columns are as wide as their widest cell, numbers to the right', () => {
    const columns = [
      { title: 'name', cell: (item: [string, number]) => item[0] },
      { title: 'size', cell: (item: [string, number]) => `${item[1]}`, align: 'right' as const },
      { title: 'last', cell: () => 'x' },
    ];
    expect(
      renderTable(columns, [
        ['a', 1],
        ['longer', 12345],
      ]),
    ).toEqual(['name     size  last', 'a           1  x', 'longer  12345  x']);
  });

  test('highlighting does not change the columns', () => {
    const style = { ...PLAIN, strong: (text: string) => `<${text}>` };
    const lines = renderState(
      [row({ state: 'leader' }), row({ node: 'n1' })],
      { statement: '' },
      style,
    );
    expect(lines[1]).toContain('<leader  >');
    expect(lines[1].replace(/[<>]/g, '').indexOf('3@1')).toBe(lines[2].indexOf('3@1'));
  });

  test('the state of a cluster has the columns that bear on the failure', () => {
    const titles = (topic: Parameters<typeof renderState>[1]): string =>
      renderState([row({})], topic)[0].replace(/ +/g, ' ');
    expect(titles({ statement: 'check one leader' })).toBe('node state term log commit');
    expect(titles({ statement: 'check 0.votedFor is 1' })).toBe('node state term vote log commit');
    expect(titles({ property: 'durable promises' })).toBe('node state term vote log commit disk');
  });

  test('a learner is not called a follower', () => {
    const { state } = run('cluster of 1 with 1 learner\npause 1\ncheck one leader').failure!;
    const lines = renderState(state, { statement: '' });
    expect(lines[1]).toMatch(/^n0 +follower /);
    expect(lines[2]).toMatch(/^n1 +learner, paused /);
  });

  test('`show state` names learners', () => {
    const [{ text }] = run('cluster of 1 with 1 learner\nshow state').output;
    expect(text[1]).toMatch(/^n1@0 learner/);
  });

  test('of 1,001 nodes, the first are shown and the rest is counted', () => {
    const rows = Array.from({ length: 1_001 }, (_, id) => row({ node: `n${id}` }));
    expect(renderState(rows, { statement: '' }).at(-1)).toBe('… 989 more nodes …');
  });
});

describe('the text of trace events', () => {
  const traceOf = (text: string): string => {
    const stream = new EventStream();
    return (run(text, { trace: true }).trace ?? [])
      .flatMap((event) => stream.lines(event))
      .join('\n');
  };

  test('a message names its other endpoint, and its cause unless that is the previous line', () => {
    const lines = traceOf('cluster of 2\ncampaign 0\nsettle');
    expect(linesWith(lines, /^ *#(6|17) /)).toMatchInlineSnapshot(`
      "    #6  tick    0  n0  from n1: pre-vote-response term 1, granted
         #17  tick    0  n1  to n0: vote-response term 1, granted  <- #13"
    `);
  });

  test('a line break in a command does not end the line of an event or of a reason', () => {
    expect(traceOf('cluster of 1\nclient "foo\\nbar"')).toContain('foo␊bar');
    const facts = Object.entries({ expected: 'a\nb', observed: 'one\ntwo' });
    expect(renderFacts(facts, 80)).toEqual(['expected  a␊b', 'observed  one', '            two']);
  });

  test('a line marks the start of the final convergence check, whose client is named', () => {
    const lines = traceOf('cluster of 1');
    expect(lines).toMatchSnapshot();
  });
});

describe('text helpers', () => {
  test('a long name loses its middle', () => {
    expect(shortened('scenarios/election.raft', 12)).toBe('scen…on.raft');
    expect(shortened('short', 12)).toBe('short');
  });

  test('text breaks at spaces', () => {
    expect(wrapped('one two three', 7)).toEqual(['one two', 'three']);
    expect(wrapped('unbreakable word', 4)).toEqual(['unbreakable', 'word']);
  });

  test('control characters are shown as dots', () => {
    expect(withoutControlCharacters('a\u001b[31mb\u202e')).toBe('a·[31mb·');
  });
});
