// The statements needed to reproduce public bug reports, on the built-in Raft and behind an
// adapter.

import { describe, expect, test } from 'vitest';
import type { TestResult } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { problems, run } from './helpers.ts';

const LED = 'cluster of 3\nelect 0\nclient a\ntick until all has applied a\n';
const outcomeOf = ({ verdict, failure, skipped }: TestResult) =>
  `${verdict} ${failure?.message ?? skipped?.reason ?? ''}`.trim();

describe.each([
  ['the core', () => undefined],
  ['an adapter', () => coreAdapter()],
])('statements for reproducing public bug reports, on %s', (_, raft) => {
  test.each([
    [
      'voters and learners change in one step',
      'reconfigure to {0 1 3} with learners {2}\ntick until 0.settledConfig is {0 1 3}\ncheck 0.learners is {2}\nreconfigure to {0 1 3} with learners {4}\neventually 0.learners is {4} and 4 has a',
    ],
    [
      'a leader shows how far each peer is',
      'isolate 2\nclient b\ntick until 1 has applied b\ncheck 0.match.1 is 0.lastIndex and 0.match.2 < 0.matchIndex.n1\ncheck 0.next.1 > 0.lastIndex',
    ],
    [
      'pending messages are lost, and later ones are not',
      'hold append-request with entries\nclient b\ntick until 0 has b\ntick\ndrop pending to 1\ndeliver all\ncheck 2 has b and 1 has not b\nrelease\neventually 1 has b',
    ],
    [
      'one kind of message is slow, and others overtake it',
      'delay append-request to 2 with entries by 8\nclient b\ntick until 0 has b\ntick 6\ncheck 1 has b and 2 has not b and 2.state is follower\neventually 2 has b within 3',
    ],
    [
      'that ends with its time, and with all faults',
      'delay append-request by 50 for 1\ndelay append-response by 50 for 1\ntick 2\nclient b\neventually all has applied b within 9\ndelay append-request by 50\ncalm\nclient c\neventually all has applied c within 9',
    ],
    [
      'a setting that it lacks is left out on request',
      'setting maxLogToKeep is 0 on 2 if possible\ncrash 2\nrestart 2',
    ],
    [
      'a full disk completes one write, and no other',
      'disk {1 2} full\nclient 1 sends b\ntick 3\nclient 2 sends c\ntick 3\ndisk 1 completes 1 write\ntick 3\ncheck 0 has committed b and not 0 has committed c',
    ],
  ])('%s', (_name, lines) => {
    expect(outcomeOf(run(LED + lines, { raft: raft() }))).toBe('passed');
  });

  test('a node starts with a shorter log only if the test asks for it', () => {
    const lost = `${LED}no convergence\ncrash 2\ndisk 2 loses 1 entry\nrestart 2`;
    expect(outcomeOf(run(`${lost}\ncheck 2.state is corrupt`, { raft: raft() }))).toBe('passed');
    const shorter = `${lost} with shorter log\ncheck 2.state is follower and 2 has not a`;
    const result = run(shorter, { raft: raft() });
    expect(outcomeOf(result)).toBe('passed');
    expect(result.notes.join()).toMatchInlineSnapshot(
      `"n2 starts with a shorter log: Raft assumes that durable entries stay"`,
    );
  });
});

test.each([
  'drop pending vote-request',
  'disk 1 completes 1 write',
  'crash 1\nrestart 1 with shorter log',
  'reconfigure to {0 1} with learners {1}',
])('`%s` fails, and explains its unmet precondition', (lines) => {
  const { failure } = run(LED + lines);
  expect([failure?.message, ...(failure?.why ?? [])].join()).toMatchSnapshot();
});

describe('nodes that are force-recovered, each from its own disk,', () => {
  const AHEAD = `${LED}isolate 2\nclient b\ntick until {0 1} has applied b\nisolate 1\nclient 1 sends c to 0\ntick 3\ncrash all\nheal\n`;
  const RECOVER = 'recover {0 1 2} as voters, each from its own disk';

  test.each([
    ['keep their logs', `${RECOVER}\ncheck 0 has c and 1 has b and 1 has not c and 2 has not b`],
    ['keep what the winner has', `${RECOVER}\nelect 0\neventually all has committed c`],
    [
      'can elect one with a shorter log',
      `${RECOVER}\nisolate 0\nelect 1\nheal\neventually all follow 1`,
    ],
    ['fence the rest', 'recover {1 2} as voters, each from its own disk, fencing all\nelect 1'],
  ])('%s', (_name, lines) => {
    expect(outcomeOf(run(AHEAD + lines))).toBe('passed');
  });

  test('lose a committed write if a majority lacks it, and the note says so', () => {
    const { verdict, notes } = run(
      'cluster of 5\nelect 0\nisolate 3 4\nclient b\ntick until 0 has applied b\ntick 3\ncrash all\nheal\nrecover {0 3 4} as voters, each from its own disk, fencing all\nisolate 0\nelect 3',
    );
    expect(verdict).toBe('passed');
    expect(notes.join()).toContain('1 write was acknowledged and lost');
  });
});

test('a second cluster cannot be simulated, and the error says so', () => {
  expect(problems('cluster of 1\nstart 1 as a cluster of its own\nadd 2 through 1')).toEqual([
    'Whitewater cannot simulate a node that bootstraps a cluster of its own',
  ]);
});

test('a request through a node that is added only later gets no answer', () => {
  expect(outcomeOf(run(`${LED}allow error timed-out: remove 2 through 3\ntick 600\nadd 3`))).toBe(
    'passed',
  );
});

test.each(['0.match', '0.match.leader', '0.match.1.2'])(
  '`%s` is an error, because `match` needs exactly one peer id',
  (path) => {
    expect(problems(`cluster of 3\ncheck ${path} is 1`)).toHaveLength(1);
  },
);

describe('a library that cannot change options while it runs', () => {
  const starts: Call<'start'>[] = [];
  const create = () => {
    const answer = createDesign('required-calls');
    return (call: Call) => {
      if (call.call === 'start') starts.push(call);
      return answer(call);
    };
  };
  const runOnIt = (text: string) =>
    outcomeOf(run(text, { raft: new Adapter(() => connectionTo(create)) }));

  test('gets the changed options when the node restarts', () => {
    expect(runOnIt('cluster of 3\ncrash 1\nset 1.heartbeat to 2\nrestart 1')).toBe('passed');
    expect(starts.some(({ id, options }) => id === 1 && options.heartbeatTicks === 2)).toBe(true);
  });

  test.each(['set 0.heartbeat to 2', 'set 1.maxLeaderTicks to 50'])(
    'skips a test with `%s`',
    (line) => {
      expect(runOnIt(`cluster of 3\ncrash 1\n${line}`)).toMatchSnapshot();
    },
  );

  test('restarts a wiped node under `unsafe rejoin`', () => {
    const text = 'cluster of 3 with unsafe rejoin\nwipe 2\nrestart 2\ncheck 2.state is follower';
    expect(runOnIt(text)).toBe('passed');
  });
});

describe('the simulated host’s unrequested help for a node', () => {
  /** A library that declares that a configuration takes effect when it is applied. */
  function countsOnApply() {
    const answer = createDesign('paper');
    return (call: Call) => {
      if (call.call !== 'hello') return answer(call);
      const hello = answer(call) as HelloAnswer;
      return { ...hello, contract: { ...hello.contract, configuration: 'apply' } };
    };
  }

  test.each([
    [
      'takes a snapshot',
      countsOnApply,
      'snapshot 0\nmark 0\nadd 3 as learner\ntick 20',
      '0.snapshotIndex > marked.snapshotIndex',
    ],
    ['stops it', () => createDesign('keeps-leading'), 'remove 0\ntick 15', '0.state is not leader'],
  ])(
    'is reported when the host %s, and `no host help` turns it off',
    (help, create, lines, effect) => {
      const runWith = (text: string) =>
        run(`${LED}no convergence\n${text}`, {
          raft: new Adapter(() => connectionTo(create)),
          trace: true,
        });
      const helped = runWith(`${lines}\ncheck ${effect}`);
      expect(outcomeOf(helped)).toBe('passed');
      expect(helped.notes.join()).toMatchSnapshot();
      expect(helped.trace?.map(({ text }) => text)).toContainEqual(
        expect.stringContaining(`the host of n0 ${help}`),
      );
      const alone = runWith(`no host help\n${lines}\ncheck not ${effect}`);
      expect([outcomeOf(alone), alone.notes.join()]).toEqual([
        'passed',
        expect.not.stringContaining('host'),
      ]);
    },
  );
});

test('`compact` gets a note if the library never drops its log', () => {
  const raft = new Adapter(() => connectionTo(() => createDesign('own-snapshots')));
  const result = run(`${LED}compact 0\ncheck 0.firstIndex is 1`, { raft });
  expect(result).toMatchObject({
    verdict: 'passed',
    notes: [expect.stringContaining('n0 dropped no entry')],
  });
});

test.each([
  ['delay snapshot-request by 40', 'stop delaying', 1],
  ['delay 40 on 0 -> 2', 'no delays', 1],
  ['delay 2 by 40', 'stop delaying', 1],
  ['duplicate 50% on 0 -> 2', 'stop duplicating', 1],
  ['reorder 50% on 0 -> 2', 'stop reordering', 1],
  ['delay 1..9', 'stop delaying', 0],
  ['delay messages by 9', 'stop delaying', 0],
  ['delay 40 on 0 -> 2', 'stop reordering', 0],
])('after `%s`, `%s` has %i warnings that the fault goes on', (fault, end, count) => {
  const said = problems(`cluster of 3\n${fault}\n${end}`);
  expect(said).toEqual(Array(count).fill(expect.stringContaining('single links or kinds')));
});
