// The boundaries of safety rules: what each allows, and the nearest behaviour that it must still report.

import { describe, expect, it } from 'vitest';
import { configurationOf, makeEntry, NO_REQUEST } from '../../core/index.ts';
import { type RunOptions, TestRun } from '../../dsl/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { callNode, CORE, type Implementation, type Packet, type World } from '../../sim/index.ts';
import { noteFirstActAsLeader } from '../../sim/checks/facts/elections/leaders.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { parse, run } from '../dsl/helpers.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';

/** The built-in Raft after some statements, checked as an implementation that declares `declared`. */
function worldAfter(text: string, declared: Partial<Implementation> = {}): World {
  const about = { ...CORE.about, ...declared };
  return worldOf({ about, begin: () => ({ ...CORE, about }), end: () => undefined }, text);
}

function worldOf(raft: RunOptions['raft'], text: string): World {
  const running = new TestRun(parse(`${text}\nno convergence`).tests[0], { raft });
  while (!running.advance(500));
  expect(running.result().failure?.message).toBeUndefined();
  return running.scope.world;
}

/** The rules that n2 breaks by sending n0 a message of term 1. */
function rulesOfSending(world: World, fields: Partial<Packet>) {
  world.checker.sent({ from: 2, to: 0, id: 1, term: 1, ...fields } as Packet);
  return world.violations.map(({ rule }) => rule);
}

describe('while a node’s new term is not durable yet', () => {
  const WRITING = 'cluster of 3\ndisk 2 slow 20\ncampaign 0\ntick 6\ncheck 2.term is 1';
  const HEARTBEAT_ANSWER = { kind: 'append-response', success: true, matchIndex: 0 } as const;

  it.each<Partial<Packet>>([
    HEARTBEAT_ANSWER,
    { ...HEARTBEAT_ANSWER, success: false },
    { kind: 'vote-response', granted: false },
    { kind: 'snapshot-response', matchIndex: 0 },
  ])('it may send %j', (fields) => {
    expect(rulesOfSending(worldAfter(WRITING), fields)).toEqual([]);
  });

  it.each<Partial<Packet>>([
    { kind: 'vote-request' },
    { kind: 'vote-response', granted: true },
    { ...HEARTBEAT_ANSWER, matchIndex: 1 },
  ])('it must not send %j', (fields) => {
    expect(rulesOfSending(worldAfter(WRITING), fields)).toContain('term-not-durable');
  });

  it('even a heartbeat response is a violation if no write of the term is pending', () => {
    const world = worldAfter(WRITING);
    world.node(2).disk.losePending(false);
    expect(rulesOfSending(world, HEARTBEAT_ANSWER)).toEqual(['term-not-durable']);
  });

  it('a candidate may send a rejection before it starts the write, but not a vote request', () => {
    const world = worldAfter('cluster of 3 with preVote off\ndisk 2 slow 20\ncampaign 2');
    world.node(2).disk.losePending(false);
    expect(rulesOfSending(world, { ...HEARTBEAT_ANSWER, success: false })).toEqual([]);
    expect(rulesOfSending(world, { kind: 'vote-request' })).toContain('term-not-durable');
  });
});

it.each([
  [4, 0, []],
  [5, 0, ['entries-not-durable']],
  [5, 5, []],
  [6, 5, ['entries-not-durable']],
])(
  'a late AppendEntries response may acknowledge only entries that the node received in that term: matchIndex %i, with entries up to %i received during a write',
  (matchIndex, got, rules) => {
    const world = worldOf(
      coreAdapter(),
      `cluster of 5 with preVote off, checkQuorum off
    campaign 0
    settle
    partition 0 2 | 1 3 4
    client 1 sends a to 0
    client 2 sends b to 0
    client 3 sends c to 0
    tick until 2.lastIndex is 4
    settle
    partition 0 | 1 2 3 4
    campaign 1
    tick until 2.lastIndex is 2
    settle`,
    );
    world.checker.gotWhileWriting[2] = new Map([[1, got]]);
    const answer = { kind: 'append-response', success: true, matchIndex } as const;
    expect(rulesOfSending(world, answer)).toEqual(rules);
  },
);

it('a candidate that sends AppendEntries without a quorum of votes violates `too-few-votes`', () => {
  const world = worldAfter('cluster of 3 with preVote off\nisolate 2\ncampaign 2');
  const heartbeat = { kind: 'append-request', entries: [], leaderCommit: 0 } as const;
  expect(rulesOfSending(world, heartbeat)).toEqual(['too-few-votes']);
});

it('a leader must not count its own pending write toward a commit, even if it may apply during writes', () => {
  const text =
    'cluster of 3\ncampaign 2\nsettle\ncrash 1\ndisk 2 slow 20\nclient 1 sends a to 2\ntick 5';
  const world = worldAfter(text, { appliesDuringWrite: true });
  const commit = { kind: 'append-request', entries: [], leaderCommit: 2 } as const;
  expect(rulesOfSending(world, commit)).toEqual(['own-write-counted-early']);
});

it('a second uncommitted membership change is a violation also if configurations take effect when applied', () => {
  const world = worldAfter('cluster of 3\ncampaign 0\nsettle', { membersCountOn: 'apply' });
  const leader = world.leader()!;
  const { log } = leader.core;
  const change = {
    kind: 'configuration',
    command: '',
    configuration: null,
    request: NO_REQUEST,
  } as const;
  const rules = [2, 3].map((index) => {
    callNode(world, leader, leader.core, () =>
      log.append(makeEntry(log.lastChecksum, index, 1, change)),
    );
    return world.violation?.rule;
  });
  expect(rules).toEqual([undefined, 'earlier-change-open']);
});

it.each([
  [1, []],
  [2, ['elected-by-old-members']],
])(
  'a node may be elected by a configuration that is one change old, but not two: %i behind',
  (behind, rules) => {
    const additions = [3, 4].slice(0, behind).map((id) => `add ${id}\ntick 9`);
    const world = worldAfter(
      `cluster of 3\ncampaign 0\nsettle\n${additions.join('\n')}\nhold vote-response\ncampaign 1 by force\nsettle\ndeliver next vote-response from 2`,
    );
    Object.assign(world, { raft: { about: { ...CORE.about, membersCountOn: 'apply' } } });
    const checker = world.checker.copy(world);
    checker.leaders.delete(2);
    const host = world.node(1);
    const old = { configuration: configurationOf([0, 1, 2]), index: 0 };
    host.observed.configurations = [old];
    const node = { ...host.core!, configuration: old.configuration, configurationIndex: 0 };
    noteFirstActAsLeader(checker, host, node, node.currentTerm);
    expect(world.violations.map(({ rule }) => rule)).toEqual(rules);
  },
);

it.each([
  ['', 'joint-left-wrongly'],
  ['allow error change-in-progress: reconfigure to {0 1 2}', undefined],
  ['allow error change-in-progress: reconfigure to {0 2}', 'joint-left-wrongly'],
])('a joint configuration returns to its old voters only if asked: %j', (asked, rule) => {
  const world = worldAfter(
    `cluster of 3\ncampaign 0\nsettle\nreconfigure to {0 1} staying joint\nsettle\n${asked}\nsettle`,
  );
  const leader = world.leader()!;
  const { log } = leader.core;
  const back = {
    kind: 'configuration',
    command: '',
    configuration: configurationOf([0, 1, 2]),
    request: NO_REQUEST,
  } as const;
  callNode(world, leader, leader.core, () =>
    log.append(makeEntry(log.lastChecksum, log.lastIndex + 1, 1, back)),
  );
  expect(world.violation?.rule).toBe(rule);
});

describe('a leader loses an entry in a crash', () => {
  const LOSS =
    'campaign 0\ntick 10\ndisk 0 slow 20\nclient 1 sends a to 0\ntick 3\ncrash 0\nrestart 0';

  it('it may reuse the index and term if it never sent the entry', () => {
    const raft = new Adapter(() => connectionTo(() => createDesign('sole-voter')));
    const leads = (client: number): string =>
      `crash 0\nrestart 0\nclient ${client} sends v${client}\ntick 1\ncheck 0.term is 2 and 0.lastIndex is 3`;
    const text = `cluster of 1\ntick 5\ndisk 0 full\n${leads(1)}\n${leads(2)}\ndisk 0 works`;
    const { verdict, failure } = run(text, { raft });
    expect([verdict, failure?.message]).toEqual(['passed', undefined]);
  });

  it.each([0, 2])(
    'if it had sent the entry, reusing the index and term on n%i is a violation that shows both entries',
    (id) => {
      const world = worldAfter(`cluster of 3\nwhen 2.commitIndex is 1: isolate 2\n${LOSS}`);
      const host = world.node(id);
      const { log } = host.core!;
      const content = {
        kind: 'no-op',
        command: '',
        configuration: null,
        request: NO_REQUEST,
      } as const;
      callNode(world, host, host.core!, () =>
        log.append(makeEntry(log.lastChecksum, 2, 1, content)),
      );
      expect(world.violation?.message).toMatchSnapshot();
    },
  );
});

it('`world.evidence` distinguishes votes that were received, only sent, and never sent', () => {
  const text = 'cluster of 5\ncrash 4\nhold vote-response from 3\ncampaign 0\nsettle';
  const world = worldAfter(text).copy();
  const { sent, received } = world.evidence.campaignOf(0)!;
  const { core } = world.leader()!;
  expect(
    [2, 3, 4].map((id) => [sent[id], received[id], world.evidence.acknowledged(core, id)]),
  ).toEqual([
    ['granted', 'granted', 1],
    ['granted', undefined, 1],
    [undefined, undefined, 0],
  ]);
});
