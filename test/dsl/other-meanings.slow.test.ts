// If a test fails because a line has another meaning than its author may think, the report gives the line to write.

import { expect, it } from 'vitest';
import { runScenario } from '../../index.ts';

it.each([
  'crash follower; check 1 node',
  'disk 2 slow 5; client b; tick until 2 has b; shut down 2; check 2 has not b',
  'tick 5; isolate 2; add 3; tick 30; transfer leadership to 3; tick 20; client b; eventually 2 has b within 50',
  'tick 5; partition 2; add 3; tick 30; transfer leadership to 3; tick 20; client b; eventually 2 has b within 50',
  'client a b c; tick 20; set snapshot.keep to 2; compact 0; check 0.logLength is 0',
  'client 1 writes x = 1; tick 9; crash 2; client 1 reads x stale from 2 expecting 1',
  'remove 1; tick 20; crash a follower; check 1.state is down',
  'remove 1; tick 20; check 2 followers',
  'reconfigure to {0 3 4} staying joint; tick 20; crash 3 4; client foo; tick 5; check quorum of voters has foo',
  'tick 5; crash 2; check all.commitIndex is not 7',
  'client foo; tick 9; compact 2; check 2 has not foo',
  'client foo; tick 9; compact 2; check not all.log match',
  'tick 5; add 3; remove 1; tick 60; check 1 in voters',
  'always leader is 0; crash 0; tick 3',
  'tick 9; always 0.settledConfig is {0 1 2}; crash 1 2; allow error timed-out: add 3; tick 5',
  'isolate 2; always not {1 2} has foo; client foo; tick 9',
  'isolate 2; client foo; tick 9; check not followers has foo',
  'never client 1 is answered; client 1 sends a; allow error timed-out: client 1 sends b; tick 6; crash 0 1; tick 9',
  'cluster of 3 with checkQuorum off; elect 0; isolate 0; tick until leader in {1 2}; remove 0; tick until the operator is done; check exactly one leader',
  'tick 9; isolate 2; add 3 as learner; tick until the operator is done; check all.config is all.config',
  'cluster of 3 with preVote off; elect 0; isolate 2; tick until 2.term > 5; heal; never event stepped-down; tick 50',
  'tick 5; transfer leadership to 1; remove leader; tick 60; check 1 in voters',
  'client a; tick 9; snapshot 1; check event snapshot-taken on followers',
  'cut 0 -> leader',
  'partition all',
  'cluster of 3 with 1 learner; elect 0; campaign 3',
  'cluster of 3 with leaseReads on; elect 0; tick 9; forget leader 1',
  'cluster of 3 with leaseReads on, preVote off; elect 0; tick 9; campaign 1; tick 3; check 1.state is leader',
  'tick 5; time out 0',
  'recover 2 as sole voter; client a; tick 50',
  'tick 5; add 3 then promote; isolate 3; remove 2',
])('`%s` passes with the line of its hint', (scenario) => {
  const lines = (
    scenario.includes('cluster of') ? scenario : `cluster of 3; elect 0; ${scenario}`
  ).split('; ');
  const { failure } = runScenario(lines.join('\n')).tests[0];
  const hints = [...(failure?.why ?? []), ...(failure?.cause?.facts.map(([, text]) => text) ?? [])];
  expect(hints.join()).not.toContain('edition');
  const [, text, line = failure?.span.line] = [
    ...hints.join().matchAll(/write `([^`]+)`(?: in line (\d+))?/g),
  ].at(-1)!;
  const [mended] = runScenario(lines.with(Number(line) - 1, text).join('\n')).tests;
  // A request that times out may need its own `allow error`.
  expect(
    mended.failure?.noteKind === undefined ? mended.failure?.message : undefined,
  ).toBeUndefined();
});

it('a hint names all lines that must change together', () => {
  const text =
    'cluster of 3; elect 0; crash follower; restart crashed; crash follower; check event node-crashed on 2 happened twice';
  const { failure } = runScenario(text.replaceAll('; ', '\n')).tests[0];
  expect(failure?.cause?.facts.at(-1)?.[1]).toContain(
    '`crash followers` in line 3 and `crash followers` in line 5',
  );
});

it.each([
  'crash followers; client foo; tick 5; check followers have foo',
  'isolate 2; client foo; tick 5; check followers have foo',
  'tick 5; crash 2; check 2.commitIndex is not 7',
  'client foo; tick 9; crash 2; check 2 has not applied foo',
  'crash 0 1; eventually leader is not 0 within 5',
  'tick 5; crash 1 2; allow error timed-out: remove 2; tick 2; check 2 not in 0.settledConfig',
])('`%s` gets no hint that would pass without testing its claim', (scenario) => {
  const { failure } = runScenario(`cluster of 3; elect 0; ${scenario}`.replaceAll('; ', '\n'))
    .tests[0];
  expect(failure?.cause?.facts.filter(([label]) => label === 'hint')).toEqual([]);
});

it.each([
  ['crash 0; eventually leader is not 0 within 5', /^line 5 comes true \d+ ticks later$/],
  ['crash 0 1; eventually leader is not 0 within 5', /^$/],
  ['crash 1; eventually leader is not 0 within 5', /same way without its faults/],
])('`%s` fails in the same way without its faults only if it sees the same', (scenario, blame) => {
  const text = `cluster of 3; elect 0; tick 5; ${scenario}`.replaceAll('; ', '\n');
  expect(runScenario(text).tests[0].failure?.cause?.blame ?? '').toMatch(blame);
});

it('a meaning that does not help gets no hint', () => {
  const { failure } = runScenario('cluster of 3\nelect 0\ncrash follower\ncheck 0.term is 9')
    .tests[0];
  expect(failure?.cause?.facts.filter(([label]) => label === 'hint')).toEqual([]);
});
