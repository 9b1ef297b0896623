// No line is silently read with another meaning.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatSource, missingFeaturesFor, TestRun } from '../../dsl/index.ts';
import { createCluster, runScenario } from '../../index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { droppable } from './droppable.ts';
import { parse, run } from './helpers.ts';
import { ABOVE, fixed } from './wordings.ts';

const lines = (text: string): string => `${text.replaceAll('; ', '\n')}\n`;
const rowsOf = (name: string): string[] =>
  readFileSync(`fixtures/wordings/${name}.txt`, 'utf8')
    .split(/\r?\n/)
    .filter((row) => /^[^#]/.test(row));
const severities = (text: string): string[] =>
  parse(text).diagnostics.map(({ severity }) => severity);

it('droppable.txt lists exactly the words that the parser may ignore in a line', () => {
  expect(droppable()).toEqual(
    rowsOf('droppable')
      .flatMap((row) => row.split(' '))
      .sort(),
  );
});

describe('an ambiguous line', () => {
  const rows = rowsOf('ambiguous').map((row) => row.split(/ +!(?: |$)/));

  it.each(sampleOf(rows, 12))('is an error with unambiguous fixes: %s', (written, choices) => {
    const text = `${ABOVE}${lines(written)}`;
    const { diagnostics } = parse(text);
    expect(severities(text)).toEqual(['error']);
    const formatted = formatSource('test.raft', text);
    expect(formatted.ok && parse(formatted.text).diagnostics).toMatchObject([
      { message: diagnostics[0].message },
    ]);
    const { fixes = [] } = diagnostics[0];
    expect(fixes.map(({ text }) => text.replaceAll('\n', '; ')).join(' || ')).toBe(choices);
    for (const fix of fixes) {
      const codes = parse(fixed(text, [fix])).diagnostics.map(({ code }) => code);
      expect(codes).not.toContain('ambiguous');
    }
  });

  it.each([
    ...sampleOf(rows, 12).map(([written]) => written),
    'check 2 has [1 2]',
    'when 0 has crashed: heal',
    'client 1 increments x',
    'client remove 2',
  ])('is rejected at its place, with a line that is valid when pasted: %s', (written) => {
    const text = `${ABOVE}${lines(written)}`;
    const [{ severity, span, hint = '', fixes = [] }] = parse(text).diagnostics;
    expect(severity).toBe('error');
    const all = text.split('\n');
    const pasted = [...hint.matchAll(/`([^`]+)`/g)].map(([, line]) =>
      all.with(span.line - 1, line).join('\n'),
    );
    const mended = [...fixes.map((fix) => fixed(text, [fix])), ...pasted];
    expect(mended.map((one) => severities(one).length)).toContain(0);
  });

  it.each([
    ['isolate 0; heal 0 and 1', 'check 0 -> 2 is cut and not 0 -> 1 is cut and not 1 -> 0 is cut'],
    [
      'partition 0 4 | 1; heal 1 and 0',
      'check 1 -> 4 is cut and 0 -> 2 is cut and not 0 -> 1 is cut',
    ],
    ['crash a random follower', 'check 4.state is down'],
    ['client a; tick 9; crash 1; restart 1 from snapshot', 'check 1.logLength is 0 and 1 has a'],
    ['client 1 reads x stale from 2; check reads are linearizable', 'tick 9'],
    [
      'client 1 writes x = 1; client 1 reads x; eventually the write is answered',
      'check 0.stateMachine.x is 1',
    ],
    [
      'client 1 writes x = 1; client 1 reads x; client 1 sends a; check the read returned 1',
      'tick',
    ],
  ])('has a line that runs for its second meaning: %s', (written, check) => {
    const text = lines(`cluster of 5; elect 0; ${written}; ${check}`);
    const [{ fixes = [] }] = parse(text).diagnostics;
    expect(fixes).toHaveLength(2);
    expect(run(fixed(text, fixes.slice(1))).failure).toBeUndefined();
  });

  it('is an error whichever edition an option chooses', () => {
    expect(runScenario(lines('cluster of 5; check 2 are down'), { edition: '0.5' }).tests).toEqual(
      [],
    );
    expect(() => createCluster({ edition: '0.5' }).do('split 1/2')).toThrow(/sizes/);
  });

  it('is recognized from the keys and commands that clients used earlier in the session', () => {
    const cluster = createCluster();
    for (const line of ['elect 0', 'client 1 sends 7', 'client 2 writes x = 1', 'tick 1'])
      cluster.do(line);
    cluster.do('wait for all clients\ncheck 0 has 7 and client 1 is answered');
    expect(() => cluster.do('check 0 has x')).toThrow(/for the key/);
  });
});

describe('an unambiguous line gets the verdict of its natural meaning', () => {
  const TWO_LEADERS =
    'cluster of 3 with checkQuorum off; elect 0; isolate 0; wait until 1 or 2 is leader';
  it.each([
    ['failed', `${TWO_LEADERS}; check only one leader`],
    ['failed', 'cluster of 3; elect 0; transfer leadership from 2 to 1; tick 20'],
    ['passed', 'cluster of 3; check not leader in {0}; elect 1; check not leader in {0}'],
  ])('%s: %s', (verdict, text) => expect(run(lines(text)).verdict).toBe(verdict));

  it.each([
    ['passed', 'cluster of 3; elect 0; tick 50; check leader does not change'],
    ['passed', 'cluster of 3; elect 0; crash 0 1; tick 100; check no new leader is elected'],
    ['failed', 'cluster of 3; elect 0; crash 0; tick 100; check no new leader is elected'],
  ])('%s after its last fix: %s', (verdict, text) => {
    const [{ fixes = [] }] = parse(lines(text)).diagnostics;
    expect(run(fixed(lines(text), fixes.slice(-1))).verdict).toBe(verdict);
  });
});

it('a check of a key that no client uses gets a "cannot fail" warning', () => {
  const lineNotesOf = (key: string): unknown =>
    run(
      lines(
        `cluster of 3; client 1 writes x = 1; tick; check all.stateMachine.${key} is not 1; tick 60`,
      ),
    ).lineNotes;
  expect(lineNotesOf('X')).toMatchObject([{ message: 'cannot fail: no client uses the key `X`' }]);
  expect(lineNotesOf('x')).toBeUndefined();
});

it('the hint for `do not crash 0` does not suggest a statement that starts with `no`', () => {
  expect(parse(lines('cluster of 3; do not crash 0')).diagnostics[0].hint).not.toContain('`no ');
});

it('the skip reason suggests `elect` if the library cannot set an election timer', () => {
  const [test] = parse(lines('cluster of 3; set 1.leaderTimeout to 0')).tests;
  const { about } = new TestRun(test, {}).scope.world.raft;
  const can = new Set([...about.can].filter((one) => one !== 'timeouts'));
  expect(missingFeaturesFor(test, { ...about, can }, false).next().value?.reason).toContain(
    '`elect 1`',
  );
});
