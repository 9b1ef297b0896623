// `always` and `never` with `for` or `until`. laws/ends.slow.test.ts compares them with endless watches.

import { describe, expect, test } from 'vitest';
import { runScenario } from '../../api/index.ts';
import {
  ended,
  finished,
  formatSource,
  recordingText,
  Runner,
  type RunOptions,
  runTest,
  TestRun,
} from '../../dsl/index.ts';
import { FuzzRunner } from '../../fuzz/index.ts';
import { parse, run } from './helpers.ts';

const textOf = (lines: string): string =>
  `cluster of 3; campaign 0; settle; ${lines}`.replaceAll('; ', '\n');
const after = (lines: string, options?: RunOptions) => run(textOf(lines), options);

test.each([
  'crash 1 for 5; always 1.state is down for 5; tick 9',
  'never 1.state is down for 5; at tick 5: crash 1; tick 9',
  'never 1.state is down for 1 timeout; tick 20; crash 1',
  'always 1.state is follower until 1.state is down; tick; crash 1; tick',
  'never 1.state is down until 1 has foo; client foo; tick 9; crash 1',
  'always one leader until client 1 got not-leader; client 1 sends a to 1 without redirects',
  'when 1.state is down: never 2.state is down for 3; crash 1; tick 3; crash 2',
  'every 2 ticks: always one leader for 9; tick 3',
])('passes: %s', (lines) => {
  expect(after(lines).failure).toBeUndefined();
});

test.each([
  ['crash 1 for 4; always 1.state is down for 5; tick 9', 4],
  ['crash 1; restart 1 after 5; always 1.state is down for 5; tick 9', 5],
  ['never 1.state is down for 50; at tick 49: crash 1', 49],
  ['never 1.state is down for 9; calm; tick 3; crash 1', 3],
  ['never 1.state is down until 2.state is down; at tick 7: crash 1; at tick 8: crash 2', 7],
  ['never 1.state is down until event elected; tick 4; crash 1', 4],
  ['crash 2; never 1.state is down until 2.commitIndex >= 0; tick 4; crash 1', 4],
  ['always one leader for 3; at tick 2: never 1.state is down for 9; at tick 10: crash 1', 10],
])('fails: %s', (lines, tick) => {
  const { failure, ticks } = after(lines);
  expect(failure?.statement).toMatch(/^(?:always|never) /);
  expect(ticks).toBe(tick);
});

describe('after the last line', () => {
  test('time passes as with a wait', () => {
    const hashOf = (lines: string) => after(`isolate 2; client a; ${lines}`).hash;
    expect(hashOf('never 2 has a for 30')).toBe(hashOf('tick 30'));
    expect(hashOf('never 2 has a until 1 has applied a')).toBe(
      hashOf('tick until 1 has applied a'),
    );
  });

  test('an `until` that never comes fails, although the final recovery would bring it', () => {
    const { failure, ticks } = after(
      'isolate 2; client a; always one leader until 2 has a; tick 5',
    );
    expect(ticks).toBe(1005);
    expect(failure?.message).toMatchInlineSnapshot(
      `"this watch never ended: \`2 has a\` was still false at tick 1005, 1,000 ticks after the last line"`,
    );
    expect(failure?.inFinalCheck).toBeUndefined();
  });

  test('a copy of the run ends as the run does', () => {
    const original = new TestRun(
      parse(textOf('never no leader for 9; always one leader until 1.term > 1')).tests[0],
    );
    original.advance(5);
    const results = [original.copy(), original].map((one) => {
      while (!one.advance(1000));
      return one.result();
    });
    expect(results[0]).toEqual(results[1]);
    expect(results[0].ticks).toBe(1000);
  });
});

test.each([
  ['never 1.state is down until one leader; tick 9', 'watches nothing'],
  ['crash 1 for 9; always 1.commitIndex < 9 for 5; tick 50', 'never known'],
  ['never candidates.term > 5 for 5; tick 9; crash 0; tick 50', 'never known'],
])('a watch that saw nothing before its end says so: %s', (lines, reason) => {
  const { lineNotes = [], failure } = after(lines);
  expect([failure, ...lineNotes].map((one) => one?.message).join()).toContain(reason);
});

test('a watch that has ended gets no note for what follows', () => {
  const { lineNotes = [] } = after(
    'always 1.commitIndex < 9 for 5; tick 5; crash 1; tick 50; client a',
  );
  expect(lineNotes).toEqual([]);
});

test('the hint for a missing leader keeps the end', () => {
  const { failure } = after('always leader in {0 1} for 9; crash 0');
  expect(failure?.why[0]).toContain('`always no leader or leader in {0 1} for 9`');
});

test('`explore` refuses an `until` that is waiting', () => {
  const { failure } = after('always one leader until 1.term > 1; explore 1 command');
  expect(failure?.message).toContain('`until`');
});

test.each([
  ['always one leader until event elected on {1 2}', 'each of these nodes'],
  ['always one leader until event stepped-down on leader because removed', 'ends the role'],
  ['eventually event vote-refused on {1 2} to 0 because voted', 'each of these nodes'],
])('`%s` is ambiguous, and its fixes are valid', (line, message) => {
  const [error] = parse(textOf(line)).diagnostics;
  expect(error.message).toContain(message);
  expect(error.fixes).toHaveLength(2);
  for (const { text } of error.fixes!) expect(parse(textOf(text)).diagnostics).toEqual([]);
});

test('the formatter keeps the unit that tells ticks from a node', () => {
  const text = `${textOf('client 1 writes x = 5; always stateMachine.x is not 6 for 2 ticks')}\n`;
  expect(formatSource('test.raft', text)).toMatchObject({ ok: true, text });
});

describe('tools', () => {
  const FAILING = textOf(
    'let $n = 2; client a; tick 5; isolate $n; client b; tick 5; never $n has b for 40; heal 0 -> $n; heal $n -> 0',
  );

  test('a recording repeats the run, and shrinks to the same failure', () => {
    const [written] = parse(FAILING).tests;
    const original = ended(new TestRun(written, { record: true }));
    const recording = recordingText(written, original.recording);
    expect(run(recording).hash).toBe(original.hash);
    const shrinker = new FuzzRunner({}).startShrinker(recording, { budgetWork: 50_000 });
    const { text } = ended(shrinker).best;
    expect(text.split('\n').length).toBeLessThan(recording.split('\n').length);
    expect(run(text).failure?.message).toMatch(/^this became true/);
  });

  test('the search for a cause finds the line that broke a watch in its time', () => {
    const [failing] = parse(textOf('always one leader for 20; client a; tick 5; crash 0')).tests;
    const { failure } = finished(new Runner({}).cause(failing, runTest(failing), {}));
    expect(failure?.cause?.sentence).toContain('crash 0');
  });

  test('`--strict` accepts the lines that only the time after the last line tests', () => {
    const lines = 'isolate 2; client a; tick 3; heal 2 -> 0; never 2 has a for 50';
    expect(runScenario(textOf(lines), { strict: true })).toMatchObject({ passed: true });
  });
});
