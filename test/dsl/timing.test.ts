// Statements that act later, message filters, and conditions about counts, clients and links.

import { describe, expect, it } from 'vitest';
import {
  complete,
  CONDITION_HELP,
  recordingText,
  type TestResult,
  TestRun,
} from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { slow } from '../setup/tier.ts';
import { parse, run } from './helpers.ts';

/** A test with a settled leader n0. Semicolons separate its lines. */
const textOf = (lines: string): string =>
  `cluster of 3\ncampaign 0\nsettle\n${lines.replaceAll('; ', '\n')}`;
const traced = (lines: string): TestResult => run(textOf(lines), { trace: true });

/** Everything that happened, except the faults themselves. */
function effectsOf(lines: string): readonly string[] {
  const { trace = [], failure } = traced(`every 3 ticks: client a; ${lines}; tick to 70`);
  expect(failure?.message).toBeUndefined();
  return trace
    .filter(({ kind }) => kind !== 'fault')
    .map(({ tick, node, text }) => `${tick} ${node} ${text}`);
}

slow.describe('a statement with a duration or schedule', () => {
  it.each([
    ['crash leader', 'restart 0'],
    ['crash 0 1 with torn tail', 'restart 0 1'],
    ['pause leader', 'resume 0'],
    ['isolate leader', 'heal'],
    ['partition 0 | 1 2', 'heal'],
    ['cut 0 <-> 1', 'heal'],
    ['lose 50%', 'lose 0%'],
    ['duplicate 50% on 0 -> 1', 'calm'],
    ['reorder 50%', 'calm'],
    ['replay 50%', 'calm'],
    ['delay 2..4', 'calm'],
    ['delay 3 on 0 <-> 1', 'calm'],
    ['drop all to 1', 'calm'],
    ['hold to 1', 'release'],
    ['shuffle', 'shuffle off'],
    ['disk 1 slow 4', 'disk 1 works'],
    ['disk 1 full', 'disk 1 works'],
    ['clock 0 runs 200%', 'clock 0 runs 100%'],
  ])('`%s for 20` equals the fault, 20 ticks and its repair', (fault, undo) => {
    expect(effectsOf(`${fault} for 20`)).toEqual(effectsOf(`${fault}; tick 20; ${undo}`));
  });

  it.each([
    ['at tick 20: crash 0', 'tick to 20; crash 0'],
    ['at tick 0: crash 0', 'crash 0'],
    ['tick 5; after 20 ticks: crash 0', 'tick 25; crash 0'],
    ['every 25 ticks: pause 1 for 4', 'tick 25; pause 1 for 4; tick 25; pause 1 for 4'],
    ['lose 10%; lose 60% for 20', 'lose 60%; tick 20; lose 10%'],
    ['lose 60% for 20; tick 5; lose 10%', 'lose 60%; tick 5; lose 10%'],
    ['lose 60% for 10; lose 30% for 20', 'lose 30% for 20'],
    ['cut 0 -> 1; isolate 0 for 5', 'isolate 0; tick 5; heal; cut 0 -> 1'],
    ['isolate 0 for 5; isolate 1 for 20', 'isolate 0 1; tick 5; heal; isolate 1; tick 15; heal'],
    ['cut 0 -> 1; isolate 0 for 20; tick 5; heal', 'isolate 0 for 5'],
    ['lose 30%; lose 60% for 20; tick 5; calm', 'lose 60% for 5'],
    ['crash 1 for 20; restart 1; crash 1', 'crash 1; restart 1; crash 1'],
    [
      'crash 1 before next sync for 20',
      'crash 1 before next sync; tick until 1.state is down; tick 20; restart 1',
    ],
    [
      'chaos leader dies every 10 ticks for 15',
      'chaos leader dies every 10 ticks; tick 15; chaos leader dies every 999 ticks # keep: ends the chaos',
    ],
    ['every 10 ticks: pause 1 for 4; tick 16; calm', 'tick 10; pause 1 for 4'],
  ])('`%s` has the same trace as its steps written out', (timed, long) => {
    expect(effectsOf(timed)).toEqual(effectsOf(long));
  });
});

it.each([
  'cut 0 -> 1 for 3',
  'cut 1 -> 0 for 3',
  'cut all <-> all for 3',
  'isolate 0 for 3',
  'isolate 1 for 3',
  'partition 0 | 1 2 for 3',
  'partition 0 1 | 2 for 3',
])('after `%s`, earlier one-way cuts are back in their direction, and no others', (timed) => {
  const running = new TestRun(
    parse(textOf(`cut 0 -> 1; cut 2 -> 1; ${timed}; tick 4; no convergence`)).tests[0],
  );
  while (!running.advance(100));
  expect(running.result().verdict).toBe('passed');
  const cuts = running.scope.world.network.cutLinks().map(({ from, to }) => `${from} -> ${to}`);
  expect(cuts.sort()).toEqual(['0 -> 1', '2 -> 1']);
});

describe('a scheduled or triggered statement', () => {
  it('fails if its tick has passed or never comes', () => {
    expect(traced('tick 9; at tick 5: crash 0').failure?.message).toMatchInlineSnapshot(
      `"tick 5 has already passed: it is tick 9"`,
    );
    expect(traced('at tick 50: crash 0; tick 9').failure?.why).toMatchInlineSnapshot(`
      [
        "end the test with \`tick to 50\`, or add \`# keep: REASON\`",
      ]
    `);
  });

  it('appears in the trace with the line that scheduled it', () => {
    const { trace = [] } = traced(
      'at tick 2: isolate 1 for 3; crash 2 for 7; tick 9; no convergence',
    );
    const faults = trace.filter(({ kind, tick }) => kind === 'fault' && tick > 0);
    expect([...new Set(faults.map(({ tick, line }) => `${tick}:${line}`))]).toEqual([
      '2:4',
      '5:4',
      '7:5',
    ]);
  });

  it('gives the same hash in a copy of the run and in its recording', () => {
    const [test] = parse(
      textOf(
        'whenever one leader: isolate leader for 30; every 7 ticks: hold to 1 for 5; lose 20% for 50; tick 150',
      ),
    ).tests;
    const original = new TestRun(test, { record: true });
    original.advance(10);
    const copy = original.copy();
    for (const each of [original, copy]) while (!each.advance(100));
    expect(original.result().verdict).toBe('passed');
    expect(copy.hash).toBe(original.hash);
    expect(run(recordingText(test, original.recording)).hash).toBe(original.hash);
  });

  it.each([
    ['whenever 1.state is down: show links; crash 1 for 5; tick 9; crash 1; tick 9', 2],
    [
      'whenever event stepped-down: show links; step down 0; eventually one leader; step down leader',
      2,
    ],
    ['whenever one leader: show links; tick 30', 1],
  ])('%s acts %i times', (lines, times) => {
    expect(traced(lines).output).toHaveLength(times);
  });
});

describe('a condition', () => {
  it.each([
    ['tick', '2 followers', '1 follower'],
    ['crash 1', 'at least 2 nodes', 'at least 3 nodes'],
    ['crash 1', 'exactly 3 voters', 'more than 2 voters are up'],
    ['crash 1', 'one node is down', 'fewer than 1 node is not running'],
    ['pause 0; eventually leader.term > 1', '2 leaders and one leader', 'at most one leader'],
    ['isolate 2; client a; tick 9', '2 nodes have committed a', 'no nodes have not a'],
    ['tick', 'leader in {0 1}', 'the leader is in {1 2}'],
    ['tick', 'followers are not in {0}', 'one leader in {1 2}'],
    ['remove 2; settle', '1 in voters', '2 in leader.config'],
    ['tick', 'all.state in {leader follower}', '0.term not in {1 2}'],
    ['crash 1', 'the leader hears a quorum', '2 hears from a majority'],
    ['isolate 0', 'leader hears no quorum', 'leader hears a quorum'],
    [
      'set 0.checkQuorum to off; drop all append-response; tick 10',
      'one leader',
      'leader hears a quorum',
    ],
    ['tick', 'client 1 is not waiting', 'client 1 is answered'],
    ['client a', 'client is waiting', 'client 0 is answered'],
    [
      'client 1 sends a; tick 9',
      'client 1 is answered and client 1 got ok',
      'client 1 got not-leader',
    ],
    ['client 1 reads x; tick 9', 'client 1 got nothing', 'client 1 got 5'],
    ['crash all; client 1 sends a; tick 900', 'client 1 got timed-out', 'client 1 is answered'],
    ['cut 0 -> 1', '0 -> 1 is cut', 'the link 0 <-> 1 is cut'],
    ['isolate 0; calm', '0 <-> {1 2} was cut', '1 -> 2 was cut'],
    ['drop all with entries to 1; client a; tick 12', '1.leader is 0 and 2 has a', '1 has a'],
    ['drop all append-request without entries; client a; tick 4', '1 has a', '1 has committed a'],
    [
      'drop all to 1 of term 1; drop all messages in term 2..3; client a; tick 5',
      '2 has a',
      '1 has a',
    ],
    [
      'hold to 1 larger than 0; hold to 2 larger than 1 entry; client a; tick 5',
      '2 has a',
      '1 has a',
    ],
    ['hold to 1; client a; tick 5; deliver with entries', '1 has a', '1 has not a'],
    ['hold to 1 for 5; hold to 2; client a; tick 8', '1 has a', '2 has a'],
  ])('after `%s`, `%s` is true and `%s` is false', (lines, truth, falsehood) => {
    const { failure } = traced(`${lines}; check ${truth}; check ${falsehood}`);
    expect(failure?.statement).toBe(`check ${falsehood}`);
    expect(failure?.observed).not.toBe('');
  });
});

it('`show links` names the links that a random run cut', () => {
  const text = textOf('show links; run random 300 ticks with partitions; calm; show links');
  const [before, after] = run(text, { random: createRandomPort() }).output;
  expect(before.text).toMatchInlineSnapshot(`
    [
      "no link has been cut",
    ]
  `);
  expect(after.text[0]).toMatchInlineSnapshot(
    `"n0 <-> n1 was cut 46 times, most recently in ticks 221..221, 222..222, 224..224, 224..224, 224..224, 234..237, 237..239, 240..240, 291..291, 291..291, 296..296, 296..296, 296..296, 296..297, 297..297, 297..299, 299..299, 299..299, 299..299, 299..300"`,
  );
});

it.each(Object.keys(CONDITION_HELP))('the help’s example `%s` parses as a condition', (example) => {
  expect(parse(`cluster of 5\ncheck ${example}`).diagnostics).toEqual([]);
});

it.each([
  ['crash 0 ', 'for'],
  ['crash 0 with torn tail ', 'for'],
  ['cut 0 <-> 1 ', 'for'],
  ['partition 0 1 | 2 ', 'for'],
  ['lose 5% ', 'for'],
  ['at ', 'tick'],
  ['every 5 ticks: cr', 'crash'],
  ['drop all append-request ', 'with'],
  ['drop all append-request to 1 without ', 'entries'],
  ['hold of ', 'term'],
  ['whenever at least 2 f', 'followers'],
  ['check the leader hears a ', 'quorum'],
  ['eventually client 1 is ', 'answered'],
  ['check client 1 got ', 'not-leader'],
])('`%s` can be completed with `%s`', (line, word) => {
  expect(complete(line, { nodes: [0, 1, 2], names: [], keys: [] }).candidates).toContain(word);
});
