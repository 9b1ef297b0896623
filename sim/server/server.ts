// The simulated machine of one node: the running Raft node, its disk, its clock and the state of its host.

import type { MemberChange } from '../../core/client/index.ts';
import type {
  AppendRefusal,
  Configuration,
  ConfigurationAt,
  LogIndex,
  Node,
  NodeId,
  Options,
  ReadManner,
  Role,
  StepDownReason,
  RequestId,
  Term,
  VoteRefusal,
} from '../../core/index.ts';
import type { KitChoices } from '../common/declared/choices.ts';
import { completeOptions } from '../../core/index.ts';
import { Applier } from './applier.ts';
import { Disk } from './disk.ts';
import type { HostedNode } from './host/hosted-node.ts';
import { type GoroutinePauses, NO_PAUSES } from './goroutine-pauses.ts';
import { endpointName } from '../common/endpoint.ts';
import type { ClientRequest, Travelling } from '../common/packet.ts';
import type { OpenOperation } from '../common/declared/own-operations.ts';
import type { SettingValues } from '../common/declared/own-settings.ts';
import type { Raft } from '../common/raft.ts';
import { saltOf, type Salt } from '../common/determinism/random.ts';
import { StateMachine } from './state-machine.ts';
import type { NodeEventKind } from './node-events.ts';
import type { SentSnapshot } from './transfers.ts';

/**
 * Whether a node runs. `wiped`: it came back without its disk and stays out until it is added as a
 * new member. `corrupt`: what was durable is damaged, and its host keeps it out. `fenced`: an
 * operator stopped it during a recovery, and it does not start until it is wiped. `absent`: it
 * has never been started.
 */
export type Condition = 'up' | 'down' | 'wiped' | 'corrupt' | 'fenced' | 'absent';

/** A client's request whose entry is not applied yet. */
export interface PendingProposal {
  readonly packet: ClientRequest;
  readonly index: LogIndex;
  readonly term: Term;
  /** Whether the node has removed the proposal's entry from its log. */
  readonly wasTruncated?: boolean;
  /** Whether a leader that answers promptly has appended nothing, as for a retry. */
  readonly mayShareEntry?: boolean;
}

/** A client's membership change that is not complete yet. */
export interface PendingChange {
  readonly packet: ClientRequest;
  readonly change: MemberChange;
  /**
   * Only a configuration from this index on completes the change. Earlier ones were committed before the
   * request.
   */
  readonly from?: LogIndex;
}

/** A read that waits for its ReadIndex, and then for that index to be applied. */
export interface PendingRead {
  readonly packet: ClientRequest;
  readonly query: string;
  readonly manner: ReadManner;
  /** The index that must be applied before the read is answered; -1 until the node has confirmed it. */
  readIndex: LogIndex;
  /** @internal The id that a `Host` has given it. */
  readonly id?: RequestId;
}

/** A node's latest rejection of a vote request. For diagnosis. */
export interface VoteRefused {
  readonly tick: number;
  readonly reason: VoteRefusal;
  readonly term: Term;
  readonly pre: boolean;
  /** The end of the candidate's log. `ours` is the end of the voter's. */
  readonly theirs: { readonly index: LogIndex; readonly term: Term };
  readonly ours: { readonly index: LogIndex; readonly term: Term };
  readonly refuser: NodeId;
  /** The voter's term. `votedFor` and `leader` are its vote and the leader that it knew then, or -1. */
  readonly ownTerm: Term;
  /** Whether a pre-vote is known to carry the term after its sender's. A library's may carry either. */
  readonly asksAhead: boolean;
  readonly votedFor: NodeId;
  readonly leader: NodeId;
  /** Whether the node that rejected the vote was the leader. */
  readonly leads: boolean;
  /** Ticks since the voter heard from its leader. It ignores candidates for the first `patienceTicks` of them. */
  readonly unheardTicks: number;
  readonly patienceTicks: number;
}

/** A node's latest rejection of an AppendEntries. For diagnosis. */
export interface AppendRefused {
  readonly tick: number;
  readonly leader: NodeId;
  readonly reason: AppendRefusal;
  readonly index: LogIndex;
}

/** A node's latest campaign. For diagnosis. */
export interface Campaigned {
  readonly tick: number;
  /** The term for which the node requested votes. */
  readonly term: Term;
  readonly pre: boolean;
  /** Whether the scenario forced the campaign, rather than an election timeout. */
  readonly isOrdered: boolean;
}

/** When a host stopped a removed leader, the index of the removal, and the node's next incarnation. */
interface RemovedLeaderRestart {
  readonly tick: number;
  readonly index: LogIndex;
  readonly incarnation: number;
}

/** A node's clock, which advances by `ratePercent` hundredths of a tick in each tick of the world. */
export interface Clock {
  ratePercent: number;
  /** Hundredths of a tick not used yet. In [0, 100). */
  carry: number;
  /** The clock stands still in world ticks up to and including this one. */
  stoppedUntil: number;
}

/** A clean shutdown that is under way. */
export interface Shutdown {
  readonly since: number;
  /** The tick by which the writes are due that were pending when the shutdown began. */
  readonly writesDue: number;
  /** The last tick, by the node's clock, in which a fault or the disk held up the shutdown. */
  readonly freeSince: number;
  /** For how many of the node's ticks nothing has held up the shutdown, counted until the tick `at`. */
  readonly free?: { readonly ticks: number; readonly at: number };
  /** @internal The node's last log index when the shutdown was last checked. */
  readonly lastIndex?: number;
  /** Once the library's shutdown has returned: how many requests still wait for it. */
  readonly open?: number;
}

/**
 * A period in which the same reasons held up a node (`sim/checks/hold-ups.ts`). Never changed, so copies
 * share it.
 */
export interface HoldUpPeriod {
  readonly reasons: number;
  /** The node's clock at the end of the previous period. `from` is its clock in the first tick of this period. */
  readonly after: number;
  readonly from: number;
  readonly earlier: HoldUpPeriod | null;
}

export const NEVER_HELD_UP: HoldUpPeriod = { reasons: 0, after: 0, from: 0, earlier: null };

const NO_SETTINGS: SettingValues = new Map();
const NO_OPEN_OPERATIONS: readonly OpenOperation[] = [];
const KNOWN_TO_NOBODY: ReadonlyMap<NodeId, number> = new Map();

/**
 * One node with its host. It is plain data, and is copied with the world.
 *
 * - A server lasts for the whole run, but each start gives it a new `core`. `core` is null unless `condition`
 *   is `up`. Any call may crash the node, so callers compare `server.core` with their own `core` afterwards.
 * - `crashNode` clears what a process holds in memory, such as `machine`, `backlog` and the pending requests.
 * - `chain` and `configurations` are the simulator's own record of the log, so the checks need not trust the
 *   node.
 * - `copy` shares every field that it does not list. Such a field must be replaced, and never changed in
 *   place.
 */
export class Server {
  readonly id: NodeId;
  /** The options that the node gets at each start. */
  readonly options: Options;
  timerSalt: Salt = 0;
  diskSalt: Salt = 0;

  /** The running Raft node; null unless `condition` is `up`. */
  core: Node | null = null;
  /** @internal The `Host` around `core`, if the world runs those. The world copies it. */
  host: HostedNode | null = null;
  condition: Condition = 'down';
  /** The tick in which `condition` began. `reason` says why. */
  since = 0;
  reason = '';
  /** Times the node was started. */
  incarnation = 0;
  /** @internal Whether the node has started before with its present settings, and with this disk. */
  hasStartedAsItIs = false;
  /**
   * @internal For a wiped node: the peers that know its new identity, each with the last message id before it
   * learnt that. Replaced, never changed.
   */
  knownTo: ReadonlyMap<NodeId, number> = KNOWN_TO_NOBODY;
  /**
   * @internal One item for each time that the host stopped this node as a removed leader: the log index of
   * the removal. Replaced, never changed.
   */
  removalStops: readonly LogIndex[] = [];
  /**
   * @internal The node's latest stop as a removed leader after which its disk did not show the removal as
   * committed. For diagnosis.
   */
  revival: RemovedLeaderRestart | null = null;
  /** The tick of the node's scheduled restart; 0 for none. */
  restartAt = 0;
  /** The tick in which the node was paused; -1 if it is not. Packets for a paused node wait in `backlog`. */
  pausedSince = -1;
  backlog: Travelling[] = [];
  /** The bodies of the node's messages that were lost since its last tick. Replaced, never changed. */
  lostBodies: readonly unknown[] = [];
  /** @internal Those of `lostBodies` whose connection was refused. */
  refusedBodies: readonly unknown[] = [];
  /** @internal For a whole server on a network that duplicates: the incarnation that took each packet. */
  takenBy: Map<Travelling['packet'], number> | null = null;
  /**
   * @internal The behaviour of the operating system that the server kit simulates since the last start. See
   * choices.ts.
   */
  choices: KitChoices | undefined = undefined;
  /** @internal Whether the statement `elect` is steering an election to this node. */
  isFavoured = false;
  /** @internal The steps that the node's clock has yet to make in its present tick. See `stepsPerTick`. */
  stepsLeft = 0;
  /** The first hint that the adapter reports wrong data. The report of any later failure quotes it. */
  adapterSign: string | undefined = undefined;
  /** @internal The last error that a whole server gave a client. Only reports use it. */
  lastRefusal:
    Readonly<{ request: RequestId; words: string; tick: number; asLeader: boolean }> | undefined =
    undefined;
  /** Crash when the next write would become durable. */
  crashesBeforeSync = false;
  /** Whether a storage error was injected into the library since the node started. */
  hasStorageError = false;
  /** @internal The clean shutdown in progress, if any. Replaced, never changed. */
  shutdown: Shutdown | null = null;
  /** @internal The periods in which faults have held up the node since it started, newest first. */
  holdUps = NEVER_HELD_UP;
  /** @internal The node's own tick up to which `holdUps` is recorded. */
  holdUpsUntil = 0;
  /**
   * @internal The node's term when its last storage error began (`from`) and ended (`to`, infinite until
   * then), and its last log index when the error began.
   */
  errorTerms: Readonly<{ from: Term; to: Term; lastIndex: LogIndex }> | null = null;
  /** The values of library-specific settings for the node's next start. */
  ownSettings: SettingValues = NO_SETTINGS;
  /** @internal */
  goroutines: GoroutinePauses = NO_PAUSES;
  /**
   * @internal The adapter-defined operations that have not returned yet, oldest first. Replaced, never
   * changed.
   */
  operations: readonly OpenOperation[] = NO_OPEN_OPERATIONS;
  /** @internal How many adapter-defined operations the node has begun since it started. */
  operationCount = 0;

  /** Whether the disk holds only a library's opaque `state`, and neither a term nor a log. */
  hasOpaqueDisk = false;
  termAtCrash: Term = 0;

  disk = new Disk();
  clock: Clock = { ratePercent: 100, carry: 0, stoppedUntil: 0 };
  machine = new StateMachine();
  applier = new Applier();
  /** The simulator's own chained hash per index of the running log; [0] is 0. */
  chain: number[] = [0];
  /** The configurations in the node's log, as the simulator tracks them, oldest first. */
  configurations: ConfigurationAt[] = [];
  /** Clients waiting for an entry to be applied, by term and then by index. */
  proposals: PendingProposal[] = [];
  /** Accepted proposals whose log index is not known yet. */
  unplaced: PendingProposal[] = [];
  changes: PendingChange[] = [];
  reads: PendingRead[] = [];
  /**
   * @internal Membership changes that would change nothing, whose answer waits until the node has confirmed
   * its leadership. Replaced, never changed.
   */
  unconfirmed: readonly {
    readonly packet: ClientRequest;
    readonly configuration: Configuration;
  }[] = [];
  /** The generation of the cluster that the node belongs to. Each disaster recovery begins a new one. */
  generation = 0;
  /** The configuration that the node starts with if its disk has none. */
  initialConfiguration: Configuration;

  /** Ticks of the node's own clock since the world began. */
  ownTicks = 0;
  /** The ticks for which the node was down, up to its latest start. `ownTicks` does not include them. */
  downTicks = 0;
  /**
   * The last election timeout that the simulator drew for the node or a scenario set, in ticks; -1 before the
   * first.
   */
  timeoutGiven = -1;
  /** The last tick of the world in which the node was live, even if its clock was stopped. */
  lastTick = 0;
  /** By peer: the tick of the last response from it to AppendEntries, InstallSnapshot or RequestVote. */
  answeredAt: (number | undefined)[] = [];
  /** @internal The last snapshot that the node sent to each peer. Replaced, never changed. */
  sentSnapshots: readonly SentSnapshot[] = [];
  /** @internal The index of the last snapshot after which the host kept entries for a peer. */
  heldSnapshot: LogIndex = -1;
  voteRefusals = new Map<NodeId, VoteRefused>();
  appendRefused: AppendRefused | null = null;
  steppedDown: { tick: number; reason: StepDownReason } | null = null;
  transferAborted: { tick: number; target: NodeId } | null = null;
  /** The index up to which the test last told the node to compact its log; 0 for none. */
  toldToDrop: LogIndex = 0;
  campaigned: Campaigned | null = null;
  /** The ticks of the node's latest campaigns, including pre-votes, oldest first. */
  campaigns: readonly number[] = [];
  /** How often each kind of event has happened on this node. */
  eventCounts = new Map<NodeEventKind, number>();
  /** @internal The same for the events of derived-events.ts. Replaced, never changed. */
  derivedEventCounts: Readonly<Partial<Record<string, number>>> = {};
  /** Tick in which the node last accepted a command; -1 before the first. */
  acceptedAt = -1;
  /** Tick in which the present role began. */
  roleSince = 0;

  constructor(id: NodeId, options: Options, initial: Configuration) {
    this.id = id;
    this.initialConfiguration = initial;
    this.options = options;
  }

  /** Seeds the node's election timeouts and disk latencies. */
  seed(seed: string): void {
    this.timerSalt = saltOf(seed, `timer/${this.id}`);
    this.diskSalt = saltOf(seed, `disk/${this.id}`);
  }

  /** The node's name, such as `n0`. */
  get name(): string {
    return endpointName(this.id);
  }

  /** Whether the node runs and is not paused. */
  get isLive(): boolean {
    return this.core !== null && this.pausedSince < 0;
  }

  /**
   * Whether the node has been up since `tick`, and has no fault of its disk, clock or state machine now. Also
   * true for a node that was never started.
   */
  isHealthySince(tick: number): boolean {
    if (this.condition === 'absent') return true;
    const { disk, clock } = this;
    return (
      this.isLive &&
      this.since <= tick &&
      disk.latency === null &&
      disk.fullSince < 0 &&
      disk.failingSince < 0 &&
      !disk.failsNextSync &&
      !disk.isSpoilt &&
      !this.hasStorageError &&
      this.shutdown === null &&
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
    return this.condition === 'up' ? 'down' : this.condition;
  }

  copy(raft: Raft): Server {
    const { id, options, initialConfiguration } = this;
    const { ratePercent, carry, stoppedUntil } = this.clock;
    return Object.assign(new Server(id, options, initialConfiguration), this, {
      options: completeOptions(options),
      core: this.core === null ? null : raft.copyNode(this.core),
      backlog: this.backlog.slice(),
      takenBy: this.takenBy && new Map(this.takenBy),
      disk: this.disk.copy(),
      clock: { ratePercent, carry, stoppedUntil },
      machine: this.machine.copy(),
      applier: this.applier.copy(),
      chain: this.chain.slice(),
      configurations: this.configurations.slice(),
      proposals: this.proposals.slice(),
      unplaced: this.unplaced.slice(),
      changes: this.changes.slice(),
      reads: this.reads.map((read) => ({ ...read })),
      answeredAt: this.answeredAt.slice(),
      voteRefusals: new Map(this.voteRefusals),
      eventCounts: new Map(this.eventCounts),
    });
  }
}

/** A server whose node is running. */
export interface RunningServer extends Server {
  core: Node;
}

/** Whether a server's node is running; it may be paused. */
export function isRunning(server: Server): server is RunningServer {
  return server.core !== null;
}
