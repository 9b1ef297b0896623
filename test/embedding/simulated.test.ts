// A service runs on `Host`, its client and its file store.

import { expect, it } from 'vitest';
import * as language from '../../dsl/index.ts';
import * as random from '../../fuzz/index.ts';
import { createCluster } from '../../index.ts';
import { checkClientHistory } from '../../sim/index.ts';
import { runOnHost } from '../../tools/host/trials.ts';
import { Locks, workload } from '../api/locks.ts';
import { slow } from '../setup/tier.ts';

const { parseFile, TestRun } = language;
const service = (): Locks => new Locks();

function runOf(lines: string): language.TestRun {
  const { tests, diagnostics } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  const run = new TestRun(tests[0], { service });
  while (!run.advance(1000));
  return run;
}

/** The outcomes of a client's requests in a test that has passed. */
function outcomesOf(lines: string, client = 1): string[] {
  const run = runOf(`edition 2.0; plan; ${lines}`);
  expect(run.result().failure?.message).toBeUndefined();
  const { ended } = run.scope.world.clients.get(client)!;
  return ended.map(({ outcome }) => (outcome.status === 'ok' ? outcome.value : outcome.reason));
}

it.each([
  ['crash 0', true],
  ['remove 2; add 3', true],
  ['attach 3 to 0', false],
  ['recover 0 as sole voter, fencing 1 2', false],
  ['wipe 2; add 2', false],
  ['add 3; remove 3; add 3', false],
  ['pause apply on 1 for 5', false],
  ['set 1.noop to off', false],
])('a test with `%s` runs on Host: %s', (lines, usesHost) => {
  const run = runOf(`cluster of 3; elect 0; ${lines}`);
  expect([run.result().verdict, run.scope.world.setup.usesHost ?? false]).toEqual([
    'passed',
    usesHost,
  ]);
});

it('a program that needs the simulated host goes on there, with its state and its invariants', () => {
  const cluster = createCluster({ service });
  cluster.invariant('bob waits', ({ leader }) =>
    leader?.valueOf('b') === 'bob' ? 'no' : undefined,
  );
  cluster.client(1).send('acquire a ann').value();
  cluster.attach(3, 0);
  cluster.tickUntil((now) => now.node(3).valueOf('a') === 'ann');
  expect(() => cluster.client(1).send('acquire b bob').wait()).toThrow('bob waits');
});

const FIRST = 'elect 0; client 1 sends "acquire a ann"; tick 20';

it('a session expires, and its client gets a new one', () => {
  const lines = `cluster of 3 with sessions 1; ${FIRST}; client 2 sends "acquire b bob"; tick 30; client 1 retries; tick 9; client 1 sends "acquire c ann"; tick 20`;
  expect(outcomesOf(lines)).toEqual(['token 1', 'session-expired', 'token 3']);
});

it('a client that restarts with its number is refused, and one with a session is served', () => {
  const lines = `setting clientRestarts 1; ${FIRST}; client 1 sends "acquire b ann"; tick 20`;
  expect(outcomesOf(`cluster of 3 with ${lines}`)).toEqual(['token 1', 'token 2']);
  expect(outcomesOf(`cluster of 3 with setting plainClients 1, ${lines}`)).toEqual([
    'token 1',
    'refused',
  ]);
});

it('a client that has outlived its cluster is served', () => {
  expect(outcomesOf(`cluster of 3 with setting formerClients 1; ${FIRST}`)).toEqual(['token 1']);
});

it('the retry of an oversized command is refused again, also if no session was ever issued', () => {
  const lines = `cluster of 3 with setting plainClients 1, setting commandSizeMax 9; ${FIRST}; client 1 retries; tick 9`;
  expect(outcomesOf(lines)).toEqual(['refused', 'refused']);
});

it('a leader’s own entries do not fill its backlog', () => {
  const settings = 'setting backlogSizeMax 5, setting chosenSessionsMax 6, setting plainClients 1';
  const lines = `cluster of 1 with ${settings}; elect 0; tick 60; client 1 sends "acquire a ann"; tick 9`;
  expect(outcomesOf(lines)).toEqual(['token 1']);
});

it('leaders that soon hand over decide a request that waits for a node which is down', () => {
  const cluster =
    'cluster of 3 with maxLeaderTicks 30, electionTimeout 34..44; set client.timeout to 200; elect 0';
  const session = `${cluster}; crash 2; client 1 sends "acquire a ann"; tick 200`;
  expect(outcomesOf(session)).toEqual(['token 1']);
  const change = `${cluster}; client 1 sends "acquire a ann"; tick 9; add 3 as learner; crash 3; tick 200`;
  const { nodes } = runOf(`edition 2.0; plan; ${change}; no convergence`).scope.world;
  expect(nodes[0].core?.configuration.learners).toEqual([3]);
});

it('a deposed leader answers the commands beyond a snapshot of a later term', () => {
  const sends = [1, 2, 3, 4].map(
    (client) => `client ${client} sends "acquire a ann" to 0 without redirects`,
  );
  const lines = `cluster of 3 with setting plainClients 1; elect 0; tick 9; partition 0 | 1 2; ${sends.join('; ')}; tick 2; elect 1; tick 9; compact {1 2}; heal; tick 30`;
  expect(outcomesOf(lines, 4)).toEqual(['superseded']);
});

it('a candidate asks all of its peers, however few messages it may hold', () => {
  const lines =
    'cluster of 5 with setting heldMessagesMax 1; set disk.latency to 1; tick until one leader';
  expect(runOf(lines).result().verdict).toBe('passed');
});

it('a vote reaches its candidate, although the old leader’s heartbeats are rejected during its write', () => {
  const lines = [
    'cluster of 5 with heartbeatTicks 1, electionTimeout 20..30, setting heldMessagesMax 1; elect 0',
    'set network.latency to 1; set disk.latency to 2; tick 9; transfer leadership to 1; tick 12',
    'assert 1 is leader',
  ];
  expect(runOf(lines.join('; ')).result().failure?.message).toBeUndefined();
});

it('a leader need not answer a forwarded read that it has given up', () => {
  const lines = [
    'cluster of 3 with checkQuorum off, electionTimeout 200..300, setting requestTicks 80; elect 0; tick 9',
    'drop all append-response for 100; client 1 reads a from 1 without redirects; tick 600',
  ];
  expect(outcomesOf(lines.join('; '))).toEqual(['timed-out']);
});

it('a leader whose durable machine waits for its disk steps down, and says why', () => {
  const lines = `cluster of 3 with checkQuorum off, durable state machine; ${FIRST}; disk 0 full; client 1 sends "acquire b ann"; tick 150`;
  expect(outcomesOf(lines)).toEqual(['token 1', 'token 2']);
  expect(runOf(lines).scope.world.node(0).diagnostics.steppedDown?.reason).toBe('stalled-disk');
});

it('the replay of its log is not what a restarted node does for a deposed leader', () => {
  const lines = `cluster of 3; ${FIRST}; hold append-request from 0 to 2; tick 3; crash 0; elect 1; tick 9; crash 2; restart 2; deliver all append-request from 0 to 2`;
  expect(runOf(lines).result().failure?.message).toBeUndefined();
});

it('a command that takes effect after its final refusal fails the run', () => {
  const { world } = runOf(`cluster of 3; ${FIRST}; no convergence`).scope;
  const [record] = world.history.records;
  const outcome = { status: 'error', reason: 'refused', value: 'no' } as const;
  const refusal = { ok: false, reason: 'refused', why: 'no', isFinal: true } as const;
  world.history.records = [{ ...record, ended: { ...record.ended, outcome, refusal } }];
  checkClientHistory(world);
  expect(world.violation?.message).toContain('is refused for good, but takes effect');
});

/** Runs a test with the built-in key-value store. */
function failureOf(lines: string): string {
  const { tests } = parseFile('a.raft', lines.replaceAll('; ', '\n'));
  const { verdict, failure } = runOnHost({ ...language, ...random }, tests[0], '1');
  return failure?.message ?? verdict;
}

it('an acknowledgement may leave as the next write both raises the term and truncates its entries', () => {
  const lines = [
    'cluster of 5 with checkQuorum off, preVote off; set client.retry to 200; elect 0; tick until all follow 0',
    'partition 0 | 1 | 2 3 4; client 1 sends a to 0; client 2 sends b to 0; tick 2',
    'disk 1 slow 30; partition 0 1 | 2 3 4; tick until 1 has b',
    'partition 0 | 1 2 3 4; campaign 2; tick until 1 has not b; disk 1 works; tick 40',
  ];
  expect(failureOf(lines.join('; '))).toBe('passed');
});

it('`if possible` allows for a Raft that merges writes, but not for a node that is down', () => {
  const sends = [1, 2, 3].map((client) => `client ${client} sends a to 0`).join('; ');
  const after = (lines: string) =>
    failureOf(`cluster of 1; elect 0; disk 0 full; ${sends}; tick 3; ${lines}`);
  expect(after('disk 0 completes 3 writes if possible; check 0.commitIndex is 4')).toBe('passed');
  expect(after('disk 0 completes 3 writes')).toContain('so many writes');
  expect(after('crash 0; disk 0 completes 1 write if possible')).toContain('a node that runs');
});

slow.it('a copy goes on as its original does, after any faults', () => {
  for (let seed = 1; seed <= 6; seed++) {
    const cluster = createCluster({ service, workload, seed, trace: false });
    cluster.runRandom(150);
    const both = [cluster.fork(), cluster];
    for (const one of both) one.runRandom(100);
    expect(both[0].hash, `seed ${seed}`).toBe(cluster.hash);
  }
});
