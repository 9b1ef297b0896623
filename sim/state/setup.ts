// The parameters of a new world.

import type { Options } from '../../core/index.ts';
import type { EditionName } from '../common/edition.ts';
import type { FindingPattern } from '../common/findings/finding.ts';
import type { LogShape } from '../node/initial-logs.ts';
import type { HostStart } from '../node/shipped/recorded-host.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { Range } from '../common/latency.ts';
import type { SettingValues } from '../common/declared/own-settings.ts';
import type { Raft } from '../common/raft.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import type { Service } from '../service/service.ts';
import type { Workload } from '../service/workload.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import type { Stage } from '../common/declared/stage.ts';

/** Settings of the world that scenarios may change; none of them is a fault. */
export interface Settings {
  /** How many ticks a disk write takes. */
  diskLatency: Range;
  /** Ticks until a client gives up and calls the outcome unknown. */
  clientTimeout: number;
  /** Ticks of silence until a client asks another node. */
  clientRetry: number;
  /** A node takes a snapshot and compacts its log each time it has applied this many entries; 0 for never. */
  snapshotEvery: number;
  /** How many entries a compaction keeps before the snapshot's index, for followers that lag a little. */
  snapshotKeep: number;
  /** Pads each snapshot by this many characters plus the node's id; 0 or missing for no padding. */
  snapshotPadding?: number;
  /**
   * Whether hosts do what libraries leave to the application, such as stopping a removed leader. Default
   * true.
   */
  hostsHelp?: boolean;
}

export const DEFAULT_SETTINGS: Readonly<Settings> = {
  diskLatency: { min: 0, max: 0 },
  clientTimeout: 500,
  clientRetry: 20,
  snapshotEvery: 0,
  snapshotKeep: 0,
  hostsHelp: true,
};

/** @internal A mistake of a cluster's operator, by which tools/host tests the guards of `Host`. */
export interface OperatorMistake {
  /** May change what a node starts with, and its state machine. */
  start(host: SimulatedHost, start: HostStart): HostStart;
  /** Whether the mistake explains that a node stops or does not start with these words. The node is then down. */
  explains(host: SimulatedHost, said: string): boolean;
}

/** The parameters of a new world. */
export interface WorldSetup {
  /** Number of voters, from 1 to `NODES_MAX` with the learners. They are n0 to n(nodes-1). */
  readonly nodes: number;
  /** Number of learners, which have the next ids. */
  readonly learners?: number;
  /** Client sessions every state machine remembers at most. */
  readonly sessionsMax?: number;
  /** The seed of all random choices in the run. */
  readonly seed: string;
  /** The edition of the generator that draws random runs. Default: the newest. */
  readonly edition?: EditionName | undefined;
  /**
   * @internal The final check sends its write at once, and tests catch-up in a copy. Only the migration of
   * older runs on libraries sets this, because their failures can depend on that order.
   */
  readonly writesBeforeCatchUp?: boolean;
  /**
   * @internal The operator sends a written request at once, as it sends those of a random run. Only the
   * migration of older runs on libraries sets this, because their failures can need two requests that overlap.
   */
  readonly sendsOrdersAtOnce?: boolean;
  /**
   * @internal Each busy client sends as soon as it is idle, and a request's timeout runs in its client's queue too.
   * Only the migration of older runs sets this, because their failures can depend on the tick of a request.
   */
  readonly hasHastyClients?: boolean;
  readonly options?: Partial<Options>;
  /** The Raft implementation that all nodes run. Default: the built-in Raft. */
  readonly raft?: Raft;
  /** Terms of the entries each node starts with; see `logsProblem`. Nodes without a list start empty. */
  readonly logs?: readonly LogShape[];
  /** Lets a wiped node restart under its old identity with an empty disk, to show why that is unsafe. */
  readonly unsafeRejoin?: boolean;
  /** State machines survive a crash with what they have applied. See sim/host/durable-machine.ts. */
  readonly hasDurableMachines?: boolean;
  /** The initial values of library-specific settings, for all nodes. */
  readonly ownSettings?: SettingValues;
  /** Keep a trace. Changes nothing about the run. */
  readonly trace?: boolean;
  /** Record which coverage points are reached. Changes nothing about the run. */
  readonly coverage?: boolean;
  /** Failed assertions and integrity checks of the built-in Raft are recorded, and do not stop the run. */
  readonly lenient?: boolean;
  /**
   * @internal Gives recovery checks and `settle` far smaller budgets than a healthy cluster may need. A
   * failure then proves nothing until a normal run confirms it.
   */
  readonly impatient?: boolean | undefined;
  /**
   * The most events in one tick, from 1. More count as a livelock, and violate the property `assertion`.
   * Default 1,000,000. The limit is raised to four for each pair of nodes, so that all nodes can campaign at
   * once.
   */
  readonly eventsPerTick?: number;
  /** A fault outside the library's fault model throws `Unsupported`, instead of being carried out. */
  readonly staysInModel?: boolean | undefined;
  /**
   * @internal Throw `CannotContinue` if a call of a node is interrupted, and `off` keeps that from being a
   * violation.
   */
  readonly needsWholeCalls?: boolean;
  /** Properties that are not checked. */
  readonly off?: readonly PropertyId[];
  /**
   * Known bugs. A violation that the list accepts does not halt the world, unless it is a user-visible
   * failure.
   */
  readonly known?: readonly FindingPattern[] | undefined;
  /** Rules with weaker evidence than this only warn. Default: what the implementation asks for. */
  readonly failOn?: EvidenceKind | undefined;
  /** For an unfinished Raft: the stage up to which its features are tested. Default: all features. */
  readonly stage?: Stage | undefined;
  /** A property that the test expects to break. That halts the world, whatever the evidence. */
  readonly expected?: PropertyId | undefined;
  /** The codes of the rules that the user waives, in addition to the adapter's waivers. */
  readonly waive?: readonly string[] | undefined;
  /** @internal The user's state machine, which replaces the built-in one on all nodes. */
  readonly service?: Service;
  /** @internal The nodes run `Host`, with its client library and its file store. */
  readonly usesHost?: boolean;
  /** @internal */
  readonly mistake?: OperatorMistake | undefined;
  /** @internal Draws the requests of random runs and busy clients. */
  readonly workload?: Workload;
}
