// The I/O and connection behaviour that Whitewater chooses for a whole server, and networks with
// several steps per tick.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { ConformanceHost } from '../../sim/protocol/conformance/host.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { partialAnswerer } from './partial-adapter.ts';

const SERVER: Partial<HelloAnswer> = { wantsChoices: true, can: ['lost-messages'] };
const FAST: Partial<HelloAnswer> = { model: { electionTimeoutTicksMin: 50 } };

function run(lines: string, hello = SERVER) {
  const calls: Call[] = [];
  const create = () => {
    const answer = partialAnswerer(['status']);
    return (call: Call) => {
      calls.push(call);
      if (call.call === 'hello') return { ...(answer(call) as object), ...hello };
      return call.call === 'lost' ? {} : answer(call);
    };
  };
  const raft = new Adapter(() => connectionTo(create));
  const text = `${lines.replaceAll('; ', '\n')}\nno convergence\n`;
  const result = runTest(parseFile('test.raft', text).tests[0], { raft, trace: true });
  expect(result.failure?.message).toBeUndefined();
  expect(result.verdict).toBe('passed');
  return {
    result,
    starts: calls.filter((call) => call.call === 'start'),
    losses: [
      ...new Set(
        calls.flatMap((call) => (call.call === 'lost' ? [call.refused ? 'refused' : 'lost'] : [])),
      ),
    ],
  };
}

const DOWN = 'crash 1; tick 25';
const REFUSING = 'cluster of 2 with setting refusesConnections 1';

test.each([
  ['refuses', `${REFUSING}; ${DOWN}`, ['refused']],
  ['is silent', `${REFUSING}; setting refusesConnections is 0 on 1; ${DOWN}`, []],
  ['cannot refuse across a cut', `${REFUSING}; cut 1 -> 0; ${DOWN}`, []],
  ['is not reached across a cut', `${REFUSING}; cut 0 -> 1; ${DOWN}`, ['lost']],
])(
  'the sender is told of a refused connection, a loss or nothing when a crashed peer %s',
  (_, lines, losses) => {
    expect(run(lines).losses).toEqual(losses);
  },
);

test('a refused connection is reported and traced even without the capability `lost-messages`', () => {
  const { losses, result } = run(`${REFUSING}; ${DOWN}; show trace`, { ...SERVER, can: [] });
  expect(losses).toEqual(['refused']);
  expect(JSON.stringify(result.output)).toContain('the connection is refused');
});

test('the seed decides a server’s I/O and connection behaviour unless the scenario sets it', () => {
  const runs = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => run(`seed ${seed}; cluster of 2; ${DOWN}`));
  expect(new Set(runs.map(({ losses }) => losses.join()))).toEqual(new Set(['', 'refused']));
  const drawn = runs.flatMap(({ starts }) => starts.map(({ choices }) => JSON.stringify(choices)));
  expect(new Set(drawn).size).toBe(4);
});

test('a restart has the chosen settings, a later clock and a new seed', () => {
  const { starts } = run(
    'cluster of 1 with setting interleavesIo 1, setting splitsStreams 0; tick 5; setting splitsStreams is 1 on 0; crash 0; tick 3; restart 0',
  );
  expect(starts).toMatchObject([
    { clock: 0, choices: { interleavesIo: true, splitsStreams: false } },
    { clock: 8, choices: { interleavesIo: true, splitsStreams: true } },
  ]);
  expect(starts[1].seed).not.toBe(starts[0].seed);
});

test('an adapter that does not ask gets no `choices` or `clock` at a start, and no refused connections', () => {
  const { starts, losses } = run(`cluster of 2; ${DOWN}`, { ...SERVER, wantsChoices: false });
  expect(starts[0]).not.toHaveProperty('choices');
  expect(starts[0]).not.toHaveProperty('clock');
  expect(losses).toEqual(['lost']);
});

test.each([
  [false, 1],
  [true, 0],
])(
  'with `wantsChoices` %s, a restarted node gets %i duplicates of a message from before its crash',
  (wantsChoices, count) => {
    const lines =
      'cluster of 2; duplicate next after 4; cut 1 -> 0; time out 0; tick 2; crash 1; restart 1; tick 4';
    const { trace } = run(lines, { ...SERVER, wantsChoices }).result;
    expect(trace?.filter(({ kind }) => kind === 'deliver')).toHaveLength(1 + count);
  },
);

test('with a long minimum election timeout, a write completes within one tick, and no election starts early', () => {
  const lines =
    'cluster of 3; tick 9; check no leader; elect 0; tick 2; client 1 writes x = 1 to 0; tick 1; check client 1 is answered';
  expect(run(lines, FAST).starts[0].options).toMatchObject({
    electionTimeoutTicksMin: 50,
    heartbeatTicks: 10,
  });
  expect(() => run(lines, {})).toThrow('this is false');
});

test.each([
  'elect 0; check 1.leader is not 0',
  'elect 0; client a; tick until 0 has applied a; check 1 has not applied a',
])(
  'with several network steps per tick, a wait ends at the step that satisfies it: %s',
  (lines) => {
    expect(run(`cluster of 3; ${lines}`, FAST).result.verdict).toBe('passed');
  },
);

test('in a conformance check, a node that retries at once loses one message per tick', () => {
  const hello: HelloAnswer = {
    protocol: 5,
    name: 'retries',
    version: '1',
    reports: [],
    can: ['lost-messages'],
    options: [],
  };
  const messages = [{ kind: 'other', to: 1, term: 0, body: '' }];
  const call = (one: Call) => (one.call === 'tick' ? { ticks: 1 } : { messages });
  const host = new ConformanceHost({ call } as never, hello, { voters: [0, 1] }, (id) => id);
  host.start(0);
  host.run(5);
  expect(host.sent).toHaveLength(6);
});
