// What a program can see of a cluster. Views are live: each property is read when it is used.

import { type Configuration, type Entry, NOBODY } from '../core/index.ts';
import type { Invariant } from '../dsl/index.ts';
import {
  commandText,
  explainStall,
  type SimulatedHost,
  type TraceEvent,
  type Violation,
  type World,
} from '../sim/index.ts';

/** An entry of a log. */
export interface LogEntry {
  /** From 1. */
  readonly index: number;
  readonly term: number;
  readonly kind: Entry['kind'];
  /** The command as text: `foo`, `x = 5`. Empty unless `kind` is `command`. */
  readonly command: string;
}

/** The members of a cluster. During a change, `outgoing` are the voters before it. */
export type Members = Configuration;

/** One node. */
export class NodeView<Machine = unknown> {
  /** Its number, from 0. */
  readonly id: number;
  private readonly cluster: { readonly world: World };

  constructor(cluster: { readonly world: World }, id: number) {
    this.cluster = cluster;
    this.id = id;
  }

  /** Its name in reports, such as `n0`. */
  get name(): string {
    return `n${this.id}`;
  }

  /** Its role, or `down`, `wiped`, `corrupt`, `fenced` or `absent` if it is not running. */
  get state(): SimulatedHost['state'] {
    return this.host.state;
  }

  /** Whether it is running. A paused node is. */
  get isUp(): boolean {
    return this.host.core !== null;
  }

  get isLeader(): boolean {
    return this.state === 'leader';
  }

  /** Its term; if it is down, the one on its disk. */
  get term(): number {
    return this.host.core?.currentTerm ?? this.host.disk.term;
  }

  /** The node it voted for in its term; undefined if it has not voted. */
  get votedFor(): number | undefined {
    return numberOrNone(this.host.core?.votedFor ?? this.host.disk.votedFor);
  }

  /** The leader of its term, as far as it knows. */
  get leader(): number | undefined {
    return numberOrNone(this.host.core?.leaderId ?? NOBODY);
  }

  /** The last entry it knows to be committed; 0 if it is down, because disks do not have it. */
  get commitIndex(): number {
    return this.host.core?.commitIndex ?? 0;
  }

  /** The last entry its state machine has applied; 0 if it is down. */
  get lastApplied(): number {
    return this.host.core?.lastApplied ?? 0;
  }

  /** Index of the last entry of its log. */
  get lastIndex(): number {
    return this.host.core?.log.lastIndex ?? this.host.disk.readableIndex;
  }

  /** The last index before its log begins; 0 if no entries were replaced by a snapshot. */
  get baseIndex(): number {
    return this.host.core?.log.baseIndex ?? this.host.disk.base.index;
  }

  /** Its entries after `baseIndex`; if it is down, those on its disk. */
  get log(): readonly LogEntry[] {
    const { core, disk } = this.host;
    const entries =
      core === null ? disk.read().entries : core.log.entriesFrom(core.log.baseIndex + 1);
    return entries.map(({ index, term, kind, command }) => ({
      index,
      term,
      kind,
      command: commandText(command),
    }));
  }

  /** The newest configuration in its log, committed or not; undefined if it is down. */
  get members(): Members | undefined {
    return this.host.core?.configuration;
  }

  /** The value of the last command it applied; undefined before the first, and if it is down. */
  get data(): string | undefined {
    return this.isUp ? this.host.machine.data : undefined;
  }

  /** The value of a key in its state machine; undefined if it was never written or the node is down. */
  valueOf(key: string): string | undefined {
    return this.isUp ? this.host.machine.valueOf(key) : undefined;
  }

  /**
   * The node's own object of your state machine, which you must not change, or the state of one
   * from `defineStateMachine`. Undefined for the built-in one, and if the node is down.
   */
  get machineState(): Machine | undefined {
    return this.isUp ? (this.host.machine.ownState as Machine) : undefined;
  }

  private get host(): SimulatedHost {
    return this.cluster.world.node(this.id);
  }
}

function numberOrNone(id: number): number | undefined {
  return id === NOBODY ? undefined : id;
}

/** A cluster, to look at. */
export abstract class ClusterView<Machine = unknown> {
  /** The simulated world, for what no property offers. */
  abstract get world(): World;

  /** Ticks so far. */
  get now(): number {
    return this.world.now;
  }

  /** A hash of everything that has happened, 16 hex digits. The same setup, seed and calls give the same hash. */
  get hash(): string {
    return this.world.hash.toString();
  }

  /** All nodes that were ever started, by number. */
  get nodes(): readonly NodeView<Machine>[] {
    const present = this.world.nodes.filter(({ life }) => life.condition !== 'absent');
    return present.map(({ id }) => new NodeView(this, id));
  }

  /** The node with this number. Errors: throws a `RangeError` if there is none. */
  node(id: number): NodeView<Machine> {
    return new NodeView(this, this.world.node(id).id);
  }

  /** The running leader with the highest term; undefined if there is none. */
  get leader(): NodeView<Machine> | undefined {
    const leader = this.world.leader();
    return leader === undefined ? undefined : new NodeView(this, leader.id);
  }

  /** The events so far, in order. Empty if the cluster keeps no trace. */
  trace(choice: TraceChoice = {}): readonly TraceEvent[] {
    return chosenEvents(this.world.trace?.events ?? [], choice);
  }

  /** The properties that were violated. */
  get violations(): readonly Violation[] {
    return this.world.violations;
  }

  /** Notes, such as properties that cannot be checked any more because of a fault. */
  get notes(): readonly string[] {
    return this.world.notes.lines;
  }

  /** Reasons why the cluster makes no progress, the most important first. */
  diagnose(): readonly string[] {
    return explainStall(this.world);
  }
}

/** A world, as invariants see it. */
class WorldView<Machine> extends ClusterView<Machine> {
  override readonly world: World;

  constructor(world: World) {
    super();
    this.world = world;
  }
}

/** A custom property, checked after every event until the end of the test, the final recovery included. */
export interface ClusterInvariant<Machine = unknown> {
  readonly name: string;
  /**
   * Returns what is wrong, in a sentence, or nothing. It can also throw, so `expect` and `assert` work. It must not change
   * the cluster.
   */
  check(cluster: ClusterView<Machine>): string | undefined | void;
}

/** The invariant in the form that runs take. */
export function asInvariant<Machine>(own: ClusterInvariant<Machine>): Invariant {
  if (typeof own.check !== 'function') {
    throw new TypeError(`the invariant ${own.name} needs a function that checks a cluster`);
  }
  let view: WorldView<Machine> | null = null;
  return {
    name: own.name,
    check(world) {
      if (view?.world !== world) view = new WorldView(world);
      return own.check(view);
    },
  };
}

/** Whether a value is a promise. */
export function isPromise(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'then' in value;
}

/** Which events of a trace. All given conditions must hold. */
export interface TraceChoice {
  /** Only events from this tick on. */
  readonly since?: number;
  readonly node?: number;
  readonly kind?: TraceEvent['kind'];
}

function chosenEvents(
  events: readonly TraceEvent[],
  { since = 0, node, kind }: TraceChoice,
): readonly TraceEvent[] {
  return events.filter(
    (event) =>
      event.tick >= since &&
      (node === undefined || event.node === node) &&
      (kind === undefined || event.kind === kind),
  );
}
