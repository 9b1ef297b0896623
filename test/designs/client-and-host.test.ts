// Whitewater's own client and host cause no failure of a correct library.

import { describe, expect, test } from 'vitest';
import { parseFile, type RunOptions, runTest, type TestResult } from '../../dsl/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter, type Switch } from '../../tools/designs/raft/index.ts';
import { runCase } from '../checks/case.ts';
import { CASES } from '../checks/cases/index.ts';
import { full, slow } from '../setup/tier.ts';
import { edited } from './planted.ts';
import { runText } from './run-text.ts';

/** Changes one node's answers. It is instantiated again at each start of the node. */
type Habit = (id: number) => (output: AdapterOutput, call: Call) => void;

const LED = 'cluster of 3; campaign 0; settle; tick 3';
const usual: Habit = () => () => undefined;

function libraryWith(habit: Habit, switches: readonly Switch[]) {
  const answer = createAdapter(switches, '1');
  const nodes = new Map<number, ReturnType<Habit>>();
  const outputOf = (node: number, call: Call, given: object = {}): AdapterOutput => {
    const output = structuredClone(given);
    nodes.get(node)?.(output, call);
    return output;
  };
  return (call: Call) => {
    if (call.call === 'hello') return { ...answer(call), failOn: 'act' };
    if (call.call === 'start') nodes.set(call.node, habit(call.id));
    if (call.call !== 'tick') return outputOf(call.node, call, pollIn(call) ? {} : answer(call));
    const { outputs } = answer({ ...call, count: 1 }) as { outputs: { node: number }[] };
    const own = (node: number) => outputs.find((one) => one.node === node);
    return {
      ticks: 1,
      outputs: call.nodes.map((node) => ({ node, ...outputOf(node, call, own(node)) })),
    };
  };
}

function run(
  lines: string,
  habit: Habit,
  switches: Switch[] = [],
  options: RunOptions = {},
): TestResult {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics).toEqual([]);
  const raft = new Adapter(() => connectionTo(() => libraryWith(habit, switches)));
  return runTest(tests[0], { raft, trace: true, failOn: 'convention', ...options });
}

const endOf = ({ verdict, failure }: TestResult): string => failure?.message ?? verdict;

function pollIn(call: Call): { from: number; left: number } | undefined {
  const [word, from, left] = call.call === 'step' ? String(call.body).split(' ') : [];
  return word === 'poll' ? { from: Number(from), left: Number(left) } : undefined;
}

/** On each such call, a node sends a message that is answered back and forth, `hops` times. */
function polls(target: number, hops: number, when: Call['call']): Habit {
  return (id) => (output, call) => {
    const isDue = call.call === when && id !== target;
    const { from: to, left } = pollIn(call) ?? { from: target, left: isDue ? hops + 1 : 0 };
    const poll = { kind: 'other', term: 0, to, body: `poll ${id} ${left - 1}` } as const;
    if (left > 0) output.messages = [...(output.messages ?? []), poll];
  };
}

slow.test(
  'a stall is exempt if slow disks make votes miss the RPC deadline, but only if a fast disk ends it',
  async () => {
    const endWith = async (ticks: number, deadline: number) => {
      const create = await edited('blocking+rpc', [
        ['switches.ts', 'RPC_TIMEOUT = 2', 'RPC_TIMEOUT = 1'],
        [
          'election.ts',
          'if (vote.refused',
          `if (node.now - node.timerStartedAt > ${deadline} || vote.refused`,
        ],
      ]);
      const text = `cluster of 2 with preVote off\nset disk.latency to ${ticks}..${ticks}`;
      const raft = new Adapter(() => connectionTo(create));
      const { verdict, gaps = [] } = runTest(parseFile('a.raft', text).tests[0], { raft });
      return [verdict, gaps.some(({ code }) => code === 'convergence/slow-messages')];
    };
    expect([await endWith(2, 5), await endWith(2, 0), await endWith(0, 0)]).toEqual([
      ['passed', true],
      ['stalled', false],
      ['stalled', false],
    ]);
  },
);

describe('`time out`', () => {
  test('advances the node until it campaigns, even if it sends other messages first', () => {
    const lines = 'no convergence; cluster of 3; time out 0; check 0.state is pre-candidate';
    expect(endOf(run(lines, polls(1, 0, 'tick')))).toBe('passed');
  });

  test('says so if a voter does not ask for votes', () => {
    const lines = `no convergence; ${LED}; disk 1 full; client a; tick 4; time out 1`;
    expect(endOf(run(lines, usual, ['blocking']))).toMatchInlineSnapshot(
      `"n1 did not ask for votes or pre-votes: it waits for a write; let that end first, with \`settle\`"`,
    );
  });
});

test('a client tries another node if a follower redirects it to itself', () => {
  const namesItself: Habit = (id) => (output) => {
    if (id === 2 && output.status?.role === 'follower') output.status.leader = 2;
  };
  const lines = `no convergence; ${LED}; client 1 sends a to 2; settle; eventually 0 has applied a within 15`;
  expect(endOf(run(lines, namesItself, [], { failOn: 'outcome' }))).toBe('passed');
});

describe('`settle`', () => {
  test('gives up with a note, and the test passes, if nodes poll for a leader endlessly', () => {
    const result = run('no convergence; cluster of 2; settle', polls(1, 1e9, 'start'));
    expect(endOf(result)).toBe('passed');
    expect(result.notes.join()).toContain('gave up');
  });

  full.test(
    'gives up with a note, and the test passes, if the leader answers endless polls',
    () => {
      const lines = 'no convergence; cluster of 3; elect 0; settle';
      const { verdict, notes } = run(lines, polls(0, 1e9, 'start'), [], { trace: false });
      expect(verdict).toBe('passed');
      expect(notes.join()).toContain('gave up');
    },
  );

  full.test('fails as a statement, not as a livelock, if clients send too many requests', () => {
    const lines = `${LED}; repeat 2000 times; client 1 sends a; end; settle`;
    const { verdict, failure } = run(lines, usual, [], { trace: false });
    expect([verdict, failure?.property, failure?.statement]).toEqual([
      'failed',
      undefined,
      'settle',
    ]);
  });
});

test('a wiped node receives replies to its own messages before it is a member again', () => {
  const lines = `no convergence; ${LED}; remove 2; tick 10; wipe 2; hold client-request; add 2; tick 4`;
  const { trace = [] } = run(lines, polls(0, 1, 'start'));
  const last = trace.findLast(({ message }) => message?.kind === 'other' && message.to === 2);
  expect(last?.kind).toBe('deliver');
  expect(last?.tick ?? 0).toBeGreaterThan(13);
});

describe('a request without an answer', () => {
  /** A node withholds its first confirmed read until it gets the command `late`. */
  const keepsRead: Habit = () => {
    let kept: AdapterOutput['reads'];
    return (output, call) => {
      if (kept === undefined && output.reads?.length) [kept, output.reads] = [output.reads, []];
      if (call.call === 'propose' && call.data.includes('late')) output.reads = kept ?? [];
    };
  };
  const READ = `${LED}; client 1 reads x from 0 without redirects; tick 70`;

  test('fails with `--fail-on convention` once it is overdue', () => {
    const { finding, evidence } = run(READ, keepsRead).failure ?? {};
    expect([finding?.rule, evidence]).toEqual(['unanswered-read', 'convention']);
  });

  test('only warns with `--fail-on act` if the answer comes late', () => {
    const result = run(`${READ}; client 2 sends late; tick 5`, keepsRead, [], { failOn: 'act' });
    expect([endOf(result), result.warnings?.map(({ rule }) => rule)]).toEqual([
      'passed',
      ['unanswered-read'],
    ]);
  });

  slow.test('fails even with `--fail-on outcome` if it is still open after the final check', () => {
    const { finding, evidence } = run(READ, keepsRead, [], { failOn: 'outcome' }).failure ?? {};
    expect([finding?.rule, evidence]).toEqual(['unanswered-read', 'outcome']);
  });
});

test('a learner that is still not promoted after the final check fails even with `--fail-on outcome`', () => {
  const { failure } = runCase(CASES['no-promotion'], 'fast', { failOn: 'outcome' });
  expect([failure?.finding?.rule, failure?.evidence]).toEqual(['no-promotion', 'outcome']);
});

describe('a node that shuts itself down', () => {
  const stopsAtSecondEntry: Habit = (id) => (output) => {
    if (id === 2 && output.write?.entries?.at(-1)?.index === 2) output.stopped = 'goodbye';
  };

  test('passes if it is being removed', () => {
    const lines = `no convergence; ${LED}; remove 2; eventually 2.state is down`;
    expect(endOf(run(lines, stopsAtSecondEntry, ['tells-removed']))).toBe('passed');
  });

  slow.test('counts as rejecting clients after its removal, but a crashed node does not', () => {
    const asks = 'expect error not-leader: client 1 sends a to 2 without redirects';
    const endAfter = (lines: string) =>
      endOf(
        run(`no convergence; ${LED}; ${lines}; ${asks}`, stopsAtSecondEntry, ['tells-removed']),
      );
    expect(endAfter('remove 2; eventually 2.state is down')).toBe('passed');
    expect(endAfter('crash 2; remove 2')).toContain('did not fail with');
  });

  test('passes if the entry that adds it is lost, but fails while that entry may still commit', () => {
    const stopsLate: Habit = (id) => {
      let ticks = 0;
      return (output, { call }) => {
        if (id === 3 && call === 'tick' && ++ticks === 80) output.stopped = 'goodbye';
      };
    };
    const added = `no convergence; ${LED}; cut 0 -> 1; cut 0 -> 2; allow error superseded, not-leader, timed-out: add 3 as learner through 0; tick 5`;
    const endAfter = (lines: string) => endOf(run(`${added}; ${lines}; tick 90`, stopsLate));
    expect(endAfter('crash 1')).toContain('n3 stops, although it is not being removed');
    expect(endAfter('tick until 1.term is 2; client 2 sends a to 1')).toBe('passed');
  });

  test('fails the run if it is still a member', () => {
    const result = run(`${LED}; client a; tick 5`, stopsAtSecondEntry);
    expect(result.verdict).toBe('violated');
    expect(endOf(result)).toMatchInlineSnapshot(
      `"n2 stops, although it is not being removed and had no error of its storage: goodbye"`,
    );
  });
});

test('a removed leader that its host has stopped starts with the commit index that it had', () => {
  let commit = 0;
  const watches: Habit = (id) => (_, call) => {
    if (call.call === 'start' && id === 0) ({ commit } = call);
  };
  const { verdict } = run(`no convergence; ${LED}; remove 0; tick 10`, watches, ['keeps-leading']);
  expect([verdict, commit]).toEqual(['passed', 2]);
});

const RESTORES_MEMBERS = `if (entry.kind === 'configuration') entry.members ??= JSON.parse(entry.data);
  const { index, members } = entry, data = '[]';`;

slow.test(
  'a removed leader that forgets its commit index, and is the first to time out, keeps running until its successor knows of the removal',
  async () => {
    const edits = [
      ['node.ts', 'Math.min(start.commit, this.log.last.index)', '0'],
      ['node.ts', '(most - least + 1));', '(most - least + 1)) + 2 * this.id * least;'],
      // Only the data of a configuration entry survives a restart, so the members are stored there.
      ['requests.ts', 'JSON.stringify(retired)', 'JSON.stringify(members)'],
      ['log.ts', 'const { index, members, data } = entry;', RESTORES_MEMBERS],
    ] as const;
    const create = await edited('keeps-leading+members-on-apply', edits);
    expect(runText(create, 'cluster of 2\nelect 0\nremove 0\ntick 100').verdict).toBe('passed');
  },
);
