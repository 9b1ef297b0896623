// The details of a finding tell causes with the same symptom apart.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { AppendRequest, AppendResponse } from '../../core/index.ts';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { submit } from '../../sim/clients/simulated-clients.ts';
import { commandAsk } from '../../sim/common/command.ts';
import type { NodeView } from '../../sim/common/node-view.ts';
import type { Packet } from '../../sim/common/packet.ts';
import { faults, type World } from '../../sim/index.ts';
import { stallDetails } from '../../sim/liveness/stall-facts.ts';
import { RecentTraffic } from '../../sim/liveness/traffic.ts';
import { Before } from '../../sim/node/before.ts';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { withoutExpectation, runText, scenarioOf } from '../bugs/planted.ts';
import { long } from '../setup/tier.ts';
import { assumes } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

const LED = 'cluster of 2\nelect 0\ntick 5\n';

function worldAfter(text: string): World {
  const run = new TestRun(parseFile('a.raft', text).tests[0], {});
  while (!run.advance(100));
  return run.scope.world;
}

/** The world before the final check, which a failed line prevents. */
const worldAtEnd = (text: string): World => worldAfter(`${text}check 0.term is 99\n`);

test.each([
  ['client a', []],
  ['crash 1\nrestart 1', ['after-a-restart']],
  ['snapshot 0', ['after-a-snapshot']],
  ['transfer leadership to 1', ['after-a-transfer']],
  ['disk 1 fails next read', ['after-a-storage-error']],
  ['remove 1', ['after-a-membership-change', 'one-voter-left']],
  [
    'remove 1\ntick 10\nallow error no-voters: remove 0 through 0',
    ['after-a-membership-change', 'no-voters-requested', 'one-voter-left'],
  ],
])('a panic after `%s` has the details %j', (lines, details) => {
  const { checks } = worldAfter(`${LED}${lines}\ntick 5\n`);
  const crash = { said: 'removed all voters', message: '', expected: '', observed: '' };
  expect(checks.rules.firstFailure('crashed', crash)).toMatchObject({ details });
});

test('a failure has the detail `log-ends-at-a-truncation` if a node with a storage error truncated its log and appended nothing', () => {
  const world = worldAfter(LED);
  world.node(1).life.noteStorageError();
  const { causes } = world.checker;
  const detailsAfterTruncating = (id: number, kept: number): string[] => {
    const host = world.node(id);
    const { lastIndex } = host.core!.log;
    causes.logChanged(host, host.core!, lastIndex + 1 - kept, lastIndex + 1);
    return causes.ofRun('convergence', world.nodes);
  };
  expect(detailsAfterTruncating(0, 0)).toEqual([]);
  expect(detailsAfterTruncating(1, 1)).toEqual([]);
  expect(detailsAfterTruncating(1, 0)).toEqual(['log-ends-at-a-truncation']);
});

test('a failure has the detail `disk-was-ahead-of-memory` if a node with a storage error has more entries on disk than in memory', () => {
  const world = worldAfter(LED);
  world.node(1).life.noteStorageError();
  const { causes } = world.checker;
  const detailsAfterStoring = (id: number, unknown: number): string[] => {
    const host = world.node(id);
    causes.stored(host, { log: { lastIndex: host.disk.lastIndex - unknown } } as NodeView);
    return causes.ofRun('convergence', world.nodes);
  };
  expect(detailsAfterStoring(0, 1)).toEqual([]);
  expect(detailsAfterStoring(1, 0)).toEqual([]);
  expect(detailsAfterStoring(1, 1)).toEqual(['disk-was-ahead-of-memory']);
});

test('a failure has the detail `operation-failed-on-a-leader` after an operation fails on the leader, but not on a follower', () => {
  const world = worldAfter(LED);
  const { causes } = world.checker;
  causes.operationFailed(world.node(1));
  expect(causes.ofRun('convergence', world.nodes)).toEqual([]);
  causes.operationFailed(world.node(0));
  expect(causes.ofRun('convergence', world.nodes)).toEqual(['operation-failed-on-a-leader']);
});

const DIVERGED =
  'cluster of 3\nelect 0\ntick 5\nisolate 0\nallow error superseded: client 1 sends a to 0 without redirects\nallow error superseded: client 2 sends b to 0 without redirects\ntick 1\nelect 1\ntick 5\n';

test.each([
  ['remove 2 through 1\ntick 2\nheal', true],
  ['heal\ntick 20\nremove 2 through 1', true],
  ['heal\ntick 20\ncrash 0\nrestart 0\nremove 2 through 1', false],
  ['client 3 sends c to 1\ntick 5\nheal\ntick 20\nremove 2 through 1', false],
])(
  'after diverged logs and %j, a failure has the detail `change-replaced-an-entry`: %s',
  (lines, expected) => {
    const { checker, nodes } = worldAtEnd(`${DIVERGED}${lines}\ntick 30\n`);
    expect(nodes[0].core?.configurationIndex).toBeGreaterThan(2);
    const details = checker.causes.ofRun('convergence', nodes);
    expect(details.includes('change-replaced-an-entry')).toBe(expected);
  },
);

test.each([
  ['tick 1', []],
  ['campaign 1', []],
  ['campaign 1\ncampaign 2', ['voter-told-to-campaign']],
  ['campaign 1\ncampaign 2\nheal\ntick 10', []],
  ['crash 1 2\nrestart 1 2', ['voter-restarted-during-lease']],
  ['tick 21', ['promises-expired']],
])('after %j, a stale lease read on an isolated leader has the details %j', (lines, details) => {
  const given = 'cluster of 3 with leaseReads on, electionTimeout 20..40\nelect 0\ntick 5';
  const { checks, nodes } = worldAtEnd(`${given}\nisolate 0\n${lines}\n`);
  expect(nodes[0].core).toMatchObject({ currentTerm: 1 });
  expect(checks.leasePromises.detailsOf(nodes[0].core!, nodes)).toEqual(details);
});

test.each([
  ['append-response', 2, undefined, ['later-term-in-a-response']],
  ['pre-vote-response', 2, false, ['later-term-in-a-response']],
  ['pre-vote-response', 2, true, []],
  ['vote-response', 1, false, []],
  ['vote-request', 2, undefined, []],
])(
  'after a voter receives a %s of term %i (granted: %s), a stale lease read has the details %j',
  (kind, term, granted, details) => {
    const { checks, nodes } = worldAfter('cluster of 2 with leaseReads on\nelect 0\ntick 5\n');
    checks.leasePromises.delivered({ kind, term, granted, to: 1 } as Packet, nodes);
    expect(checks.leasePromises.detailsOf(nodes[0].core!, nodes)).toEqual(details);
  },
);

test('a damaged log or a panic has the detail `request-began-in-its-snapshot` if the node’s last AppendEntries overlapped its snapshot', () => {
  const world = worldAfter(`${LED}snapshot 1\ntick 5\n`);
  const { causes } = world.checker;
  const { index } = world.node(1).core!.snapshot!;
  const detailsAfter = (prevLogIndex: number, entries: readonly object[]): string[] => {
    const request = { kind: 'append-request', to: 1, prevLogIndex, entries, leaderCommit: 0 };
    causes.delivered(request as AppendRequest, world.nodes);
    expect(causes.ofPanic()).toEqual(causes.ofLog(world.node(1)));
    return causes.ofLog(world.node(1));
  };
  expect(detailsAfter(index - 1, [])).toEqual([]);
  expect(detailsAfter(index - 1, [{}])).toEqual(['request-began-in-its-snapshot']);
  expect(detailsAfter(index, [{}])).toEqual([]);
});

test('an election win has the detail `only-earlier-votes` if all the winner’s votes are from earlier terms', () => {
  const { causes } = worldAfter(LED).checker;
  expect(causes.ofVictory(0, 1)).toEqual([]);
  expect(causes.ofVictory(0, 2)).toEqual(['only-earlier-votes']);
  expect(causes.ofVictory(1, 2)).toEqual([]);
});

test('a panic has the detail `during-a-write` while a disk write is pending', () => {
  const world = worldAfter(LED);
  faults.slowDisk(world, 0, { min: 50, max: 50 });
  submit(world, 1, { ask: commandAsk({ kind: 'value', value: 'a' }), to: 0, redirects: false });
  for (let tick = 0; tick < 5; tick++) world.tick();
  const crash = { said: 'assertion failed', message: '', expected: '', observed: '' };
  expect(world.checks.rules.firstFailure('crashed', crash).details).toEqual(['during-a-write']);
});

test.each([
  [{ term: 0, rejectedIndex: 1, nextIndex: 2 }, ['probe-rejected']],
  [{ term: 0, rejectedIndex: 1, nextIndex: 4 }, []],
  [{ term: 0, rejectedIndex: 3, nextIndex: 4 }, []],
  [{ term: 1, rejectedIndex: 3, nextIndex: 4 }, ['response-had-later-term']],
])(
  'if a leader with three entries ignores the rejection %j, the failure has the details %j',
  (given, details) => {
    const world = worldAfter(LED);
    const { core } = world.leader()!;
    const { causes } = world.checker;
    const term = core.currentTerm + given.term;
    const response = { ...given, kind: 'append-response', from: 1, success: false, term };
    const before = Object.assign(new Before(), { nextIndex: given.nextIndex, lastIndex: 3 });
    causes.answered(core, response as Partial<AppendResponse> as AppendResponse, before);
    // The violation is reported again at each response, until nextIndex has recovered.
    Object.assign(before, { nextIndex: 1, matchIndex: 1 });
    causes.answered(core, response as Partial<AppendResponse> as AppendResponse, before);
    expect([...causes.ofProgress(0, 1), ...causes.ofLeader(0, core.currentTerm)]).toEqual(details);
  },
);

// Each request has a term, its last index and its commit index.
test.each([
  ['1 3 4', ['request-ended-before-it']],
  ['1 3 4, 1 4 5', ['request-ended-before-it']],
  ['1 3 4, 2 4 5', []],
  ['1 3 3', []],
  ['1 4 5', []],
])(
  'a wrong commit of entry 4 after the AppendEntries requests %s has the details %j',
  (requests, details) => {
    const world = worldAfter(LED);
    const { causes } = world.checker;
    for (const request of requests.split(', ')) {
      const [term, end, leaderCommit] = request.split(' ').map(Number);
      const packet = { kind: 'append-request', to: 1, term, prevLogIndex: end - 1, leaderCommit };
      causes.delivered({ ...packet, entries: [{}] } as unknown as AppendRequest, world.nodes);
    }
    expect(causes.ofCommit(1, 4)).toEqual(details);
  },
);

test.each([
  [[-1], ['snapshot-overlaps-entries']],
  [[-1, 0], []],
  [[], []],
])(
  'a stall with AppendEntries at the offsets %j from the follower’s snapshot has the details %j',
  (offsets, details) => {
    const world = worldAfter(`${LED}client a b\ntick 10\nsnapshot 1\ntick 5\n`);
    const { index } = world.node(1).core!.snapshot!;
    const traffic = new RecentTraffic();
    for (const offset of offsets) {
      const request = { kind: 'append-request', from: 0, to: 1, prevLogIndex: index + offset };
      traffic.sent({ ...request, entries: [{}] } as unknown as AppendRequest);
    }
    expect(stallDetails(world, traffic)).toEqual(details);
  },
);

test.each([
  [-1, false, ['refusals-before-snapshot']],
  [-1, true, []],
  [0, false, []],
])(
  'a stall with an empty AppendEntries at offset %j from the follower’s snapshot (accepted: %j) has the details %j',
  (offset, success, details) => {
    const world = worldAfter(`${LED}client a b\ntick 10\nsnapshot 1\ntick 5\n`);
    const prevLogIndex = world.node(1).core!.snapshot!.index + offset;
    const traffic = new RecentTraffic();
    for (const packet of [
      { kind: 'append-request', from: 0, to: 1, prevLogIndex, entries: [] },
      { kind: 'append-response', from: 1, to: 0, success },
    ])
      traffic.sent(packet as unknown as AppendRequest);
    expect(stallDetails(world, traffic)).toEqual(details);
  },
);

test('a stall has the detail `snapshot-overlaps-entries` after a snapshot replaced a conflicting entry', () => {
  const world = worldAfter(
    readFileSync('scenarios/snapshots/conflicting-suffix-goes.raft', 'utf8'),
  );
  expect(stallDetails(world, new RecentTraffic())).toEqual(['snapshot-overlaps-entries']);
});

test.each([
  ['on', 'off', 60, ['member-without-check-quorum']],
  ['on', 'off', 1, []],
  ['on', 'on', 60, []],
  ['off', 'off', 60, []],
])(
  'with CheckQuorum %s in the cluster and %s on a node that is isolated for %i ticks, a stall has the details %j',
  (ofOthers, own, ticks, details) => {
    const world = worldAtEnd(`cluster of 3 with preVote off, checkQuorum ${ofOthers}
      set 2.checkQuorum to ${own}\nelect 0\nisolate 2\ntick ${ticks}\n`);
    expect(stallDetails(world, new RecentTraffic())).toEqual(details);
  },
);

const EARLY_ELECTION = `cluster of 3 with leaseReads on, preVote off, electionTimeout 40..80
elect 0
client 1 writes x = 5
tick 10
cut 0 <-> 1
tick until 1.state is candidate
cut 0 <-> 2
tick until 1.state is leader
client 2 writes x = 6 to 1
tick until client 2 is answered
client 3 reads x by lease from 0 without redirects
tick 2
`;

long.test.each([
  ['lease-starts-at-acknowledgement', ['promises-expired'], undefined],
  ['lease-without-vote-stickiness', undefined, EARLY_ELECTION],
])('the stale read of the bug %s has the details %j', async (id, details, text) => {
  const engine = await plantBug(loadBug(`fixtures/bugs/${id}`));
  const { failure } = runText(engine, text ?? withoutExpectation(scenarioOf(id)), {
    failOn: 'outcome',
  });
  expect(failure?.finding?.facts, failure?.message).toEqual([
    'by-lease',
    'quorum-answered',
    'replaced-leader',
  ]);
  expect(failure?.finding?.details).toEqual(details);
});

long.test.each([
  ['duplicate-votes-counted', 'vote-arrived-twice'],
  ['up-to-date-uses-wrong-term', 'earlier-last-term'],
  ['joint-commit-single-config', 'quorum-of-another-configuration'],
  ['snapshot-discards-matching-suffix', 'node-got-a-snapshot'],
  ['higher-term-restarts-timer', 'rival-has-shorter-timeout'],
])('the failure that the planted bug %s causes has the detail %s', async (id, detail) => {
  const engine = await plantBug(loadBug(`fixtures/bugs/${id}`));
  const { failure } = runText(engine, withoutExpectation(scenarioOf(id)));
  expect(failure?.finding).toMatchObject({ details: expect.arrayContaining([detail]) as unknown });
});

test.each([
  [30, 'passed'],
  [90, 'leads-without-quorum'],
])(
  'if a slightly late step-down is a known bug, leading without a quorum for %i ticks ends as `%s`',
  (ticks, outcome) => {
    const finding = { property: 'convergence', rule: 'leads-without-quorum' } as const;
    const known = [{ ...finding, facts: ['no-answers'], details: ['just-overdue'], after: [] }];
    const given = 'cluster of 3 with electionTimeout 10..20; elect 0; tick 5';
    const bug = assumes({ checkQuorum: false });
    const result = runCase({ given, lines: `isolate 0; tick ${ticks}`, bug }, 'fast', { known });
    expect(result.tolerated).toMatchObject([finding]);
    expect(outcomeOf(result)).toBe(outcome);
  },
);
