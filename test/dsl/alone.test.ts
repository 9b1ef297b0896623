// `check … recover alone` runs on a copy, and reports its result like the check at the end of a
// test.

import { describe, expect, it } from 'vitest';
import { TestRun } from '../../dsl/index.ts';
import { parse, run, runWithBrokenTimers } from './helpers.ts';

const FAULTS = 'cluster of 5\nset 0.leaderTimeout to 0\ntick 9\nlose 30%\ncrash 4\nclient foo\n';

describe('`check … recover alone` on a quorum that recovers', () => {
  it('passes without changing the tick or the hash', () => {
    const checked = run(
      `${FAULTS}check {1 2 3} recover alone\ntick 90\ncheck {0 2 4} recover alone\n`,
    );
    const plain = run(`${FAULTS}tick 90\n`);
    expect([checked.verdict, checked.ticks, checked.hash]).toEqual([
      'passed',
      plain.ticks,
      plain.hash,
    ]);
    expect(checked.notes).toEqual([]);
  });

  it('also works in the middle of a tick', () => {
    const { verdict } = run(`${FAULTS}when 1.applied is 2: check {1 2 3} recover alone\ntick 90\n`);
    expect(verdict).toBe('passed');
  });

  it('has the same result in a copy of the run', () => {
    const [test] = parse(`${FAULTS}tick 30\ncheck {1 2 3} recover alone\ntick 30\n`).tests;
    const original = new TestRun(test);
    original.advance(25);
    const copy = original.copy();
    while (!original.advance(50));
    while (!copy.advance(50));
    expect(copy.result()).toEqual(original.result());
  });
});

describe('`check … recover alone` on a quorum that does not recover', () => {
  it('stalls the test at that line, and the report gives the reason', () => {
    const { verdict, ticks, failure } = runWithBrokenTimers(
      'cluster of 3\ntick 20\ncheck {0 1} recover alone\ntick 50\n',
    );
    expect([verdict, ticks]).toEqual(['stalled', 20]);
    expect(failure).toMatchObject({
      statement: 'check {0 1} recover alone',
      property: { name: 'convergence' },
    });
    expect([failure?.message, failure?.expected, failure?.observed]).toMatchInlineSnapshot(`
      [
        "n0 and n1 cannot recover alone within 400 ticks while n2 is frozen",
        "one leader, and a new write that n0 and n1 apply",
        "there is no leader",
      ]
    `);
    expect(failure?.why.join('\n')).toMatchInlineSnapshot(`
      "n0 is a follower in term 0; its election timer is at 420 of 5000
      n1 is a follower in term 0; its election timer is at 420 of 5000
      n2 has been down since tick 20 (frozen, because another majority must recover alone)"
    `);
    expect(failure?.state.map(({ state }) => state).at(2)).toBe('down');
  });

  it('satisfies `expect violation of convergence`', () => {
    const text =
      'expect violation of convergence\ncluster of 3\ntick 20\ncheck {0 1} recover alone\n';
    const { verdict, notes } = runWithBrokenTimers(text);
    expect(verdict).toBe('passed');
    expect(notes[0]).toMatchInlineSnapshot(
      `"expected violation of convergence: n0 and n1 cannot recover alone within 400 ticks while n2 is frozen"`,
    );
    expect(runWithBrokenTimers(text.replace(/^check.*\n/m, 'no convergence\n')).verdict).toBe(
      'failed',
    );
  });

  it('is ignored where convergence is not checked', () => {
    const text = 'cluster of 3\ntick 20\nno convergence\ncheck {0 1} recover alone\n';
    const ignoring = runWithBrokenTimers(text, { disabled: ['convergence'] });
    expect(ignoring).toMatchObject({ verdict: 'passed', notes: [] });
  });
});

describe('`check … recover alone` on unsuitable nodes', () => {
  it('is skipped with a single note if they are no majority', () => {
    const { verdict, notes } = run(
      'cluster of 3\ntick until one leader\nrepeat 3 times\n  check {0} recover alone\nend\n',
    );
    expect(verdict).toBe('passed');
    expect(notes).toMatchInlineSnapshot(`
      [
        "line 4: \`check {0} recover alone\` cannot fail: it is skipped, because n0 is no majority of the configuration {0 1 2}, the newest that was committed; correct or delete it",
      ]
    `);
  });

  it('fails if no such node exists, except in a recorded run', () => {
    const text = 'cluster of 3\ncheck leader recover alone\nno convergence\n';
    const { verdict, failure } = run(text);
    expect(verdict).toBe('failed');
    expect(failure?.message).toMatchInlineSnapshot(
      `"this needs a node, but there is no leader among the members, which are n0, n1 and n2"`,
    );
    expect(run(`plan\n${text}`).verdict).toBe('passed');
  });
});
