import { describe, expect, it } from 'vitest';
import type { Applied } from '../../core/client/index.ts';
import type { StateMachine } from '../../core/host/index.ts';
import type { Entry } from '../../core/index.ts';
import {
  type Cluster,
  type ClusterOptions,
  createCluster,
  defineStateMachine,
  RaftFailure,
  runScenario,
} from '../../index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { partialAnswerer } from '../protocol/partial-adapter.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';
import { Locks, workload } from './locks.ts';

type Position = Pick<Entry, 'index' | 'term'>;

function clusterOf(Machine: new () => StateMachine, options: ClusterOptions = {}): Cluster {
  return createCluster({ service: () => new Machine(), workload, ...options });
}

/** A factory of `Locks` with some methods replaced, as an untyped program might write them. */
function locksWith(methods: object): ClusterOptions {
  return { service: () => Object.assign(new Locks(), methods) };
}

function failureOf(act: () => unknown): RaftFailure {
  try {
    act();
  } catch (error) {
    if (error instanceof RaftFailure) return error;
    throw error;
  }
  throw new Error('nothing has failed');
}

function randomFailureOf(cluster: Cluster): RaftFailure {
  return failureOf(() => {
    cluster.runRandom(300);
    cluster.expectConverges();
  });
}

function sendAll(cluster: Cluster, ...commands: string[]): void {
  for (const command of commands)
    cluster.allowError('mismatch', () => cluster.client(1).send(command)).wait();
}

/** Has every optional part, and keeps its position in its snapshot. */
class FullLocks extends Locks {
  applied: Position = { index: 0, term: 0 };

  rejects(command: string): string | undefined {
    if (command === 'release b bob') return 'bob keeps b';
    return this.token >= 4 && command.startsWith('acquire') ? 'no tokens are left' : undefined;
  }

  override apply(entry: Entry): Applied {
    this.applied = { index: entry.index, term: entry.term };
    const value = this.rejects(entry.command);
    return value === undefined ? super.apply(entry) : { outcome: 'mismatch', value };
  }

  override snapshot(): string {
    return JSON.stringify({ ...(JSON.parse(super.snapshot()) as object), at: this.applied });
  }

  override restore(data: string, position: Position): void {
    super.restore(data, position);
    this.applied = position;
  }
}

class StaleRejects extends Locks {
  rejects(command: string): string | undefined {
    return command.startsWith('acquire a') && this.owners.has('a') ? 'held' : undefined;
  }
}

describe('a correct service', () => {
  it('is applied once, read, forked, snapshotted and restored', () => {
    const cluster = clusterOf(Locks);
    cluster.elect(0);
    cluster.set('snapshot.every', 2);
    expect(cluster.client(1).send('acquire a ann').value()).toBe('token 1');
    expect(cluster.client(1).retry().value()).toBe('token 1');
    const lagging = cluster.node(2).machineState;
    cluster.isolate(2);
    sendAll(cluster, 'release a ann', 'acquire b bob', 'acquire b ann', 'acquire b ann');
    const fork = cluster.fork();
    expect(fork.client(1).send('acquire a bob').value()).toBe('token 3');
    expect(cluster.client(2).read('a').value()).toBe('free');
    cluster.heal();
    cluster.tickUntil((c) => c.node(2).valueOf('b') === 'bob');
    expect(cluster.node(2).baseIndex).toBeGreaterThan(2);
    expect(cluster.node(2).machineState).toBe(lagging);
    cluster.crash(0, 1, 2);
    cluster.restart(0, 1, 2);
    expect(cluster.client(1).send('acquire a ann').value()).toBe('token 3');
    expect(cluster.node(2).machineState).not.toBe(lagging);
    cluster.expectConverges();
    fork.expectConverges();
    expect(cluster.notes).toEqual([]);
  });

  it('keeps a rejected command out of the log', () => {
    const cluster = clusterOf(FullLocks);
    cluster.elect(0);
    const request = cluster.expectError('mismatch', () => cluster.client(1).send('release b bob'));
    expect(request.outcome?.value).toBe('bob keeps b');
    expect(cluster.node(0).log.map(({ kind }) => kind)).not.toContain('command');
    cluster.expectConverges();
  });

  it('is no split brain if the old cluster rejects a command, but is one if it applies one', () => {
    const cluster = clusterOf(FullLocks);
    cluster.elect(0);
    cluster.partition([0, 1], [2]);
    cluster.recover(2);
    cluster.elect(2);
    cluster.client(1).send('acquire a ann', { to: 2 }).value();
    cluster.expectError('mismatch', () => cluster.client(2).send('release b bob', { to: 0 }));
    const failure = failureOf(() => cluster.client(2).send('acquire a bob', { to: 0 }).wait());
    expect(failure.property).toBe('no split brain');
  });

  it('repeats the answer to a command that rejects would turn down by now', () => {
    const cluster = clusterOf(FullLocks);
    for (const lock of 'abcd') sendAll(cluster, `acquire ${lock} ann`);
    expect(cluster.client(1).retry().value()).toBe('token 4');
    cluster.expectConverges();
  });

  it('gets only the requests of its workload, and repeats its hash', () => {
    const seen = new Set<string>();
    class Spy extends Locks {
      override apply(entry: Entry): Applied {
        seen.add(entry.command.split(' ')[0]);
        return super.apply(entry);
      }
      override read(lock: string): string {
        seen.add(lock);
        return super.read(lock);
      }
    }
    const cluster = clusterOf(Spy);
    cluster.do('keep 2 clients busy for 10\ntick 10');
    cluster.runRandom(150, ['everything', 'steady-load']);
    const scenario = cluster.scenario();
    cluster.expectConverges();
    expect([...seen].sort()).toEqual(['a', 'acquire', 'b', 'release']);
    const options = { service: () => new Locks(), workload };
    const [result] = runScenario(scenario, options).tests;
    expect(result).toMatchObject({ verdict: 'passed', hash: cluster.hash });
    expect(result.notes.join()).not.toContain('linearizability');
  });

  long.it.each([
    ['reports everything', () => answerer()],
    ['reports no log, and reads through it', () => partialAnswerer(['status'])],
  ])('passes random runs on an adapter that %s', (_, adapter) => {
    const runs = sweep(50, 4);
    let runsWithCommands = 0;
    for (let seed = 1; seed <= runs; seed++) {
      const cluster = clusterOf(seed % 2 === 0 ? FullLocks : Locks, { seed, adapter });
      cluster.runRandom(300);
      expect(() => cluster.expectConverges(), `seed ${seed}`).not.toThrow();
      if (cluster.world.history.lastStep !== null) runsWithCommands += 1;
    }
    // A short run may draw nothing but faults and reads.
    expect(runsWithCommands).toBeGreaterThan(0.9 * runs);
  });

  long.it('passes random runs', () => {
    for (let seed = 1; seed <= sweep(200, 8); seed++) {
      const sessions = seed % 4 === 0 ? 2 : 1000;
      const options = {
        seed,
        sessions,
        trace: false,
        raft: { leaseReads: seed % 3 === 0 },
      };
      const cluster = clusterOf(seed % 2 === 0 ? FullLocks : Locks, options);
      cluster.runRandom(500);
      expect(() => cluster.expectConverges(), `seed ${seed}`).not.toThrow();
    }
  });
});

describe('a faulty service fails with its cause', () => {
  let outside = 0;
  const BUGS: Record<string, readonly [cause: string, Machine: new () => StateMachine]> = {
    'an answer from outside': [
      'is not deterministic',
      class extends Locks {
        override apply(entry: Entry): Applied {
          return { ...super.apply(entry), value: `${++outside}` };
        }
      },
    ],
    'a state from outside': [
      'is not deterministic',
      class extends Locks {
        override apply(entry: Entry): Applied {
          const result = super.apply(entry);
          this.owners.set('last', `${++outside % 2}`);
          return result;
        }
      },
    ],
    'a read from outside': [
      'is not deterministic',
      class extends Locks {
        override read(): string {
          return `${++outside}`;
        }
      },
    ],
    'a field that the snapshot lacks': [
      'loses state',
      class extends Locks {
        override snapshot(): string {
          return JSON.stringify({ owners: [...this.owners], token: 0 });
        }
      },
    ],
    'a field that only reads use': [
      'loses state',
      class extends Locks {
        count = 0;
        override apply(entry: Entry): Applied {
          this.count += 1;
          return super.apply(entry);
        }
        override read(): string {
          return `${this.count}`;
        }
      },
    ],
    'a restore after which apply throws': [
      'loses state',
      class extends Locks {
        override restore(data: string): void {
          Object.assign(this, JSON.parse(data));
        }
      },
    ],
    'a restore that merges': [
      'keeps some of the old state',
      class extends Locks {
        override restore(data: string, position: Position): void {
          const old = this.owners;
          super.restore(data, position);
          this.owners = new Map([...old, ...this.owners]);
        }
      },
    ],
    'a read that writes': [
      'read changes the state',
      class extends Locks {
        override read(): string {
          return `${++this.token}`;
        }
      },
    ],
    'a cache of reads': [
      'depends on more than its commands',
      class extends Locks {
        cached: string | undefined;
        override read(lock: string): string {
          return (this.cached ??= super.read(lock));
        }
      },
    ],
    'a rejection that does not last': ['takes effect in a later state', StaleRejects],
    'a position that stays behind': [
      '`applied` must be the position',
      class extends Locks {
        applied = { index: 0, term: 0 };
      },
    ],
  };

  it.each(Object.keys(BUGS))('%s', (name) => {
    const [cause, Machine] = BUGS[name];
    const cluster = clusterOf(Machine);
    cluster.do('keep 3 clients busy');
    const { verdict, failure } = failureOf(() => {
      cluster.tick(150);
      cluster.expectConverges();
    });
    expect(failure.message).toContain(cause);
    expect(verdict).toBe('violated');
    const again = runScenario(cluster.scenario(), { service: () => new Machine(), workload });
    expect(again.tests[0].failure?.message).toContain(cause);
  });

  it('state that is missed only two commands after a restore', () => {
    class Delayed extends Locks {
      last = '';
      beforeLast = '';
      override apply({ command }: Entry): Applied {
        const value = command === 'ask' ? this.beforeLast : '';
        [this.beforeLast, this.last] = [this.last, command];
        return { outcome: 'done', value };
      }
      override snapshot(): string {
        return this.beforeLast === 'secret' ? '1' : '0';
      }
      override restore(data: string): void {
        this.beforeLast = data === '1' ? 'secret' : '';
      }
    }
    const cluster = clusterOf(Delayed);
    expect(failureOf(() => sendAll(cluster, 'secret', 'x', 'ask')).message).toContain(
      'loses state',
    );
  });

  it('is reported in full', () => {
    const [, Machine] = BUGS['a restore that merges'];
    const failure = failureOf(() => sendAll(clusterOf(Machine), 'acquire a ann', 'release a ann'));
    expect(failure.message.split('\n\n').slice(0, 2).join('\n\n')).toMatchInlineSnapshot(`
      "the state machine's restore keeps some of the old state: \`owners\`

      line 4    allow error mismatch: client 1 sends "release a ann"
      level     user-visible failure
      expected  after 2 commands, snapshot() returns '{"owners":[],"token":1}'
      observed  on a copy that had a state of its own when it was restored, it returns
                  '{"owners":[["a","ann"]],"token":1}'
      why       owners["a"] is "ann" on that copy, and absent on the first
                a node that has fallen behind restores a snapshot into its running machine, so restore
                  must clear every field first"
    `);
  });
});

describe('answers are checked against one copy', () => {
  it('a deposed leader must not reject by its stale state', () => {
    const cluster = clusterOf(StaleRejects, { raft: { checkQuorum: false } });
    cluster.elect(0);
    cluster.client(2).send('acquire a ann').value();
    cluster.partition([0], [1, 2]);
    cluster.elect(1);
    cluster.client(1).send('release a ann', { to: 1 }).value();
    const failure = failureOf(() =>
      cluster.expectError('mismatch', () => cluster.client(2).send('acquire a bob', { to: 0 })),
    );
    expect(failure.property).toBe('linearizability');
    expect(failure.message.split('\n\n').slice(0, 2).join('\n\n')).toMatchInlineSnapshot(`
      "c2.2 sends "acquire a bob" and gets the mismatch "held", which one copy of the state machine does not explain

      violates  linearizability (M. Herlihy, J. Wing, 1990), at line 9
      level     user-visible failure
      observed  that copy does not apply or reject that command while the request is in progress
      why       c2.2 was sent in tick 54, and answered by n0 in tick 58
                a leader calls rejects on its own state, which may be stale, so rejects may turn down
                  only what no later state accepts; test all other conditions in apply"
    `);
  });

  /** Changes the last answer in the history, as a faulty Raft would have. */
  function falsifyLastAnswer({ world: { history } }: Cluster, value: string): void {
    const last = history.records.at(-1)!;
    const ended = { ...last.ended, outcome: { status: 'ok', value, staleTicks: -1 } as const };
    history.records = history.records.with(-1, { ...last, ended });
  }

  it('a read must not miss a completed command, unless it is a stale read', () => {
    for (const by of ['index', 'stale'] as const) {
      const cluster = clusterOf(Locks);
      sendAll(cluster, 'acquire a ann');
      cluster.client(2).read('a', { by }).wait();
      falsifyLastAnswer(cluster, 'free');
      if (by === 'stale') cluster.expectConverges();
      else
        expect(failureOf(() => cluster.expectConverges()).observed).toMatchInlineSnapshot(
          `"that copy never gives that answer while the request is in progress; at its end, after 1 command, the copy answers "ann""`,
        );
    }
  });

  it('a retry must get the first answer', () => {
    const cluster = clusterOf(Locks);
    sendAll(cluster, 'acquire a ann');
    cluster.client(1).retry().wait();
    falsifyLastAnswer(cluster, 'token 2');
    expect(failureOf(() => cluster.expectConverges()).observed).toContain('answers "token 1"');
  });

  it('a command with an unknown outcome may take effect later', () => {
    const cluster = clusterOf(Locks, { raft: { checkQuorum: false } });
    cluster.elect(0);
    sendAll(cluster, 'acquire b bob');
    cluster.do('hold append-response\nset client.timeout to 5');
    const request = cluster.client(1).send('acquire a ann', { to: 0 });
    expect(request.wait().status).toBe('unknown');
    cluster.clearFaults();
    cluster.tick(5);
    expect(cluster.client(2).read('a').value()).toBe('ann');
    cluster.expectConverges();
  });
});

describe('bad input', () => {
  const shared = new Locks();
  const fail = (): never => {
    throw new Error('out of order');
  };

  it.each<[string, object]>([
    ['must be a function that creates one', { service: shared }],
    ['write `() => new Locks()`', { service: Locks }],
    ['the same object twice', { service: () => shared }],
    ['must return a state machine (got undefined)', { service: () => undefined }],
    ['must return a state machine (got a promise)', { service: async () => new Locks() }],
    ['service throws: out of order', { service: fail }],
    ['write service: () =>', { stateMachine: shared }],
    ['write service: () =>', { stateMachine: () => new Locks() }],
    [
      'either service or',
      { ...locksWith({}), stateMachine: defineStateMachine({ initial: 0, apply: fail }) },
    ],
    ['restore must be a function', locksWith({ restore: undefined })],
    ['apply must not be async', locksWith({ apply: async () => undefined })],
    ['snapshot must return a string', locksWith({ snapshot: () => ({}) })],
    ['workload must be an object', { ...locksWith({}), workload: () => 'a' }],
    ['workload.command must be a function', { ...locksWith({}), workload: { query: fail } }],
    ['no function `read`', { ...locksWith({}), workload: { command: fail, read: fail } }],
    ['needs the option service', { workload }],
  ])('is refused at once: %s', (message, options) => {
    expect(() => createCluster(options)).toThrow(message);
    expect(() => runScenario('cluster of 1', options)).toThrow(message);
  });

  let count = 0;
  const owners = new Map<string, string>();
  it.each<[string, object]>([
    ['apply throws: out of order', locksWith({ apply: fail })],
    ['read throws: out of order', locksWith({ read: fail })],
    ['rejects throws: out of order', locksWith({ rejects: fail })],
    ['restore throws: out of order', locksWith({ restore: fail })],
    ['apply returns a promise', locksWith({ apply: () => Promise.resolve() })],
    ['read returns a promise', locksWith({ read: () => Promise.resolve('') })],
    ['restore returns a promise', locksWith({ restore: () => Promise.resolve() })],
    ['apply must return { outcome', locksWith({ apply: () => ({ outcome: 'done', value: 1 }) })],
    ['read must return a string', locksWith({ read: () => undefined })],
    ['rejects must return a string or undefined', locksWith({ rejects: () => true })],
    ['they share state', locksWith({ owners })],
    ['need the option `workload`', { workload: undefined }],
    ['workload.command throws: out of order', { workload: { command: fail } }],
    ['workload.query must return a string', { workload: { ...workload, query: () => 1 } }],
    ['a scenario cannot hold', { workload: { command: () => '\u0001x' } }],
    ['workload.command is not deterministic', { workload: { command: () => `${++count}` } }],
  ])('fails the run: %s', (message, options) => {
    const { verdict, failure } = randomFailureOf(clusterOf(Locks, options));
    expect(failure.message).toContain(message);
    expect(verdict).toBe('workload' in options ? 'broken' : 'violated');
  });
});

describe('shrink', () => {
  it.each(['a b', 'say "hi" \\ $x # no', 'one\ntwo\r\n\tend', '', ' é😀\u2028\u0085 '])(
    'keeps the command %j in a scenario that fails in the same way',
    (command) => {
      const stateMachine = defineStateMachine({
        initial: 0,
        apply: (state, given) => ({ state: state + Number(given === command) }),
      });
      const check = ({ nodes }: Pick<Cluster, 'nodes'>): string | undefined =>
        nodes.some(({ machineState }) => machineState === 2) ? 'twice' : undefined;
      const cluster = createCluster({ stateMachine, workload: { command: () => command } });
      cluster.invariant('at most once', check);
      expect(randomFailureOf(cluster).property).toBe('at most once');
      const text = cluster.shrink();
      expect(text).not.toContain('run random');
      const invariants = [{ name: 'at most once', check }];
      const [result] = runScenario(text, { stateMachine, invariants }).tests;
      expect(result.failure?.observed, text).toBe('twice');
    },
  );

  it('shortens a failed check of a cluster without a service', () => {
    const cluster = createCluster();
    cluster.do('tick 30\nclient 1 writes x = 1\ncrash 0 1 2');
    failureOf(() => cluster.check('one leader'));
    const text = cluster.shrink();
    expect(text).not.toContain('client');
    expect(runScenario(text).tests[0].verdict).toBe('failed');
  });

  it('says why it cannot', () => {
    const cluster = clusterOf(Locks);
    expect(() => cluster.shrink()).toThrow('nothing has failed');
    failureOf(() => cluster.tickUntil(() => false, { within: 3 }));
    expect(() => cluster.shrink()).toThrow('does not repeat it');
  });
});
