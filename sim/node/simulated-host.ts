// The simulated host of one node: the running Raft node, and the parts that hold the state around it.

import {
  completeOptions,
  type Configuration,
  type LogIndex,
  type Node,
  type NodeId,
  type Options,
  type Role,
} from '../../core/index.ts';
import { saltOf } from '../common/determinism/random.ts';
import { endpointName } from '../common/endpoint.ts';
import type { Raft } from '../common/raft.ts';
import { Applier } from './applier.ts';
import { Clock } from './clock.ts';
import { Compaction } from './compaction.ts';
import { Diagnostics } from './diagnostics.ts';
import { Disk } from './disk.ts';
import { EventCounts } from './event-counts.ts';
import { Goroutines } from './goroutines.ts';
import { Identity } from './identity.ts';
import { PendingRequests } from './pending-requests.ts';
import { type Condition, ProcessLife } from './process-life.ts';
import type { Sealed } from './sealed.ts';
import { StateMachine } from './state-machine.ts';
import { Transport } from './transport.ts';
import { Observed } from './observed.ts';
import type { ShippedHost } from './shipped/shipped-host.ts';

/**
 * One node with its host. It is plain data, and is copied with the world. Each part owns its state, and
 * copies it.
 *
 * - A host lasts for the whole run, but each start gives it a new `core`. `core` is null unless its condition
 *   is `up`. Any call may crash the node, so callers compare `host.core` with their own `core` afterwards.
 */
class WritableSimulatedHost {
  readonly id: NodeId;
  /** The options that the node gets at each start. */
  readonly options: Readonly<Options>;
  /** Whether the disk holds only a library's opaque `state`, and neither a term nor a log. */
  readonly hasOpaqueDisk: boolean;
  /** The running Raft node; null unless the condition is `up`. */
  core: Node | null = null;
  /** @internal The shipped `Host` around `core`, if the world runs those. The world copies it. */
  shipped: ShippedHost | null = null;

  readonly life: ProcessLife;
  readonly identity: Identity;
  readonly clock: Clock;
  readonly transport: Transport;
  disk: Disk;
  machine: StateMachine;
  applier: Applier;
  readonly compaction: Compaction;
  readonly requests: PendingRequests;
  goroutines: Goroutines;
  readonly events: EventCounts;
  readonly diagnostics: Diagnostics;

  /** @internal The checks' own records of the node. */
  readonly observed: Observed;

  /** Only `copy` passes `original`. */
  constructor(
    id: NodeId,
    options: Options,
    initial: Configuration,
    hasOpaqueDisk: boolean,
    original?: WritableSimulatedHost,
  ) {
    this.id = id;
    this.options = options;
    this.hasOpaqueDisk = hasOpaqueDisk;
    this.life = original?.life.copy() ?? new ProcessLife();
    this.identity = original?.identity.copy() ?? new Identity(initial);
    this.clock = original?.clock.copy() ?? new Clock();
    this.transport = original?.transport.copy() ?? new Transport();
    this.disk = original?.disk.copy() ?? new Disk();
    this.machine = original?.machine.copy() ?? new StateMachine();
    this.applier = original?.applier.copy() ?? new Applier();
    this.compaction = original?.compaction.copy() ?? new Compaction();
    this.requests = original?.requests.copy() ?? new PendingRequests();
    this.goroutines = original?.goroutines.copy() ?? new Goroutines();
    this.events = original?.events.copy() ?? new EventCounts();
    this.diagnostics = original?.diagnostics.copy() ?? new Diagnostics();
    this.observed = original?.observed.copy() ?? new Observed();
  }

  /** Seeds the node's election timeouts and disk latencies. */
  seed(seed: string): void {
    this.clock.seed(saltOf(seed, `timer/${this.id}`));
    this.disk.seed(saltOf(seed, `disk/${this.id}`));
  }

  /** The node's name, such as `n0`. */
  get name(): string {
    return endpointName(this.id);
  }

  /** Whether the node runs and is not paused. */
  get isLive(): boolean {
    return this.core !== null && this.life.pausedSince < 0;
  }

  /**
   * Whether the node has been up since `tick`, and has no fault of its disk, clock or state machine now. Also
   * true for a node that was never started.
   */
  isHealthySince(tick: number): boolean {
    if (this.life.condition === 'absent') return true;
    const { disk, clock } = this;
    return (
      this.isLive &&
      this.life.since <= tick &&
      disk.latency === null &&
      disk.fullSince < 0 &&
      disk.failingSince < 0 &&
      !disk.failsNextSync &&
      !disk.isSpoilt &&
      !this.life.hasStorageError &&
      this.life.shutdown === null &&
      !this.applier.isSlow &&
      this.goroutines.waiting === 0 &&
      clock.ratePercent === 100 &&
      clock.stoppedUntil <= tick
    );
  }

  /** Index of the first damaged entry on the node's disk or in its memory; 0 when there is none. */
  get damagedIndex(): LogIndex {
    const { core, disk } = this;
    const stored = disk.corruptIndex;
    const held = core === null ? 0 : disk.firstDamagedIn((index) => core.log.entryAt(index));
    return stored === 0 || (held > 0 && held < stored) ? held : stored;
  }

  /** The node's Raft role, or its condition if it is not running. */
  get state(): Role['kind'] | Exclude<Condition, 'up'> {
    if (this.core !== null) return this.core.role.kind;
    return this.life.condition === 'up' ? 'down' : this.life.condition;
  }

  started(core: Node, now: number): void {
    this.core = core;
    this.life.started(now);
    this.diagnostics.noteNewRole(now);
  }

  /** Clears what the process held in memory. `machine` is the empty one that takes the old one's place. */
  crashed(now: number, reason: string, machine: StateMachine): void {
    if (this.core !== null) this.diagnostics.noteCrash(this.core.currentTerm);
    this.core = null;
    this.shipped = null;
    this.machine = machine;
    this.life.crashed(now, reason);
    this.transport.forgetLosses();
    this.applier.beginAt(0);
    this.requests.clear();
    this.goroutines.crashed();
  }

  /** @internal Puts a `Host` and its core in place: at a start, or in a copy of the world. */
  attach(shipped: ShippedHost, core: Node): void {
    this.shipped = shipped;
    this.core = core;
  }

  /** @internal Shows the checks a state that the exhaustive search keeps itself. */
  swapIn(core: Node | null, disk: Disk): void {
    this.core = core;
    this.disk = disk;
  }

  replaceMachine(machine: StateMachine): void {
    this.machine = machine;
  }

  changeOptions(options: Partial<Options>): void {
    Object.assign(this.options, options);
  }

  /** Gives a node that has never run the faults of `other`. */
  inheritFaults(other: SimulatedHost): void {
    const { salt } = this.disk;
    this.disk = other.disk.copy();
    this.disk.seed(salt);
    this.clock.setRate(other.clock.ratePercent);
    this.clock.stopUntil(other.clock.stoppedUntil);
    this.applier = other.applier.copy();
    this.goroutines = other.goroutines.copy();
  }

  copy(raft: Raft): SimulatedHost {
    const { id, options, identity, hasOpaqueDisk } = this;
    const copy = new WritableSimulatedHost(
      id,
      completeOptions(options),
      identity.initialConfiguration,
      hasOpaqueDisk,
      this,
    );
    copy.core = this.core === null ? null : raft.copyNode(this.core);
    copy.shipped = this.shipped;
    return copy;
  }
}

export type SimulatedHost = Sealed<WritableSimulatedHost>;
export const SimulatedHost: new (
  ...given: ConstructorParameters<typeof WritableSimulatedHost>
) => SimulatedHost = WritableSimulatedHost;

/** A host whose node is running. */
export interface RunningHost extends SimulatedHost {
  readonly core: Node;
}

/** Whether a host's node is running; it may be paused. */
export function isRunning<Given extends { readonly core: unknown }>(
  host: Given,
): host is Given & { readonly core: NonNullable<Given['core']> } {
  return host.core !== null;
}
