// An operator's mistakes, made on `Host` between random faults while clients append to a list. A guard of the node
// must meet each. The operator then does what the node says, and every acknowledged item must be in each member's
// list once.

import { parseFile, type RandomPort, type RandomStream, TestRun } from '../../dsl/index.ts';
import { createRandomPort, streamsOf } from '../../fuzz/index.ts';
import {
  commandAsk,
  faults,
  type OperatorMistake,
  type PropertyId,
  type SimulatedHost,
  submit,
  type World,
} from '../../sim/index.ts';
import { problemOf } from './trials.ts';

/** These leave the leader in office, as a rule. */
const MILD_FAULTS = 'losses, duplicates, reorderings, replays, slow-disks';
/** No snapshots on demand, which an operator cannot ask for, and no membership changes. */
const FAULTS = `${MILD_FAULTS}, delays, partitions, isolations, one-way-cuts, crashes, unsynced-crashes, torn-crashes, pauses, leader-crashes, step-downs, failing-syncs`;
const CLIENTS = [61, 62, 63];
const KEY = 'ledger';

export interface Outcome {
  /** Why the run is red. */
  readonly problem: string | undefined;
  /** The start of what each guard has said. Empty if the run has not come to the mistake. */
  readonly guards: readonly string[];
  readonly acknowledged: number;
}

class Problem extends Error {}

/** One run. The mistakes are its subclasses. */
abstract class Trial implements OperatorMistake {
  protected readonly guards = new Set<string>();
  protected readonly dice;
  /** The properties that the mistake itself breaks, whatever the node does. */
  protected readonly disabled: readonly PropertyId[] = [];
  /** What the guards say when they stop a node. */
  protected readonly refusals: RegExp | undefined;
  protected nodes: number;
  protected run!: TestRun;
  private isAppending = true;
  private readonly seed: string;
  private readonly items = new Map<string, string>();

  constructor(seed: string) {
    this.seed = seed;
    this.dice = streamsOf(seed, 'mistake')('choices');
    this.nodes = this.dice.pick([3, 3, 5]);
  }

  protected get world(): World {
    return this.run.scope.world;
  }

  outcome(): Outcome {
    const { dice, seed, disabled } = this;
    const snapshots = `setting snapshotEvery ${dice.pick([0, 5, 30])}, setting snapshotKeep ${dice.pick([0, 3])}`;
    const options = { host: 'shipped', mistake: this, random: faultsOnly(), open: true } as const;
    const test = testOf(`cluster of ${this.nodes} with ${snapshots}`);
    this.run = new TestRun(test, { ...options, plan: true, seed, disabled });
    let problem: string | undefined;
    let acknowledged = 0;
    try {
      if (this.play()) acknowledged = this.finish();
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      problem = error.message;
    }
    return { problem, guards: [...this.guards], acknowledged };
  }

  start(_: SimulatedHost, start: Start): Start {
    return start;
  }

  explains(_: SimulatedHost, said: string): boolean {
    const guard = this.refusals?.exec(said)?.[0];
    if (guard !== undefined) this.guards.add(guard);
    return guard !== undefined;
  }

  /** Makes the mistake, and mends it. Returns false if the run has gone where no guard claims to work. */
  protected abstract play(): boolean;

  /** Called in each tick. */
  protected watch(): void {}

  /** Carries out lines while the clients append. `until` ends them early. */
  protected do(lines: string, until = () => false): void {
    const { run } = this;
    const { statements } = testOf(`cluster of 1\n${lines.replaceAll('; ', '\n')}`);
    run.continueWith(run.test, statements);
    while (!until() && !run.advance(1)) {
      if (this.isAppending) this.append();
      this.watch();
    }
    this.mustNotHaveFailed();
    run.reopen();
  }

  protected disturb(ticks: number, until?: () => boolean, kinds = FAULTS): void {
    this.do(`run random ${ticks} ticks with ${kinds}`, until);
  }

  /** Ends the faults, and gives a guard the time to act. */
  protected awaitGuard(what: string, hasActed = () => this.guards.size > 0): void {
    this.do('calm; tick 400', hasActed);
    if (hasActed()) return;
    // An operator who hears nothing mends nothing.
    this.finish();
    throw new Problem(`no guard has met ${what}`);
  }

  protected reboot(id: number): void {
    faults.crash(this.world, id);
    faults.restart(this.world, id);
  }

  private append(): void {
    const { world, items } = this;
    const client = CLIENTS[world.now % CLIENTS.length];
    const known = world.clients.get(client);
    if (
      world.halted ||
      (known !== undefined && (known.outstanding !== null || known.queue.length > 0))
    )
      return;
    const value = `i${items.size}`;
    const ask = commandAsk({ kind: 'append', key: KEY, value });
    items.set(`${client}.${submit(world, client, { ask, to: null, redirects: true })}`, value);
  }

  /** Returns the number of acknowledged items. */
  private finish(): number {
    const { run, world, items } = this;
    this.disturb(60);
    this.do('calm; tick 40');
    this.isAppending = false;
    this.do('tick 100');
    run.close();
    while (!run.advance(1000));
    this.mustNotHaveFailed();
    const acknowledged = CLIENTS.flatMap((client) => world.clients.get(client)?.ended ?? [])
      .filter(({ outcome }) => outcome.status === 'ok')
      .map(({ request }) => items.get(`${request.client}.${request.sequence}`));
    for (const id of world.checker.committedConfiguration.configuration.voters) {
      const list = world.node(id).machine.valueOf(KEY)?.slice(1, -1).split(' ') ?? [];
      if (new Set(list).size < list.length) throw new Problem(`n${id} has an item twice`);
      const lost = acknowledged.find((item) => item === undefined || !list.includes(item));
      if (lost !== undefined) throw new Problem(`n${id} lacks the acknowledged item ${lost}`);
    }
    return acknowledged.length;
  }

  private mustNotHaveFailed(): void {
    const result = this.run.result();
    if (result.failure !== undefined) throw new Problem(problemOf(result));
  }
}

type Start = Parameters<OperatorMistake['start']>[1];

/** One node has other founders, with whom it needs fewer votes: from its first start, or from a later one. */
class OtherFounders extends Trial {
  protected override readonly refusals = /founds no cluster|the store belongs to/;
  /** A majority with the wrong node in it cannot elect a leader. */
  protected override readonly disabled = ['convergence'] as const;
  protected override nodes = 5;
  private readonly isAtFirstStart = this.dice.chance(50);
  private isWrong = this.isAtFirstStart;

  override start({ id }: SimulatedHost, start: Start): Start {
    if (id !== 4 || !this.isWrong) return start;
    const founders = this.isAtFirstStart ? [2, 3, 4] : [4];
    return { ...start, settings: { ...start.settings, founders } };
  }

  protected play(): boolean {
    this.disturb(150);
    if (!this.isAtFirstStart) {
      // A node that has stored nothing has no founders to contradict, and rightly founds a cluster of its own.
      if (this.world.node(4).disk.read().term === 0) return false;
      this.isWrong = true;
      this.reboot(4);
      this.disturb(100);
    }
    this.awaitGuard('the other founders');
    this.isWrong = false;
    const { disk } = this.world.node(4);
    faults.crash(this.world, 4);
    // Its files name the wrong founders, and it has taken no entry, so it gets a new folder.
    if (this.isAtFirstStart) disk.format(disk.read());
    faults.restart(this.world, 4);
    return true;
  }
}

/** Each restart gets the object of the state machine that the node had before, with all its state. */
class UsedMachine extends Trial {
  private readonly machines = new Map<number, SimulatedHost['machine']>();

  override start(host: SimulatedHost, start: Start): Start {
    const used = this.machines.get(host.id);
    if (used === undefined || used.effects === 0) return start;
    host.replaceMachine(used.copy());
    const hasSnapshot = host.disk.snapshot !== null;
    this.guards.add(hasSnapshot ? 'restores its snapshot' : 'restores its first state');
    return start;
  }

  protected play(): boolean {
    for (let round = 0; round < 3; round++) {
      this.disturb(100);
      this.reboot(this.dice.between(0, this.nodes - 1));
    }
    return true;
  }

  protected override watch(): void {
    for (const { id, core, machine } of this.world.nodes)
      if (core !== null) this.machines.set(id, machine);
  }
}

/** A follower's folder is replaced by an earlier copy of it. */
class RestoredFollower extends Trial {
  /** The node forgets its promises, and the leader ignores its requests. */
  protected override readonly disabled = [
    'term-and-vote-monotone',
    'durable-promises',
    'responsiveness',
  ] as const;
  private readonly warnings = new Set<string>();

  override start(_: SimulatedHost, start: Start): Start {
    const onWarning = (text: string): void => void this.warnings.add(text);
    return { ...start, settings: { ...start.settings, onWarning } };
  }

  protected play(): boolean {
    const { world, dice } = this;
    this.disturb(dice.between(20, 150));
    const copies = world.nodes.map(({ id }) => {
      const isUp = faults.crash(world, id);
      const copy = world.node(id).disk.copy();
      if (isUp) faults.restart(world, id);
      return copy;
    });
    this.disturb(dice.between(20, 150));
    this.do('calm; tick 100');
    const leader = world.leader()?.core;
    if (leader === undefined) return false;
    const term = leader.currentTerm;
    const host = dice.pick(world.nodes.filter(({ id }) => id !== leader.id));
    const copy = copies[host.id];
    // The copy brings back only the files, and no fault of that time.
    faults.crash(world, host.id);
    host.disk.format(copy.read());
    if (copy.folder !== null) host.disk.storeFolder(copy.folder);
    faults.restart(world, host.id);
    const guard = `n${host.id}, which has gone back in time`;
    const isNamed = () => this.warnings.values().some((text) => text.includes(guard));
    // Only a leader that has stayed can know.
    const hasLeft = () => leader.currentTerm > term || leader.role.kind !== 'leader';
    this.disturb(60, () => isNamed() || hasLeft(), MILD_FAULTS);
    this.awaitGuard('the restored follower', () => isNamed() || hasLeft());
    if (!isNamed()) return false;
    this.guards.add('has gone back in time');
    this.do(`calm; crash ${host.id}; remove ${host.id}; tick 60; add ${this.nodes}; tick 60`);
    return true;
  }
}

/** One node is deployed with an `apply` that appends each item twice. Its answers may show that. */
class ChangedApply extends Trial {
  protected override readonly refusals = /(answers|state) than (before its restart|a majority)/;
  /** The node differs from the others until it has stopped. */
  protected override readonly disabled = ['state-machine-safety', 'snapshot-integrity'] as const;
  private readonly value = this.dice.pick(['', 'twice']);
  private changed: number | undefined;

  override start({ id }: SimulatedHost, start: Start): Start {
    if (id !== this.changed) return start;
    return { ...start, edit: (apply) => ({ ...(apply(), apply()), value: this.value }) };
  }

  override explains(host: SimulatedHost, said: string): boolean {
    return host.id === this.changed && super.explains(host, said);
  }

  protected play(): boolean {
    const { dice } = this;
    // An early deploy, or one right after a snapshot, meets no record of the node's own.
    this.disturb(dice.pick([1, 1, 40, 150]));
    const id = (this.changed = dice.between(0, this.nodes - 1));
    this.reboot(id);
    this.disturb(dice.pick([50, 150, 400]));
    this.awaitGuard('the changed apply');
    this.changed = undefined;
    this.reboot(id);
    return true;
  }
}

export const MISTAKES = {
  'other founders': OtherFounders,
  'a machine that is not empty': UsedMachine,
  'a restored follower': RestoredFollower,
  'an undeclared change of apply': ChangedApply,
};

function testOf(text: string) {
  const { tests, diagnostics } = parseFile('mistake', text);
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) throw new Error(`${text}: ${error.message}`);
  return tests[0];
}

/**
 * Random runs without their end, which checks that a majority recovers alone, and may order snapshots. A node that a
 * guard stops may be in that majority.
 */
function faultsOnly(): RandomPort {
  const port = createRandomPort();
  const cut = (inner: RandomStream): RandomStream => ({
    next(world) {
      const next = inner.next(world);
      const kind = next === 'busy' ? undefined : next?.action.kind;
      return kind === 'check' || kind === 'compact' ? null : next;
    },
    copy: () => cut(inner.copy()),
  });
  return { begin: (order, world) => cut(port.begin(order, world)) };
}
