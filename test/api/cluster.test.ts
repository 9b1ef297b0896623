import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import {
  type Cluster,
  type ClusterOptions,
  createCluster,
  defineStateMachine,
  expectScenario,
  RaftFailure,
  runScenario,
  ScenarioError,
} from '../../index.ts';
import { expectFile, runFile } from '../../integrations/node/index.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { linesWith } from '../excerpts.ts';
import { CarefulOperator } from '../../sim/operators/careful-operator.ts';

/** A cluster that n0 leads. */
function led(options: ClusterOptions = {}): Cluster {
  const cluster = createCluster(options);
  cluster.set('0.leaderTimeout', 0);
  cluster.tickUntil('all.commitIndex is 1');
  return cluster;
}

it('a failure keeps its events from a test runner, which prints what is enumerable', () => {
  const cluster = createCluster();
  cluster.runRandom(50);
  const thrown = thrownBy(() => cluster.check('9 followers'));
  expect(thrown.failure.events.length).toBeGreaterThan(100);
  expect(Object.keys(thrown)).not.toContain('failure');
  expect(thrown.toJSON()).toMatchObject({ verdict: 'failed', hash: cluster.hash });
  expect(JSON.stringify(thrown).length).toBeLessThan(2_000);
});

/** The failure that a call throws. */
function thrownBy(call: () => unknown): RaftFailure {
  try {
    call();
  } catch (error) {
    if (error instanceof RaftFailure) return error;
    throw error;
  }
  throw new Error('nothing was thrown');
}

describe('a cluster', () => {
  slow.it('has timed faults and message filters like the language', () => {
    const [called, written] = [led(), led()];
    called.forTicks(5, 'isolate 1');
    called.atTick(20, 'crash 2');
    called.whenever('2.state is down', 'restart 2');
    called.after(3, 'client foo');
    called.every(9, 'pause 1 for 2');
    called.dropAll({ term: [1, 2], hasEntries: true, to: 2 });
    called.hold({ largerThan: 1, smallerThan: 4 });
    written.do(`isolate 1 for 5
      at tick 20: crash 2
      whenever 2.state is down: restart 2
      after 3 ticks: client foo
      every 9 ticks: pause 1 for 2
      drop all of term 1..2 with entries to 2
      hold larger than 1 smaller than 4`);
    called.tick(40);
    written.tick(40);
    expect(called.hash).toBe(written.hash);
  });

  it('is the same for the same setup, seed and calls, and different for another seed', () => {
    const hashOf = (seed: string): string => {
      const cluster = createCluster({ seed });
      cluster.tick(60);
      return cluster.hash;
    };
    expect(hashOf('a')).toBe(hashOf('a'));
    expect(hashOf('a')).not.toBe(hashOf('b'));
  });

  it('is set up by typed options, each of which takes effect', () => {
    const raft = {
      electionTimeoutTicksMin: 7,
      electionTimeoutTicksMax: 9,
      heartbeatTicks: 3,
      preVote: false,
      checkQuorum: true,
      noOp: false,
      batchEntriesMax: 4,
      batchSizeMax: 99,
      inflightMax: 2,
      jointConsensus: false,
      snapshotChunkSize: 12,
      leaseReads: true,
      leaseDriftPercent: 20,
      maxLeaderTicks: 50,
    };
    const logs = [[1, 1], [1]];
    const setup = { nodes: 2, learners: 1, seed: 9, sessions: 3, unsafeRejoin: true, logs, raft };
    const { world } = createCluster(setup);
    expect(world.nodes).toHaveLength(3);
    expect(world.initialConfiguration).toMatchObject({ voters: [0, 1], learners: [2] });
    expect(world.setup).toMatchObject({ seed: '9', sessionsMax: 3, unsafeRejoin: true });
    expect(world.node(2).options).toMatchObject(raft);
    expect(world.node(0).core?.log.lastIndex).toBe(2);
    expect(() =>
      createCluster({ nodes: 0, raft: { heartbeatTicks: 99 } }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: a cluster cannot have these options: nodes must be a whole number from 1 to 1001 (got 0); heartbeatTicks must be smaller than electionTimeoutTicksMin (got 99 and 10)]`,
    );
  });

  it('can be inspected, running or not', () => {
    const cluster = led();
    cluster.client(1).write('x', 5).wait();
    cluster.tick(4);
    const [leader, follower] = [cluster.node(0), cluster.node(1)];
    expect(cluster.leader?.id).toBe(0);
    expect(leader).toMatchObject({ name: 'n0', state: 'leader', isUp: true, isLeader: true });
    expect(follower).toMatchObject({ term: 1, votedFor: 0, leader: 0, lastIndex: 2, baseIndex: 0 });
    expect(follower).toMatchObject({ commitIndex: 2, lastApplied: 2, data: '5' });
    expect(follower.valueOf('x')).toBe('5');
    expect(follower.members?.voters).toEqual([0, 1, 2]);
    expect(follower.log).toEqual([
      { index: 1, term: 1, kind: 'no-op', command: '' },
      { index: 2, term: 1, kind: 'command', command: 'x = 5' },
    ]);
    cluster.crash(1);
    expect(follower).toMatchObject({ state: 'down', isUp: false, term: 1, votedFor: 0 });
    expect(follower).toMatchObject({ commitIndex: 0, leader: undefined, data: undefined });
    expect(follower.log).toHaveLength(2);
    expect(cluster.trace({ kind: 'fault', node: 1 }).at(-1)?.text).toContain('crashes');
    expect(cluster.trace({ since: cluster.now + 1 })).toEqual([]);
    expect(() => cluster.node(7)).toThrow(/n7/);
  });

  it('waits for functions and for conditions as text, and returns how long it took', () => {
    const cluster = createCluster();
    const ticks = cluster.tickUntil((c) => c.leader !== undefined);
    expect(ticks).toBe(cluster.now);
    expect(cluster.tickUntil('one leader')).toBe(0);
    const failure = thrownBy(() => cluster.tickUntil((c) => c.nodes.length === 9, { within: 5 }));
    expect(failure.message).toMatchSnapshot();
    expect(failure.expected).toBe('(c) => c.nodes.length === 9');
    expect(cluster.now).toBe(ticks + 5);
    cluster.crash(0, 1);
    expect(() =>
      cluster.tickUntil(() => false, { within: NaN }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: within must be a whole number of ticks from 0 (got NaN)]`,
    );
    const named = thrownBy(() => cluster.tickUntil(() => false, { within: 40, what: 'a miracle' }));
    expect(named.expected).toBe('a miracle');
    expect(named.why.join()).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n0 has been down since tick 23 (crashed by the scenario); n1 has been down since tick 23 (crashed by the scenario),n2 is a pre-candidate in term 1 with 1 of 2 pre-votes"`,
    );
  });

  slow.it('has a method for every action', () => {
    const cluster = led({ nodes: 4 });
    cluster.settle();
    cluster.settle(0, 1);
    cluster.tickNode(1);
    cluster.pause(1);
    cluster.resume(1);
    cluster.pause(1);
    cluster.resumeInAnyOrder(1);
    cluster.client(1).read('a');
    cluster.tick();
    cluster.retryReads('leader');
    cluster.crashBeforeSync(1);
    cluster.client(1).write('a', 1).wait();
    expect(cluster.node(1).state).toBe('down');
    cluster.restartAfter(1, 2);
    cluster.tickTo(cluster.now + 3);
    expect(cluster.node(1).isUp).toBe(true);
    cluster.crash(1, 2);
    cluster.restart(1, 2);
    cluster.partition([0, 1], [2]);
    cluster.heal(2);
    cluster.isolate(3);
    cluster.cut({ from: 0, to: 1 });
    cluster.cut({ from: 0, to: 2, bothWays: true });
    cluster.heal();
    const link = { from: 0, to: 1 };
    cluster.lose(10);
    cluster.lose(0, link);
    cluster.duplicate(5, link);
    cluster.reorder(5);
    cluster.delay([1, 3]);
    cluster.delay(2, { ...link, bothWays: true });
    cluster.dropNext(2, { kind: 'append-request', from: 0, to: 1 });
    cluster.dropAll({ kind: 'vote-response' });
    cluster.hold({ kind: 'append-request', to: 3 });
    cluster.hold({ from: 3 });
    cluster.release();
    cluster.slowDisk(0, [1, 2]);
    cluster.mendDisk(0);
    cluster.fillDisk(3);
    cluster.failNextSync(2);
    cluster.setClock(1, 150);
    cluster.tick(6);
    cluster.campaign(2, { force: true });
    cluster.clearFaults();
    cluster.tickUntil('one leader and no candidate', { within: 300 });
    cluster.client(1).write('b', 1).wait();
    cluster.snapshot('leader');
    cluster.compact('leader', 1);
    const added = cluster.add(4);
    expect([added.name, added.wait().status]).toEqual(['operator.1', 'ok']);
    expect(cluster.addLearner(5).value()).toBe('');
    expect(cluster.leader?.members).toMatchObject({ voters: [0, 1, 2, 3, 4], learners: [5] });
    cluster.tick(20);
    cluster.promote(5).value();
    cluster.demote(5).value();
    cluster.remove(5).value();
    cluster.addThenPromote(6).value();
    cluster.replace(6, 7).value();
    expect(cluster.leader?.members?.voters).toEqual([0, 1, 2, 3, 4, 7]);
    cluster.reconfigure([0, 1, 2, 3]).value();
    expect(cluster.leader?.members?.voters).toEqual([0, 1, 2, 3]);
    expect(cluster.expectError('no-change', () => cluster.remove(6)).outcome).toMatchObject({
      status: 'error',
      reason: 'no-change',
    });
    const shorter = cluster.fork();
    shorter.recover([0, 1], { fencing: 'all' });
    expect(shorter.node(1).members?.voters).toEqual([0, 1]);
    shorter.recover(0, { fencing: [1] });
    expect(shorter.node(1).state).toBe('fenced');
    shorter.tickUntil((c) => c.leader?.id === 0);
    expect(shorter.leader?.members?.voters).toEqual([0]);
    cluster.replay(5);
    cluster.clog({ from: 0, to: 1 }, 3);
    cluster.shuffle();
    cluster.stopShuffling();
    cluster.stopClock(1, 2);
    cluster.hold({ kind: 'append-request', to: 1 });
    cluster.tick(3);
    cluster.deliver({ kind: 'append-request', to: 1 });
    cluster.clearFaults();
    cluster.attach(8, 0);
    cluster.tickUntil('8.state is read-only and 8.commitIndex > 1');
    cluster.always('8.state is read-only');
    cluster.when('1.state is down', 'restart 1');
    cluster.crashTorn(1);
    cluster.tick(2);
    expect(cluster.node(1).isUp).toBe(true);
    cluster.reseed('else');
    cluster.tickUntil('one leader', { within: 100 });
    const target = cluster.leader?.id === 1 ? 2 : 1;
    cluster.transferLeadership(target);
    cluster.tickUntil((c) => c.leader?.id === target);
    cluster.tick(5);
    cluster.forgetLeader((target + 1) % 4);
    cluster.stepDown();
    cluster.campaign(target, { force: true });
    cluster.campaign(target === 1 ? 2 : 1);
    cluster.wipe(3);
    cluster.runRandom(30, ['delays']);
    cluster.expectConverges();
    expect(cluster.do('show state')[0]).toMatch(/^n0@\d+ /);
    expect(cluster.violations).toEqual([]);
    cluster.loseEntries(1, 1);
    cluster.corrupt(0, cluster.node(0).lastIndex);
    cluster.tick(3);
    expect(cluster.hasStopped).toBe(false);
  });

  slow.it('can be written as a scenario with the same hash', async () => {
    const verbs: readonly ((cluster: Cluster) => unknown)[] = [
      (cluster) => cluster.tick(7),
      (cluster) => cluster.tick(),
      (cluster) => cluster.crash('leader'),
      (cluster) => cluster.restart(0, 1, 2),
      (cluster) => cluster.isolate(1),
      (cluster) => cluster.heal(),
      (cluster) => cluster.client(1).write('a b', 'c "d" \\ # | $e'),
      (cluster) => cluster.client(2).cas('k', 1, 2),
      (cluster) => cluster.client(1).read('a b', { by: 'stale', from: 2 }),
      (cluster) => cluster.client(0).send('-5', { to: 1, redirects: false }),
      (cluster) => cluster.client(2).retry(),
      (cluster) => cluster.transferLeadership(2),
      (cluster) => cluster.tickUntil((c) => c.leader !== undefined, { within: 30 }),
      (cluster) => cluster.tickUntil('leader.commitIndex > 3', { within: 12 }),
      (cluster) => cluster.runRandom(5),
      (cluster) => cluster.check('one leader'),
      (cluster) => cluster.do('client 1 reads nothing expecting something'),
      (cluster) => cluster.do('expect error not-leader: client 1 writes x = 1'),
      (cluster) => cluster.do('disk 0 slow 1..3\ncrash 1\ntick 3\ncrash 1'),
    ];
    const calls = fc.array(fc.integer({ min: 0, max: verbs.length - 1 }), { maxLength: 25 });
    await fc.assert(
      fc.property(calls, fc.string({ minLength: 1, maxLength: 5 }), (chosen, seed) => {
        const cluster = createCluster({ seed: JSON.stringify(seed), collect: true });
        for (const place of chosen) verbs[place]?.(cluster);
        // The last failed statement would fail again, and a file waits for queued changes.
        do cluster.tick();
        while (!cluster.hasStopped && cluster.world.findPart(CarefulOperator)?.hasBacklog);
        const { tests, report } = runScenario(cluster.scenario());
        expect(tests[0]?.hash, `${cluster.scenario()}\n${report}`).toBe(cluster.hash);
      }),
      // A refusal during a random run, after a failure that makes the scenario a plan.
      { numRuns: sweep(60, 8), seed: 1, examples: [[[18, 0, 0, 7, 3, 14], ' ']] },
    );
  });

  it('can be written as a scenario even after a failure', () => {
    const tried = (cluster: Cluster, ...statements: readonly string[]): void => {
      for (const each of statements) cluster.do(each);
      const { tests, diagnostics } = runScenario(cluster.scenario());
      expect(diagnostics, cluster.scenario()).toEqual([]);
      expect(tests[0]?.hash, cluster.scenario()).toBe(cluster.hash);
    };
    const setup = { seed: 3, collect: true };
    // An `always` or `never` that fails at once is not checked later.
    const wrong = createCluster(setup);
    tried(wrong, 'campaign 2', 'settle', 'never 2.state is leader', 'crash 2');
    expect([wrong.hasStopped, wrong.node(2).isUp]).toEqual([false, false]);
    // An impossible action of a `when` ends a test.
    const late = createCluster(setup);
    tried(
      late,
      'wipe 0',
      'restart 1',
      'when 1.state is candidate: crash 0',
      'set 1.leaderTimeout to 0',
      'tick 60',
    );
    expect(late.failures.map(({ verdict }) => verdict)).toEqual(['failed', 'failed']);
    expect(late.hasStopped).toBe(true);
    // A client with nothing to retry does not exist yet, so it comes after those with requests.
    tried(
      createCluster(setup),
      'client 1 retries',
      'client 2 reads x',
      'client 1 sends y',
      'tick 30',
    );
  });

  it('forks into independent clusters that continue in the same way', () => {
    const cluster = led();
    const fork = cluster.fork();
    fork.crash(0);
    expect([cluster.node(0).isUp, fork.node(0).isUp]).toEqual([true, false]);
    const copy = cluster.fork();
    cluster.tick(50);
    copy.tick(50);
    expect(copy.hash).toBe(cluster.hash);
  });
});

describe('an untyped argument is refused:', () => {
  it.each<[string, () => unknown]>([
    ['no options', () => createCluster(null as never)],
    ['a number', () => createCluster(5 as never)],
    ['a misspelt option', () => createCluster({ node: 5 } as never)],
    ['a text for a number', () => createCluster({ nodes: '3' as never })],
    ['no Raft options', () => createCluster({ raft: 5 as never })],
    ['no logs', () => createCluster({ logs: 5 as never })],
    ['no log', () => createCluster({ logs: ['1'] as never })],
    ['no seed', () => createCluster({ seed: {} as never })],
    ['no machine', () => createCluster({ stateMachine: {} as never })],
    ['no scenario', () => runScenario(5 as never)],
    ['no scenario options', () => runScenario('', null as never)],
    ['a misspelt one', () => runScenario('', { seeds: 1 } as never)],
    ['no limits', () => runScenario('', { limits: 5 as never })],
    ['no files', () => runScenario('', { files: 5 as never })],
    ['no statements', () => createCluster().do(5 as never)],
    [
      'no value',
      () =>
        createCluster()
          .client(1)
          .write('x', null as never),
    ],
  ])('%s', (_what, call) => {
    expect(call).toThrowErrorMatchingSnapshot();
  });

  it('reports an invalid number of nodes as the only problem', () => {
    expect(() => createCluster({ nodes: 0, learners: -1 })).toThrow(/\(got 0\); .+\(got -1\)$/);
  });
});

describe('an argument of a method', () => {
  it.each<[string, (cluster: Cluster) => void]>([
    ['a value', (cluster) => cluster.set('0.leaderTimeout', '0\ncrash 1')],
    ['a value with CR', (cluster) => cluster.set('0.leaderTimeout', '0\rcrash 1')],
    ['a value with a remark', (cluster) => cluster.set('0.leaderTimeout', '0 # crash 1')],
    ['a node', (cluster) => cluster.pause('0\ncrash 1')],
    ['a count', (cluster) => cluster.tick('3\ncrash 1' as never)],
    ['a condition', (cluster) => cluster.check('no leader\ncrash 1')],
    ['a statement', (cluster) => cluster.when('one leader', 'crash 0\ncrash 1')],
    ['a member', (cluster) => cluster.demote('2\ncrash 1')],
    ['a destination', (cluster) => cluster.client(1).send('a', { to: '0\ncrash 1' })],
  ])('cannot add a second statement: %s', (_what, call) => {
    const cluster = createCluster();
    const { hash } = cluster;
    expect(() => call(cluster)).toThrowErrorMatchingSnapshot();
    expect(cluster.hash).toBe(hash);
  });

  it('is quoted if it is a string, whatever it contains', () => {
    const cluster = led();
    for (const text of ['a\ncrash 1', 'b; # "c" \\', '\u2028\r\t', '</script>', '']) {
      const written = cluster.client(1).write(`k${text}`, text);
      expect(written.wait().status).toBe('ok');
      expect(cluster.client(1).read(`k${text}`).value()).toBe(text);
    }
    expect(cluster.node(1).isUp).toBe(true);
    expect(() => cluster.reseed('a\0b')).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: a scenario cannot hold the character NUL (got "a\\u0000b")]`,
    );
  });
});

describe('a failure', () => {
  it('is thrown with the expected and observed state, reasons, tick, seed, nodes and events', () => {
    const cluster = led({ seed: 'forty' });
    const failure = thrownBy(() => cluster.check('leader.term is 2'));
    expect(failure).toMatchObject({
      name: 'RaftFailure',
      verdict: 'failed',
      expected: 'leader.term is 2',
      tick: cluster.now,
      seed: 'forty',
      hash: cluster.hash,
    });
    expect(failure.observed).toMatchInlineSnapshot(`"n0.term is 1"`);
    expect(failure.message).toMatchSnapshot();
    expect(failure.message).toMatch(/\nnode +state/);
    expect(failure.message).toContain(cluster.hash);
  });

  it('does not stop a cluster, except for a violation', () => {
    const cluster = led();
    cluster.crash(1);
    expect(thrownBy(() => cluster.crash(1)).observed).toContain('n1');
    cluster.restart(1);
    expect(cluster.node(1).isUp).toBe(true);

    cluster.do('never 1.state is down');
    const broken = thrownBy(() => cluster.crash(1));
    expect(broken.message).toContain('never 1.state is down');
    expect(cluster.hasStopped).toBe(true);
    expect(thrownBy(() => cluster.tick())).toBe(broken);
    expect(cluster.node(0).isLeader).toBe(true);
  });

  it('names the violated safety property, at the call that violated it', () => {
    const cluster = led({ unsafeRejoin: true, raft: { preVote: false } });
    const failure = thrownBy(() => {
      cluster.client(1).write('x', 1).wait();
      // Two of three nodes lose confirmed entries.
      cluster.crash(0);
      cluster.wipe(1, 2);
      cluster.restart(1, 2);
      cluster.tick(200);
    });
    expect(failure.verdict).toBe('violated');
    expect(failure.property).toBeDefined();
    expect(failure.message).toMatchSnapshot();
    expect(cluster.violations).toHaveLength(1);
  });

  it('is collected instead of thrown, on request', () => {
    const cluster = createCluster({ collect: true });
    cluster.check('one leader');
    cluster.tick(30);
    cluster.check('one leader');
    cluster.restart(0);
    expect(cluster.failures.map(({ expected }) => expected)).toHaveLength(2);
    expect(cluster.hasStopped).toBe(false);
  });

  it('of `always` is thrown, and checking convergence changes nothing', () => {
    const cluster = led();
    cluster.do('always all.term < 2');
    cluster.crash(0);
    expect(thrownBy(() => cluster.tick(100)).message).toContain('always all.term < 2');
    const quiet = led();
    quiet.crash(0, 1);
    quiet.expectConverges();
    expect(quiet.node(0).isUp).toBe(false);
  });

  it('names the position of a syntax error', () => {
    const cluster = createCluster();
    const mistake = (text: string): unknown => {
      try {
        cluster.do(text);
        return null;
      } catch (error) {
        return error;
      }
    };
    const error = mistake('tick 3\ncrush 0');
    expect(error).toBeInstanceOf(ScenarioError);
    expect((error as ScenarioError).message).toContain('statements:2:1: error');
    expect((error as ScenarioError).message).toContain('crash');
    expect(cluster.now).toBe(0);
    expect((mistake('crash 9') as Error).message).toContain('n9');
    expect((mistake('no convergence') as Error).message).toContain('runScenario');
    expect((mistake('cluster of 5') as Error).message).toContain('runScenario');
  });
});

describe('definitions', () => {
  it('are known to later statements', () => {
    const cluster = createCluster();
    cluster.do('define strike $node\n  crash $node\nend\nstrike 2');
    cluster.do('strike 1');
    expect(cluster.nodes.map(({ isUp }) => isUp)).toEqual([true, false, false]);
    expect(() => cluster.do('define Strike $node\n  restart $node\nend'))
      .toThrowErrorMatchingInlineSnapshot(`
      [ScenarioError: statements:1:1: error: this test already uses another definition of \`Strike\`
       1 | define Strike $node
         | ^^^^^^^^^^^^^^^^^^^
      hint: choose another name, or define it again after the next \`cluster of\`]
    `);
    expect(() => cluster.do('strike 1\ntickk')).toThrow(/^statements:2:1: error: .*`tickk`/);
    expect(runScenario(cluster.scenario()).tests[0]?.hash).toBe(cluster.hash);
  });
});

describe('clients', () => {
  it('send requests now and get answers later', () => {
    const cluster = led();
    const write = cluster.client(1).write('x', 'five');
    expect([write.name, write.outcome, write.isOk]).toEqual(['c1.1', undefined, false]);
    expect(write.wait()).toMatchObject({ status: 'ok' });
    expect(write.isOk).toBe(true);
    const [first, second] = [cluster.client(2).send('a'), cluster.client(2).send('b')];
    expect([first.name, second.name]).toEqual(['c2.1', 'c2.2']);
    expect(cluster.client(2).isIdle).toBe(false);
    expect(cluster.client(2).send('retries').name).toBe('c2.3');
    second.wait();
    expect([first.isOk, cluster.client(2).isIdle, cluster.leader?.data]).toEqual([
      true,
      false,
      'b',
    ]);
    for (const by of ['index', 'lease', 'stale'] as const) {
      expect(cluster.client(1).read('x', { by, from: 0 }).value()).toBe('five');
    }
  });

  it('throw a refusal when it arrives, and the cluster continues', () => {
    const cluster = led();
    cluster.tick(5);
    cluster.add(3);
    cluster.allowError('timed-out', () => cluster.add(4));
    expect(thrownBy(() => cluster.tick(20)).failure).toMatchObject({
      statement: 'allow error timed-out: add 4',
      refusal: 'change-in-progress',
    });
    expect(runScenario(cluster.scenario()).passed).toBe(false);
    cluster.tick(20);
    expect(thrownBy(() => cluster.add(3).wait()).failure.refusal).toBe('no-change');
    cluster.add(4).value();
    expect(runScenario(cluster.scenario()).tests).toMatchObject([
      { verdict: 'passed', hash: cluster.hash },
    ]);
  });

  it('get the error of a failed request', () => {
    const cluster = led();
    cluster.client(1).write('x', 1).wait();
    const cas = cluster.allowError('cas-mismatch', () => cluster.client(1).cas('x', 2, 3));
    expect(cas.wait()).toMatchObject({ status: 'error', reason: 'cas-mismatch' });
    expect(thrownBy(() => cas.value()).observed).toBe('error: cas-mismatch');
    const refused = cluster.expectError('not-leader', () =>
      cluster.client(1).send('y', { to: 1, redirects: false }),
    );
    expect(refused.wait()).toMatchObject({ reason: 'not-leader' });
    const again = cluster.client(1).retry();
    expect([again.name, again.outcome]).toEqual([refused.name, undefined]);
    expect(again.value()).toBe('');
    cluster.crash(0, 1);
    const lost = cluster.client(3).write('z', 1);
    const failure = thrownBy(() => lost.wait({ within: 60 }));
    expect(failure.expected).toMatchInlineSnapshot(`"an answer to c3.1"`);
    expect(failure.why[0]).toContain('c3.1');
  });
});

describe('a custom invariant', () => {
  it('is checked at once, after every event, and in forks and convergence', () => {
    const cluster = led();
    let looks = 0;
    cluster.invariant('terms stay low', (c) => {
      looks += 1;
      return c.nodes.every(({ term }) => term < 2) ? undefined : `n${c.leader?.id ?? '?'} rose`;
    });
    cluster.tick(20);
    expect(looks).toBeGreaterThan(60);
    expect(thrownBy(() => cluster.invariant('never holds', () => 'it does not')).message).toContain(
      'it does not',
    );
    const other = led();
    other.invariant('nobody is down', (c) => {
      expect(c.nodes.map(({ isUp }) => isUp)).toEqual([true, true, true]);
    });
    const fork = other.fork();
    const failure = thrownBy(() => fork.crash(2));
    expect(failure).toMatchObject({ verdict: 'violated', property: 'nobody is down' });
    expect(other.hasStopped).toBe(false);
    other.tick(5);
  });

  it('is refused with a reason if it is invalid', () => {
    const said = (answer: unknown): string =>
      thrownBy(() => led().invariant('mine', () => answer as never)).observed;
    expect(said(5)).toMatchInlineSnapshot(
      `"the invariant returned a number; it must return a string that says what is wrong, or undefined"`,
    );
    expect(said(Promise.resolve())).toMatchInlineSnapshot(
      `"the invariant returned a promise; it must return a string that says what is wrong, or undefined"`,
    );
    expect(said('')).toMatchInlineSnapshot(`"mine does not hold"`);
    const cluster = led();
    expect(
      thrownBy(() => cluster.invariant('busy', () => cluster.tick())).observed,
    ).toMatchInlineSnapshot(`"conditions and invariants may look at a cluster, but not change it"`);
    expect(() => led().invariant('none', 5 as never)).toThrowErrorMatchingInlineSnapshot(
      `[TypeError: the invariant none needs a function that checks a cluster]`,
    );
    const steering = (): never => {
      throw new Error('red \u001b[31m');
    };
    expect(() => led().invariant('one', steering)).toThrow(/^red ␛\[31m\n/);
    expect(() =>
      led().tickUntil((() => Promise.resolve(false)) as never),
    ).toThrowErrorMatchingInlineSnapshot(
      `[TypeError: a condition must return true or false at once, but this one returned a promise]`,
    );
  });

  it('is an option of clusters and scenarios', () => {
    const invariants = [
      {
        name: 'no third entry',
        check: (c: { nodes: readonly { lastIndex: number }[] }) =>
          c.nodes.some(({ lastIndex }) => lastIndex > 2) ? 'a third entry' : undefined,
      },
    ];
    const cluster = led({ invariants });
    cluster.client(1).send('a').wait();
    expect(thrownBy(() => cluster.client(1).send('b').wait()).property).toBe('no third entry');
    const { passed, tests } = runScenario(
      'cluster of 3\ntick until one leader\nclient a\ntick 20\n',
      { invariants },
    );
    // The third is the write of the convergence check.
    expect([passed, tests[0]?.verdict]).toEqual([false, 'violated']);
    expect(tests[0]?.failure?.property?.name).toBe('no third entry');
  });
});

const counter = defineStateMachine<{ readonly sum: number }>({
  initial: { sum: 0 },
  apply: ({ sum }, command) => {
    const added = Number(command);
    if (Number.isNaN(added)) return { state: { sum }, answer: 'no number', mismatch: true };
    return { state: { sum: sum + added }, answer: `${sum + added}` };
  },
  read: ({ sum }, query) => (query === 'sum' ? `${sum}` : ''),
});

describe('a custom state machine', () => {
  it('is applied, read, snapshotted, restored and copied like the built-in one', () => {
    const cluster = led({ stateMachine: counter, seed: 3 });
    cluster.set('snapshot.every', 4);
    for (let value = 1; value <= 6; value += 1) {
      expect(cluster.client(1).send(value).value()).toBe(`${(value * (value + 1)) / 2}`);
    }
    expect(cluster.client(2).read('sum').value()).toBe('21');
    cluster.expectError('cas-mismatch', () => cluster.client(1).send('x'));
    expect(cluster.leader?.machineState).toEqual({ sum: 21 });
    expect(cluster.leader?.baseIndex).toBeGreaterThan(0);
    const fork = cluster.fork();
    fork.client(1).send(100).wait();
    cluster.crash(0, 1, 2);
    cluster.restart(0, 1, 2);
    cluster.expectConverges();
    expect(cluster.client(2).read('sum').value()).toBe('21');
    expect(fork.client(2).read('sum').value()).toBe('121');
    cluster.wipe(2);
    cluster.add(2);
    cluster.tickUntil((c) => c.node(2).isUp && c.node(2).lastApplied > 8);
    expect(cluster.node(2).machineState).toEqual({ sum: 21 });
  });

  it('applies a request once, and repeats its answer', () => {
    const cluster = led({ stateMachine: counter });
    expect(cluster.client(1).send(4).value()).toBe('4');
    expect(cluster.client(1).retry().value()).toBe('4');
    expect(cluster.leader?.machineState).toEqual({ sum: 4 });
  });

  it('works in scenarios, whose answers are checked', () => {
    const text =
      'cluster of 3\ntick until one leader\nclient 2 3\ntick 20\nexpect error cas-mismatch: client 1 writes x = 5\ntick 20\n';
    const { passed, report } = runScenario(
      `${text}check stateMachine.data is "no number"\ncheck stateMachine.sum is 5\n`,
      { stateMachine: counter },
    );
    expect(report).toMatchInlineSnapshot(`
      "passed  scenario.raft:1  test at line 1  (74 ticks, seed 1, hash 30bd21bd53d2760f)
      on the built-in Raft"
    `);
    expect(passed, report).toBe(true);
  });

  it('is reported if it throws, changes its arguments or returns more than plain data', () => {
    const throwing = defineStateMachine({
      initial: 0,
      apply: (): never => {
        throw new Error('out of order');
      },
    });
    const cluster = led({ stateMachine: throwing });
    const failure = thrownBy(() => cluster.client(1).send('go').wait());
    expect(failure.message).toContain("the state machine's apply throws: out of order");
    const changing = defineStateMachine<string[]>({
      initial: [],
      apply: (state, command) => {
        state.push(command);
        return { state };
      },
    });
    const other = led({ stateMachine: changing });
    expect(thrownBy(() => other.client(1).send('go').wait()).message).toMatchSnapshot();
    expect(() =>
      defineStateMachine({ initial: () => 1, apply: (state) => ({ state }) }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[OwnCodeFailure: the state of a state machine must be plain data, which JSON can hold: it is a function]`,
    );
    const machine = (applied: unknown): Cluster =>
      createCluster({
        // An untyped program may return anything.
        stateMachine: defineStateMachine({ initial: {}, apply: () => applied as never }),
      });
    const cycle: { self?: unknown } = {};
    cycle.self = cycle;
    for (const applied of [
      { state: cycle },
      { state: new Map() },
      { state: { at: [new Date(0)] } },
      { state: { count: Number.NaN } },
      { state: {}, answer: 5 },
      undefined,
      Promise.resolve({ state: {} }),
    ]) {
      const failure = thrownBy(() => machine(applied).client(1).send('a').wait());
      expect(failure.verdict).toBe('broken');
      expect(failure.message.split('\n')[0]).toMatchSnapshot();
    }
  });
});

describe('runScenario', () => {
  it('reports passed and failed tests, and files that are not scenarios', () => {
    const good = runScenario('cluster of 3\ntick until one leader\n', { name: 'a.raft', seed: 4 });
    expect(good.passed).toBe(true);
    expect(good.report).toMatchInlineSnapshot(
      `
      "passed  a.raft:1  test at line 1  (26 ticks, seed 4, hash f04e73cfe1d6ecb9)
      on the built-in Raft"
    `,
    );
    const bad = runScenario('for $n in 1 3\ncluster of $n\ntick 30\ncheck leader.term is 7\n');
    expect(bad.passed).toBe(false);
    expect(bad.tests.map(({ verdict }) => verdict)).toEqual(['failed', 'failed']);
    expect(bad.report).toContain('scenario.raft:4:1');
    expect(linesWith(bad.report, 'n0.term is 1')).toMatchInlineSnapshot(`"  n0.term is 1"`);
    expect(runScenario('crash 0\n')).toMatchObject({ passed: false, tests: [] });
    expect(runScenario('# nothing\n').report).toMatchInlineSnapshot(
      `"scenario.raft has no test: begin one with \`cluster of 3\`"`,
    );
    expect(() => expectScenario('cluster of 3\ncheck one leader\n')).toThrowErrorMatchingSnapshot();
    expect(
      expectScenario('cluster of 1\ntick 30\n', { trace: true }).tests[0]?.trace,
    ).toBeDefined();
  });

  it('reads used files from strings, and accepts plans', () => {
    const text = 'use "common.raft"\ncluster of 3\nelect 1\ncheck 1.state is leader\n';
    const common = 'define elect $node\n  campaign $node\n  settle\nend\n';
    for (const files of [
      { 'common.raft': common },
      new Map([['common.raft', common]]),
      { read: (path: string) => (path === 'common.raft' ? common : undefined) },
    ]) {
      expect(runScenario(text, { files }).passed).toBe(true);
    }
    expect(runScenario(text).report).toContain('common.raft');
    const recorded = 'cluster of 3\nrestart 0\ntick 30\n';
    expect(runScenario(recorded).passed).toBe(false);
    expect(runScenario(recorded, { plan: true }).passed).toBe(true);
    expect(runScenario('cluster of 3\nrun random 20 ticks\ncalm\n').passed).toBe(true);
  });
});

describe('whitewater/node', () => {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-api-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('runs files together with the files they use', () => {
    writeFileSync(join(folder, 'common.raft'), 'define wait\n  tick 30\nend\n');
    writeFileSync(
      join(folder, 'main.raft'),
      'use "common.raft"\ncluster of 3\nwait\ncheck one leader\n',
    );
    writeFileSync(join(folder, 'bad.raft'), 'use "../outside.raft"\ncluster of 3\n');
    const { passed, tests } = runFile(join(folder, 'main.raft'), { folder });
    expect([passed, tests[0]?.file]).toEqual([true, 'main.raft']);
    expect(() => expectFile(join(folder, 'bad.raft'), { folder })).toThrow(/outside\.raft/);
    expect(() =>
      runFile(join(folder, 'missing.raft'), { folder }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[Error: cannot read missing.raft: there is no such file or folder]`,
    );
  });
});
