// An unambiguous wording runs, and is formatted to canonical syntax. An unclear one is rejected
// with valid fixes.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatSource, parseFile, printStatements } from '../../dsl/index.ts';
import { leavesOfPattern } from '../../dsl/parser/wordings/pattern.ts';
import { allPhrases } from '../../dsl/parser/wordings/readings.ts';
import { parse, problems, run, RUNNING_LINES } from './helpers.ts';
import { ABOVE, fixed, WORDINGS } from './wordings.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

function formatted(text: string): string {
  const result = formatSource('test.raft', text);
  if (!result.ok) throw new Error(result.diagnostics[0].message);
  return result.text;
}

const below = (text: string): string => text.slice(ABOVE.length).trim().split(/\n\s*/).join('; ');
const lines = (text: string): string => text.replaceAll('; ', '\n');
const LED = 'cluster of 5; elect 0; tick until all follow 0';

function passes(text: string): void {
  const { verdict, failure } = run(lines(text));
  expect([verdict, failure?.statement]).toEqual(['passed', undefined]);
}

describe('an alternative wording of a statement', () => {
  it.each(
    sampleOf(
      WORDINGS.filter(({ runs }) => runs),
      20,
    ),
  )('is formatted to the canonical syntax: $line', ({ line, meant }) => {
    expect([below(formatted(`${ABOVE}${line}`))]).toEqual(meant);
  });

  it.each(
    sampleOf(
      WORDINGS.filter(({ runs }) => !runs),
      20,
    ),
  )('is rejected with valid fixes if it is unclear: $line', ({ line, meant }) => {
    const text = `${ABOVE}${line}`;
    const [{ fixes = [] }, ...more] = parse(text).diagnostics;
    expect(more).toEqual([]);
    expect(fixes.map((fix) => below(fixed(text, [fix])))).toEqual(meant);
    for (const fix of fixes) expect(problems(fixed(text, [fix]))).toEqual([]);
  });

  it('is reported as its author wrote it', () => {
    const { failure } = run('cluster of 3\n  assert node 2 is the leader  # why');
    expect(failure).toMatchObject({
      statement: 'assert node 2 is the leader',
      expected: '2 is the leader',
    });
    const [{ span }] = parse('cluster of 3\nkill node 7 for 20 ticks').diagnostics;
    expect(span).toMatchObject({ line: 2, column: 11, endColumn: 12 });
  });

  it('never overrides a user’s definition or a line in canonical syntax', () => {
    const own = 'define kill $node; pause $node; end; define elect $node; end; cluster of 3';
    passes(`${own}; kill 0; check one node is paused`);
    expect(problems(lines(`${own}; kill the leader`))).toHaveLength(1);
    expect(problems(lines(`${own}; make 0 leader`))).toHaveLength(1);
    expect(parse(lines(`${LED}; client 1 gets x`)).diagnostics).toMatchObject([
      { code: 'client-name' },
    ]);
  });

  it('refers in its pattern only to phrases that the grammar defines', () => {
    const phrases = allPhrases();
    const leaves = [...phrases.values()]
      .flatMap(({ groups = [] }) => groups.flat())
      .flatMap(({ pattern }) => leavesOfPattern(pattern));
    expect(leaves.filter((leaf) => leaf.kind === 'phrase' && !phrases.has(leaf.phrase))).toEqual(
      [],
    );
  });
});

describe('a file with one mistake', () => {
  it.each([
    'cluster of 3; ad 3; crash 3',
    'cluster of 3; add 3 if you can; crash 3',
    'test "a"; clustr of 3; tick',
    'test "a"; cluster of many; crash 4',
    'cluster of 3; repeat often; tick; end',
  ])('gets exactly one error: %s', (text) => expect(problems(lines(text))).toHaveLength(1));

  it.each([
    'tick',
    'test "a"; tick',
    'cluster of 5; tick; test "b"; crash 4',
    'cluster of 3; repeat 2 times:;   tick; crash 0',
    'cluster of 3; tick; end',
  ])('gets one suggested fix, which makes it valid: %s', (text) => {
    const fixes = parse(lines(text)).diagnostics.flatMap(({ fixes = [] }) => fixes);
    expect(fixes).toHaveLength(1);
    expect(problems(fixed(lines(text), fixes))).toEqual([]);
  });
});

it('`seed` also works right below `cluster of`, and the formatter moves it above', () => {
  const text = lines('cluster of 3; seed 7; tick; ');
  expect(run(text).seed).toBe('7');
  expect(formatted(text)).toBe(lines('seed 7; cluster of 3; tick; '));
});

describe('node selectors', () => {
  it.each([
    'crash a follower; check crashed in {1} and 4 nodes',
    'isolate a follower; isolate a follower; check 0 -> {1 2} is cut and 0 -> 3 is not cut',
    'pause a follower; crash two followers; check {2 3}.state is down; check running in {0 4}',
    'crash 3 4; restart crashed; check 5 nodes',
    'isolate leader; check not old-leader in all; wait for a new leader; check old-leader in {0} and leader is not 0',
    'crash leader; wait for a new leader; isolate leader; check leader hears no quorum; wait for a new leader',
    'check stateMachine.x is nothing; client 1 writes x = 1; eventually all.stateMachine.x is not nothing; check all.stateMachine.x is 1',
  ])('select the intended nodes: %s', (text) => passes(`${LED}; ${text}`));

  it('`follower` selects one follower', () => {
    passes(`${LED}; crash follower; check 4 nodes; check 1.state is down`);
  });

  it('`crash 2 followers` gets a suggested fix that crashes two of the followers', () => {
    const text = lines(`${LED}; crash 2 followers`);
    const [{ fixes = [] }] = parse(text).diagnostics;
    passes(`${fixed(text, fixes.slice(0, 1))}; check 3 nodes`);
  });
});

describe('the statement `let`', () => {
  it.each([
    'let old = leader; let t = leader.term; crash old; wait for a new leader; check leader is not old and leader.term > t; restart old; eventually old.term > t',
    'client 1 writes x = 1; tick 9; let $rest = followers; let $log = 0.log; let $x = stateMachine.x; crash $rest; check 1 node and 0.log is $log and stateMachine.x is $x',
    'client 1 writes x = 5; tick 9; let v = stateMachine.x; client 1 writes x = 6; eventually x is not v; check x is 6',
    'repeat 2 times; let $one = a follower; crash $one; end; check {1 2}.state is down and $one in {2}',
  ])('keeps the value or the nodes from the moment it ran: %s', (text) =>
    passes(`${LED}; ${text}`),
  );

  it('is an error with several values, after the variable’s use, or inside a definition', () => {
    expect(run(lines(`${LED}; let $s = all.state`)).failure?.message).toMatchInlineSnapshot(
      `"this needs one value, but state is leader at n0, follower at n1, n2, n3 and n4"`,
    );
    expect(problems(lines('cluster of 1; crash $n; let $n = 0'))).toHaveLength(1);
    expect(problems(lines('define a; let $n = 0; end'))).toHaveLength(1);
  });
});

it('`event vote-granted` fires for a granted vote, and not for a rejected one', () => {
  passes(
    'cluster of 3; isolate 2; campaign 0; eventually event vote-granted on 1; check not event vote-granted on {0 2}',
  );
  passes(
    'cluster of 2 with logs [1] [1 1], preVote off; campaign 0; settle; check event vote-refused and not event vote-granted',
  );
});

slow.describe('a line spliced at random from known lines', () => {
  const known = [...WORDINGS.map(({ line }) => line), ...RUNNING_LINES].map((one) =>
    one.split(' '),
  );
  const words = fc.constantFrom(...known);
  /** The beginning of one line and the end of another, or a line with a word of another. */
  const line = fc.oneof(
    words.map((one) => one.join(' ')),
    fc
      .tuple(words, fc.nat(5), words, fc.nat(5), fc.nat(9))
      .map(([one, cut, other, from, length]) =>
        [
          ...one.slice(0, cut),
          ...other.slice(from, from + length),
          ...(length < 3 ? one.slice(cut) : []),
        ].join(' '),
      ),
  );
  const meaning = (text: string): unknown => {
    const { statements, diagnostics } = parseFile('test.raft', text);
    return [printStatements(statements), diagnostics.map(({ code }) => code)];
  };

  it('is formatted idempotently with the same meaning, or gets only fixes that parse', async () => {
    await fc.assert(
      fc.property(line, (one) => {
        const text = `${ABOVE}${one}\n`;
        const result = formatSource('test.raft', text);
        if (result.ok) {
          expect(meaning(result.text)).toEqual(meaning(text));
          expect(formatted(result.text)).toBe(result.text);
          return;
        }
        for (const fix of result.diagnostics.flatMap(({ fixes = [] }) => fixes)) {
          const codes = parse(fixed(text, [fix])).diagnostics.map(({ code }) => code);
          expect(codes.filter((code) => /syntax|unclear|unknown-command/.test(code))).toEqual([]);
        }
      }),
      { numRuns: Number(process.env['WORDING_RUNS'] ?? sweep(300, 40)), seed: 1 },
    );
  });
});
