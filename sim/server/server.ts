// A node as the world holds it: the core while it runs, its disk, its clock, what its host
// remembers.

import type { MemberChange } from '../../core/client/index.ts';
import type {
  AppendRefusal,
  Configuration,
  ConfigurationAt,
  CoreEvent,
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
import { type GoroutinePauses, NO_PAUSES } from './goroutine-pauses.ts';
import { endpointName } from '../common/endpoint.ts';
import type { ClientRequest, Travelling } from '../common/packet.ts';
import type { OpenOperation } from '../common/declared/own-operations.ts';
import type { SettingValues } from '../common/declared/own-settings.ts';
import type { Raft } from '../common/raft.ts';
import { saltOf, type Salt } from '../common/determinism/random.ts';
import { StateMachine } from './state-machine.ts';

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
  /** Whether the node has removed that entry from its log. */
  readonly wasTruncated?: boolean;
}

/** A change of the members that is not done yet. */
export interface PendingChange {
  readonly packet: ClientRequest;
  readonly change: MemberChange;
  /** Configurations before this index were committed before the request, so they are no answer. */
  readonly from?: LogIndex;
}

/** A read that waits for permission, and then for its index to be applied. */
export interface PendingRead {
  readonly packet: ClientRequest;
  readonly query: string;
  readonly manner: ReadManner;
  /** From where on it may be answered; -1 until the core says. */
  readIndex: LogIndex;
}

/** Why a node refused to vote, the last time. For diagnosis. */
export interface VoteRefused {
  readonly tick: number;
  readonly reason: VoteRefusal;
  readonly term: Term;
  readonly pre: boolean;
  /** End of the refused log, and of the refuser's. */
  readonly theirs: { readonly index: LogIndex; readonly term: Term };
  readonly ours: { readonly index: LogIndex; readonly term: Term };
  readonly refuser: NodeId;
  /** Its term, its vote in that term, and the leader it knew; -1 for none. */
  readonly ownTerm: Term;
  /** Whether a pre-vote is known to carry the term after its sender's. A library's may carry either. */
  readonly asksAhead: boolean;
  readonly votedFor: NodeId;
  readonly leader: NodeId;
  /** Whether the refuser was the leader. */
  readonly leads: boolean;
  /** Ticks since it heard of the leader, and for how many it hears no candidate. */
  readonly unheardTicks: number;
  readonly patienceTicks: number;
}

/** Why a node refused entries, the last time. For diagnosis. */
export interface AppendRefused {
  readonly tick: number;
  readonly leader: NodeId;
  readonly reason: AppendRefusal;
  readonly index: LogIndex;
}

/** How a node last stood for election. For diagnosis. */
export interface Campaigned {
  readonly tick: number;
  /** The term it asked for. */
  readonly term: Term;
  readonly pre: boolean;
  /** Whether a scenario ordered it; otherwise its timer ran out. */
  readonly isOrdered: boolean;
}

/** When a host stopped a removed leader, the index of the removal, and the node's next incarnation. */
interface Revival {
  readonly tick: number;
  readonly index: LogIndex;
  readonly incarnation: number;
}

/** A node's clock: how many of its ticks a world tick is worth. */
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
  /** When the writes are due that were pending then. */
  readonly writesDue: number;
  /** The node's own tick in which it last had to wait for a fault or its disk. */
  readonly freeSince: number;
  /** In how many of its own ticks nothing held it up, counted until the tick `at`. */
  readonly free?: { readonly ticks: number; readonly at: number };
  /** @internal The end of the node's log at the last look. */
  readonly lastIndex?: number;
  /** Once the library's shutdown has returned: how many requests still wait for it. */
  readonly open?: number;
}

/** A time in which the same reasons held up a node (`sim/checks/hold-ups.ts`). Never changed, so copies share it. */
export interface HoldUpPeriod {
  readonly reasons: number;
  /** The node's own clock at the end of the earlier period, and in the first tick of this one. */
  readonly after: number;
  readonly from: number;
  readonly earlier: HoldUpPeriod | null;
}

export const NEVER_HELD_UP: HoldUpPeriod = { reasons: 0, after: 0, from: 0, earlier: null };

const NO_SETTINGS: SettingValues = new Map();
const NONE_OPEN: readonly OpenOperation[] = [];
const KNOWN_TO_NOBODY: ReadonlyMap<NodeId, number> = new Map();

/** Everything the world knows of one node. Plain data; copied with the world. */
export class Server {
  readonly id: NodeId;
  /** What the node is started with, each time. */
  readonly options: Options;
  timerSalt: Salt = 0;
  diskSalt: Salt = 0;

  /** The running core; null unless the node is up. */
  core: Node | null = null;
  condition: Condition = 'down';
  /** Tick and reason of the present condition. */
  since = 0;
  reason = '';
  /** Times the node was started. */
  incarnation = 0;
  /** @internal Of a wiped node: who knows its new identity, with the last message id before that. Replaced, never changed. */
  knownTo: ReadonlyMap<NodeId, number> = KNOWN_TO_NOBODY;
  /** @internal For each time that its host stopped it as a removed leader: the index of the removal. Replaced, never changed. */
  removalStops: readonly LogIndex[] = [];
  /** @internal The last of these stops, if its disk did not show the removal as committed. For diagnosis. */
  revival: Revival | null = null;
  /** Tick in which it starts again by itself; 0 for never. */
  restartAt = 0;
  /** Tick in which it was paused; -1 when it runs. What arrives meanwhile waits in `backlog`. */
  pausedSince = -1;
  backlog: Travelling[] = [];
  /** The bodies of its messages that were lost since its last tick. Replaced, never changed. */
  lostBodies: readonly unknown[] = [];
  /** @internal Those of `lostBodies` whose connection was refused. */
  refusedBodies: readonly unknown[] = [];
  /** @internal For a whole server on a network that duplicates: the incarnation that took each packet. */
  takenBy: Map<Travelling['packet'], number> | null = null;
  /** @internal What its kit was told at its last start. */
  choices: KitChoices | undefined = undefined;
  /** @internal Whether `elect` waits for it. */
  isFavoured = false;
  /** @internal The steps that its clock has yet to make in its present tick. See `stepsPerTick`. */
  stepsLeft = 0;
  /** The first sign that its adapter reports wrongly, which any later failure mentions. */
  adapterSign: string | undefined = undefined;
  /** @internal Only for reports on a whole server. */
  lastRefusal:
    Readonly<{ request: RequestId; words: string; tick: number; asLeader: boolean }> | undefined =
    undefined;
  /** Crash when the next write would become durable. */
  crashesBeforeSync = false;
  /** Whether its library was told of a storage error since it started. */
  hasStorageError = false;
  /** @internal Replaced, never changed. */
  shutdown: Shutdown | null = null;
  /** @internal The hold-ups since the node started, newest first. */
  holdUps = NEVER_HELD_UP;
  /** @internal The node's own tick up to which `holdUps` is recorded. */
  holdUpsUntil = 0;
  /** @internal The node's terms when its last storage error began and ended (infinite until then), and its log's end at first. */
  errorTerms: Readonly<{ from: Term; to: Term; lastIndex: LogIndex }> | null = null;
  /** What it starts with of the library's own settings. */
  ownSettings: SettingValues = NO_SETTINGS;
  /** @internal */
  goroutines: GoroutinePauses = NO_PAUSES;
  /** @internal The adapter's own operations that it has begun and not ended, oldest first. Replaced, never changed. */
  operations: readonly OpenOperation[] = NONE_OPEN;
  /** @internal How many it has begun since it started. */
  operationCount = 0;

  /** Whether its disk holds only a library's opaque `state`, and neither a term nor a log. */
  hasOpaqueDisk = false;
  /** Its term when it last crashed. */
  termAtCrash: Term = 0;

  disk = new Disk();
  clock: Clock = { ratePercent: 100, carry: 0, stoppedUntil: 0 };
  machine = new StateMachine();
  applier = new Applier();
  /** The simulator's own chained hash per index of the running log; [0] is 0. */
  chain: number[] = [0];
  /** The configurations in the running log by the simulator's own account, oldest first. */
  configurations: ConfigurationAt[] = [];
  /** Clients waiting for an entry to be applied, by term and then by index. */
  proposals: PendingProposal[] = [];
  /** The same for entries whose index is not known yet. */
  unplaced: PendingProposal[] = [];
  changes: PendingChange[] = [];
  reads: PendingRead[] = [];
  /** @internal Changes with nothing to do, until the node has confirmed that it leads. Replaced, never changed. */
  unconfirmed: readonly {
    readonly packet: ClientRequest;
    readonly configuration: Configuration;
  }[] = [];
  /** The generation of the cluster it belongs to: a recovery begins another. */
  generation = 0;
  /** What it is started with when its disk says nothing. */
  initialConfiguration: Configuration;

  /** Ticks of the node's own clock since the world began. */
  ownTicks = 0;
  /** Ticks that have passed before its starts, which `ownTicks` leaves out. */
  downTicks = 0;
  /** The last election timeout that the simulator drew for it or a scenario set, in ticks; -1 before the first. */
  timeoutGiven = -1;
  /** World tick in which its clock last had the chance to move. */
  lastTick = 0;
  /** By node: the tick in which its last response to entries, a snapshot or a vote request arrived. */
  answeredAt: (number | undefined)[] = [];
  voteRefusals = new Map<NodeId, VoteRefused>();
  appendRefused: AppendRefused | null = null;
  steppedDown: { tick: number; reason: StepDownReason } | null = null;
  transferAborted: { tick: number; target: NodeId } | null = null;
  /** The entry up to which the test last told it to drop its log; 0 for none. */
  toldToDrop: LogIndex = 0;
  campaigned: Campaigned | null = null;
  /** Ticks in which it asked for votes or pre-votes lately, the last one last. */
  campaigns: readonly number[] = [];
  /** By kind of core event: how often it happened here. */
  eventCounts = new Map<CoreEvent['kind'] | 'vote-granted', number>();
  /** Tick in which it last accepted a command; -1 before the first. */
  acceptedAt = -1;
  /** Tick in which the present role began. */
  roleSince = 0;

  constructor(id: NodeId, options: Options, initial: Configuration) {
    this.id = id;
    this.initialConfiguration = initial;
    this.options = options;
  }

  /** Lets all random choices follow from a seed. */
  seed(seed: string): void {
    this.timerSalt = saltOf(seed, `timer/${this.id}`);
    this.diskSalt = saltOf(seed, `disk/${this.id}`);
  }

  /** `n0`. */
  get name(): string {
    return endpointName(this.id);
  }

  /** Whether it runs and is not paused. */
  get isLive(): boolean {
    return this.core !== null && this.pausedSince < 0;
  }

  /** Whether it has run since a tick, with no fault of its disk, clock or state machine now, or was never started. */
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

  /** Index of the first damaged entry on its disk or in its memory; 0 when there is none. */
  get damagedIndex(): LogIndex {
    const { core, disk } = this;
    const stored = disk.corruptIndex;
    const held = core === null ? 0 : disk.firstDamagedIn((index) => core.log.entryAt(index));
    return stored === 0 || (held > 0 && held < stored) ? held : stored;
  }

  /** The role by name; the condition when it does not run. */
  get state(): Role['kind'] | Exclude<Condition, 'up'> {
    if (this.core !== null) return this.core.role.kind;
    return this.condition === 'up' ? 'down' : this.condition;
  }

  /** A copy that continues the same way. */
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
