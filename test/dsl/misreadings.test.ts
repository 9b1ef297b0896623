// A wording whose standard form says something else is rejected, and its first fix has the natural meaning.

import { expect, it } from 'vitest';
import { createCluster, runScenario } from '../../index.ts';
import { slow } from '../setup/tier.ts';
import { parse, problems } from './helpers.ts';
import { filled } from './wording-families.ts';
import { fixed } from './wordings.ts';

const REJECTED = 'allow error not-leader: client 1 writes x = 2 to 1 without redirects; tick 9';
const OF_ANOTHER = REJECTED.replace('client 1', 'client 2');
const SECOND = 'elect 1; tick 5; transfer leadership to 2; _; check 2.state is leader';

slow.it.each([
  ['never leader changes', '_; step down 0; elect 0', false],
  ['always leader is unchanged', '_; crash 0 1; tick 9', false],
  ['never a new leader is elected', '_; step down 0; elect 0', false],
  ['check leader is unchanged for 9 ticks', 'after 5 ticks: step down 0; _', false],
  ['wait for a new leader', SECOND, true],
  ['wait for an election', 'isolate 0; _; check leader in {1 2}', true],
  ['check one leader among the rest', 'isolate 2; tick 30; _', true],
  ['check 0 is the new leader', '_', false],
  ['kill the old leader', 'elect 1; tick 5; isolate 1; _; check 1.state is down', true],
  ['eventually 1 steps down', '_', false],
  ['eventually 0 steps down within 9', 'after 2 ticks: crash 0; _', false],
  ['check all nodes have the same state', '_', true],
  ['check 1 and 2 have the same data', 'pause 2; client 1 writes y = 1; tick 9; _', false],
  ['check the write is not acknowledged', `${REJECTED}; _`, true],
  ['check the write succeeded', `${OF_ANOTHER}; _`, false],
  ['check all clients succeeded', `${OF_ANOTHER}; _`, false],
  [
    'wait for all clients',
    'allow error timed-out: client 2 reads x; _; check client 2 got 1',
    true,
  ],
  ['check 2 is not in the configuration', 'demote 2; tick 30; _', false],
  ['check 0.preVote is not true', '_', false],
  ['check 2 is follower for 9 ticks', 'after 5 ticks: crash 2; after 5 ticks: restart 2; _', false],
])(
  '`%s` in `%s` is rejected with a fix that has the natural meaning',
  (words, scenario, isTrue) => {
    const { text, line } = filled(scenario, words);
    const { diagnostics } = parse(text);
    expect(diagnostics).toMatchObject([{ severity: 'error', code: 'ambiguous', span: { line } }]);
    const { tests } = runScenario(fixed(text, diagnostics[0].fixes?.slice(0, 1) ?? []));
    expect(tests.map(({ verdict }) => verdict)).toEqual([isTrue ? 'passed' : 'failed']);
  },
);

it.each([
  ['never leader changes', '_; isolate 2; tick 60'],
  ['always leader is unchanged', '_; isolate 2; tick 60'],
  ['eventually 0 steps down', 'isolate 0; _'],
  ['check 1 is the new leader', 'elect 1; _'],
])('the fix suggested for the ambiguous `%s` passes in `%s`', (words, scenario) => {
  const { text } = filled(scenario, words);
  const [{ fixes = [] }] = parse(text).diagnostics;
  expect(runScenario(fixed(text, fixes.slice(0, 1))).passed).toBe(true);
});

it.each([
  ['cluster of 3; set 0.heartbeat to 3; wait for a leader; kill node 0; isolate 1; _', 0],
  ['crash leader; wait for a new leader; restart crashed; isolate leader; _', 0],
  ['repeat 2 times; isolate leader; _; heal; end', 0],
  ['repeat 2 times; client foo; tick 3; end; crash 0; _', 0],
  ['crash 0; wait for a new leader; _', 1],
  ['crash leader; wait for a new leader; _', 1],
  ['repeat 2 times; transfer leadership to a follower; _; end', 1],
  ['run random 50 ticks; crash 0; _', 1],
  ['define upset; elect 1; end; cluster of 3; elect 0; upset; crash 2; _', 1],
])(
  '`wait for a new leader` is an error only if the leader may have changed before: `%s` has %i',
  (scenario, count) => {
    expect(problems(filled(scenario, 'wait for a new leader').text)).toHaveLength(count);
  },
);

it('a session rejects a second `wait for a new leader`, because the leader has changed before', () => {
  const cluster = createCluster();
  for (const line of ['elect 0', 'isolate 0', 'wait for a new leader', 'heal']) cluster.do(line);
  expect(() => cluster.do('wait for a new leader')).toThrow(/may have changed earlier/);
});

it.each(['check all nodes have converged', 'check the leader has changed'])(
  'each line in the hint for `%s` is accepted',
  (words) => {
    const diagnosticsOf = (line: string) => parse(`cluster of 3\n${line}`).diagnostics;
    const lines = diagnosticsOf(words)[0].hint?.match(/(?<=`)(?:check|eventually) [^`]+/g) ?? [];
    expect(lines).not.toEqual([]);
    expect(lines.flatMap(diagnosticsOf)).toEqual([]);
  },
);
