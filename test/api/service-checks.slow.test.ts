// The user's own invariants and workload, and the tests that their failures become.

import assert from 'node:assert/strict';
import { describe, expect, expectTypeOf, it } from 'vitest';
import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import {
  type ClientKnowledge,
  type ClusterInvariant,
  type CommandInvariant,
  createCluster,
  RaftFailure,
  runScenario,
  type ServiceOptions,
  type Workload,
} from '../../index.ts';

class Bank {
  sum = 0;
  private readonly overdraws: boolean;

  constructor(overdraws = false) {
    this.overdraws = overdraws;
  }

  apply({ command }: Entry): Applied {
    const sum = this.sum + Number(command);
    if (sum < 0 && !this.overdraws) return { outcome: 'mismatch', value: 'too little' };
    return { outcome: 'done', value: `${(this.sum = sum)}` };
  }

  read(): string {
    return `${this.sum}`;
  }

  snapshot(): string {
    return `${this.sum}`;
  }

  restore(data: string): void {
    this.sum = Number(data);
  }
}

const onNodes: ClusterInvariant<Bank> = {
  name: 'no overdraft',
  check: ({ nodes }) =>
    nodes.some(({ machineState }) => (machineState?.sum ?? 0) < 0) ? 'overdrawn' : undefined,
};
const onCommands: CommandInvariant<Bank> = {
  name: 'no overdraft',
  afterCommand: ({ after }) => (after.sum < 0 ? `the sum is ${after.sum}` : undefined),
};

function failureOf(act: () => unknown): RaftFailure {
  try {
    act();
  } catch (error) {
    if (error instanceof RaftFailure) return error;
    throw error;
  }
  throw new Error('nothing has failed');
}

describe.each([
  ['check', onNodes],
  ['afterCommand', onCommands],
])('an invariant with %s', (_, invariant) => {
  const invariants = [invariant];

  it('gives a test that needs it, fails before the fix, and passes if the fix refuses', () => {
    const workload: Workload = { command: (random) => (random() < 0.4 ? '5' : '-5') };
    const service = (): Bank => new Bank(true);
    const cluster = createCluster({ service, workload, invariants });
    failureOf(() => cluster.runRandom());
    for (const text of [cluster.shrink(), cluster.scenario()]) {
      const messageWith = (options: ServiceOptions<Bank>) =>
        runScenario(text, options).tests[0].failure?.message;
      expect(messageWith({})).toContain('needs the service "Bank"');
      expect(messageWith({ service })).toContain('needs the invariant "no overdraft"');
    }
    const text = cluster.shrink();
    expect(text.match(/^client .*/gm)).toEqual(['client 1 sends "-5"']);
    expect(runScenario(text, { service, invariants }).tests[0].verdict).toBe('violated');
    expect(runScenario(text, { service: () => new Bank(), invariants }).passed).toBe(true);
  });

  it('shows the command that broke it, also in the middle of a batch', () => {
    const cluster = createCluster({ service: () => new Bank(true), invariants });
    cluster.elect(0);
    for (const client of [1, 2, 3]) cluster.client(client).send('1').wait();
    const { why, message } = failureOf(() => {
      cluster.do('hold append-response');
      for (const [at, command] of ['-9', '-1', '-1'].entries()) {
        cluster.client(at + 1).send(command, { to: 0 });
        cluster.tick(2);
      }
      cluster.do('drop pending append-response\ncalm\ntick 50');
    });
    expect(why).toEqual([
      'after 3 commands, apply("-9") broke it, and answered done "-6"',
      'state before: "3"',
      'state after: "-6"',
    ]);
    expect(message).not.toContain('leader');
  });
});

it.each([
  [{ 'no overdraft': () => undefined }],
  [[() => undefined]],
  [[['name', () => undefined]]],
])('invariants in another form are refused with the right one: %j', (invariants) => {
  expect(() => createCluster({ invariants } as object)).toThrow("a list such as [{ name: '");
});

it('a service has its own types, and calls its refusals mismatches', () => {
  const cluster = createCluster({ service: () => new Bank() });
  expectTypeOf(cluster.node(0).machineState).toEqualTypeOf<Bank | undefined>();
  const request = cluster.expectError('mismatch', () => cluster.client(1).send('-1'));
  expect(request.outcome).toEqual({ status: 'error', reason: 'mismatch', value: 'too little' });
  const { message } = failureOf(() => cluster.client(1).send('-2').wait());
  expect(message).toContain('the service answered "too little"');
  expect(message + JSON.stringify(cluster.trace())).not.toContain('cas-mismatch');
  // The manual of 1.2.0 shows this.
  cluster.expectError('cas-mismatch', () => cluster.client(1).send('-3'));
  expect(cluster.tally?.commands).toEqual({ '(other)': { done: 0, mismatch: 3, unknown: 0 } });
});

describe('a workload', () => {
  /** Its receipts cannot be guessed, and each depends on all claims before it. */
  class Queue {
    open: string[] = [];
    claims = 0;

    apply({ command }: Entry): Applied {
      const [verb, receipt] = command.split(' ');
      if (verb === 'claim') {
        const value = `r${Math.imul(++this.claims, 2654435761) >>> 0}`;
        this.open.push(value);
        return { outcome: 'done', value };
      }
      return { outcome: this.open.includes(receipt) ? 'done' : 'mismatch', value: '' };
    }

    read(): string {
      return '';
    }

    snapshot(): string {
      return JSON.stringify(this);
    }

    restore(data: string): void {
      Object.assign(this, JSON.parse(data));
    }
  }
  const service = (): Queue => new Queue();
  const isAck = ({ command, outcome }: Applied & { command: string }): boolean =>
    command.startsWith('ack') && outcome === 'done';
  const sometimes = [{ name: 'an ack', afterCommand: isAck }];
  const worker = ({ now, answers }: ClientKnowledge): string => {
    const last = answers.at(-1);
    const hasJob = last?.command.startsWith('claim') === true && last.outcome === 'done';
    return hasJob ? `ack ${last.value} ${now}` : `claim ${now}`;
  };
  const workload: Workload = { command: (_, __, known) => worker(known) };

  it('uses its answers and the time', () => {
    const cluster = createCluster({ service, workload, sometimes });
    cluster.runRandom(100, ['commands']);
    const { commands, sometimes: reached } = cluster.tally!;
    expect(commands['ack'].done).toBeGreaterThan(3);
    expect(commands['ack'].mismatch).toBe(0);
    expect(reached).toEqual({ 'an ack': 1 });
    const times = cluster.leader!.log.map(({ command }) => Number(command.split(' ').at(-1)) || 0);
    expect(Math.max(...times)).toBeGreaterThan(50);
  });

  it('that never gets a command through is told so', () => {
    const blind: Workload = { command: (random) => (random() < 0.5 ? 'claim' : 'ack r1') };
    const cluster = createCluster({ service, workload: blind, sometimes });
    cluster.runRandom(150, ['commands']);
    expect(cluster.notes.join()).toContain('`ack` was refused all');
    expect(cluster.tally?.sometimes).toEqual({ 'an ack': 0 });
  });

  it('is not needed for the shrunk test, whose tokens follow their answers', () => {
    const afterCommand: CommandInvariant['afterCommand'] = (applied) =>
      isAck(applied) && Number(applied.command.split(' ')[2]) > 100 ? 'late' : undefined;
    const invariants = [{ name: 'no late ack', afterCommand }];
    const cluster = createCluster({ service, workload, invariants });
    failureOf(() => cluster.runRandom(200, ['commands']));
    expect(cluster.tally?.commands['claim'].done).toBeGreaterThan(5);
    const text = cluster.shrink();
    expect(text.match(/"(claim|ack r\d+)/g)).toEqual(['"claim', '"ack r2654435761']);
    expect(runScenario(text, { service, invariants }).tests[0].failure?.message).toBe('late');
  });
});

it('does not shrink a command into one that ends in another way', () => {
  // The last `5` only looks like the answer to `count`, which is 0 without the deposit.
  class Till extends Bank {
    isLocked = false;
    ignoresLock = false;
    override apply(entry: Entry): Applied {
      const [verb, amount] = entry.command.split(' ');
      if (verb === 'lock') this.isLocked = true;
      if (amount === undefined) return { outcome: 'done', value: `${this.sum}` };
      if (amount === '0' || (verb === 'take' && this.isLocked && !this.ignoresLock))
        return { outcome: 'mismatch', value: 'no' };
      return super.apply({ ...entry, command: verb === 'take' ? `-${amount}` : amount });
    }
    override snapshot = (): string => JSON.stringify([this.sum, this.isLocked]);
    override restore = (data: string): void =>
      void ([this.sum, this.isLocked] = JSON.parse(data) as [number, boolean]);
  }
  const serviceWith = (ignoresLock: boolean) => () => Object.assign(new Till(), { ignoresLock });
  const invariants: CommandInvariant<Till>[] = [
    {
      name: 'what is covered is paid, and nothing else',
      afterCommand({ command, before, outcome }) {
        const [verb, amount] = command.split(' ');
        if (verb === 'take')
          assert.equal(outcome, +amount <= before.sum && !before.isLocked ? 'done' : 'mismatch');
      },
    },
  ];
  const cluster = createCluster({ service: serviceWith(true), invariants });
  const { message } = failureOf(() => {
    for (const command of ['lock', 'put 5', 'count', 'take 5'])
      cluster.client(1).send(command).wait();
  });
  expect(message.replace(/\s+/g, ' ')).toContain("strictly equal: 'done' !== 'mismatch'");
  const text = cluster.shrink();
  const passes = (isFaulty: boolean): boolean =>
    runScenario(text, { service: serviceWith(isFaulty), invariants }).passed;
  expect([passes(true), passes(false)]).toEqual([false, true]);
});
