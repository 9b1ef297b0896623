// Describes the Raft under test: its capabilities and its design choices. A scenario that needs a missing
// capability is skipped, and the checks demand only what is declared here.

import type { NodeId, Options } from '../../../core/index.ts';
import type { Design, WriteOrder } from './design.ts';
import type { Tolerated } from '../findings/finding.ts';
import type { FaultModel, AdapterReport } from './model.ts';
import type { OwnOperation } from './own-operations.ts';
import type { OwnSetting } from './own-settings.ts';
import type { PausePoint } from './places.ts';
import type { Panic } from '../findings/stack.ts';
import type { WholeServer } from './whole-server.ts';
import type { Stage } from './stage.ts';
import type { EvidenceKind, RuleWaiver } from '../findings/strictness.ts';

/**
 * All optional capabilities, each with the phrase that completes "it cannot …". The built-in Raft has them all.
 */
export const CAPABILITIES = {
  campaign: 'start an election when told to',
  timeouts: 'wait for a given election timeout',
  changes: 'make membership changes',
  'joint-consensus': 'change several voters in one step',
  'members-on-append': 'use a configuration as soon as it is in the log',
  learners: 'have learners',
  transfer: 'transfer leadership',
  reads: 'serve ReadIndex reads',
  snapshots: 'take snapshots',
  'concurrent-writes': 'write to disk asynchronously',
  'pre-vote': 'ask for pre-votes',
  'check-quorum': 'step down without a quorum',
  'automatic-promotion': 'promote learners automatically',
  'forced-campaigns': 'force an election while a leader is alive',
  'changing-options': 'change options while it runs',
  'damaged-memory': 'simulate in-memory corruption',
  'forget-leader': 'forget its leader when told to',
  'exact-leader': 'clear its leader id as soon as a new term begins',
  'late-pre-votes': 'recognize pre-votes of an earlier round',
  'lease-reads': 'serve lease reads',
  'reads-beside-leases': 'serve ReadIndex reads while lease reads are on',
  progress: 'report matchIndex and nextIndex',
  'read-only-peers': 'have read-only peers',
  recovery: 'restart survivors as a new cluster',
  'stalled-disks': 'step down when its disk stalls',
  'probing-heartbeats': 'probe a follower’s log with each heartbeat',
  'prompt-answers': 'guarantee to answer a request as soon as Raft allows it',
  'steady-quorum-checks': 'guarantee to check its quorum once per election timeout',
  'step-down': 'step down when told to',
  'transfer-to-candidates': 'transfer leadership to a node that is asking for pre-votes',
  'no-op': 'begin each term with a no-op',
  'plain-terms': 'use consecutive integers as terms',
  'first-election': 'begin without a leader',
  'given-logs': 'start from an empty log, or a log that the test provides',
  'any-values': 'store any text as a value, and the same value twice',
  'own-deadlines': 'decide, without its adapter, how long a message may take',
  'reused-ids': 'reuse the id of a removed node',
  demotions: 'demote a voter to a learner',
  'telling-removed': 'tell a node that it was removed',
  'running-removed': 'have a removed node that keeps running',
  'exact-snapshots': 'take snapshots and compact its log exactly as told',
  'single-changes': 'be limited to single-server changes',
  'explicit-joint': 'stay in a joint configuration until it is told to leave',
  'slow-apply': 'notice that its state machine lags',
  'durable-state-machine': 'start with a state machine that is ahead of its snapshot',
  'write-errors': 'handle injected write errors',
  'read-errors': 'handle injected read errors',
  'late-write-errors': 'handle a write that is stored although it fails',
  'snapshot-errors': 'handle a snapshot that cannot be saved or loaded',
  'start-errors': 'be given a storage error before it starts',
  shutdown: 'shut down cleanly',
  'unreachable-peers': 'be told that a peer is unreachable',
  'aborted-transfers': 'report an aborted leadership transfer',
  'reported-configuration': 'report the configuration that it uses',
  'inner-state': 'show its timers, pipelines and other internal state',
  core: 'stand in for the built-in Raft',
} as const;

/** An optional feature of a Raft implementation, such as `learners`. */
export type Capability = keyof typeof CAPABILITIES;

/**
 * What the checks and the reports must know about the Raft under test.
 *
 * An object of this type never changes, because derived data is cached by its identity. A variant, such as the
 * same Raft at an earlier stage, is a new object.
 */
export interface Implementation {
  /** The name in reports, such as `etcd raft`. */
  readonly name: string;
  readonly version: string;
  readonly can: ReadonlySet<Capability>;
  /** Options whose value the implementation hard-codes, so that a test cannot change them. */
  readonly fixed: Partial<Options>;
  /** The kinds of node events that the implementation does not report. */
  readonly unreported: ReadonlySet<string>;
  /** Options that a test can choose; null for all. */
  readonly options: ReadonlySet<string> | null;
  /** When a configuration takes effect at a node: when its entry is appended, or when it is applied. */
  readonly membersCountOn: 'append' | 'apply';
  /** Whether a node may apply entries that it has not finished writing. */
  readonly appliesDuringWrite: boolean;
  /** Whether a leader steps down when it applies its own removal. */
  readonly removedLeaderStepsDown: boolean;
  /** Whether a node's status is up to date during a disk write. Otherwise it is updated when the write ends. */
  readonly isAlwaysCurrent: boolean;
  /** Further design choices. Default: those of the Raft paper. */
  readonly design?: Design;
  /** Library-specific settings, besides the options that all implementations share. */
  readonly settings?: readonly OwnSetting[];
  /** @internal Whether the nodes run `Host`, and not the simulated host. */
  readonly isHost?: boolean;
  /** @internal Whether this is a server whose kit supports the operating-system behaviours in `choices.ts`. */
  readonly hasChoices?: boolean;
  /** @internal Whether this is a server whose kit sees no syncs on this operating system. */
  readonly cannotCutPower?: boolean;
  /** @internal Whether this is a server that needs a file system on which a file's sync also keeps its name. */
  readonly syncKeepsName?: boolean;
  /** @internal Whether this is a server whose kit runs its threads one at a time. */
  readonly hasThreads?: boolean;
  /** @internal How many adapter ticks, and how many message hops, fit into one simulator tick. Default 1. */
  readonly stepsPerTick?: number;
  /** In which order a host may store the parts of one write. Default `atomic`. */
  readonly writeOrder?: WriteOrder;
  /** Which of status, messages and writes the adapter reports. Default: all three. */
  readonly reports?: ReadonlySet<AdapterReport>;
  /** The weakest evidence that fails a run, unless the user chooses. Default `convention`. */
  readonly failOn?: EvidenceKind;
  readonly waivers?: readonly RuleWaiver[];
  readonly model?: FaultModel;
  /** Names the storage whose fsync calls the adapter cannot observe. If set, each write is durable at once. */
  readonly unseenSyncs?: string;
  /** @internal Set only for a whole server whose adapter exposes the node's Raft state (a view). */
  readonly server?: WholeServer;
  /**
   * Limits a run to the parts of Raft that are written so far. Set by the user, not the adapter. Default: no
   * limit.
   */
  readonly stage?: Stage;
  /** The points in the implementation's code at which a test can pause goroutines. */
  readonly places?: readonly PausePoint[];
  /** Library-specific operations, which a test invokes with `call`. Absent if there are none. */
  readonly operations?: readonly OwnOperation[];
  /**
   * Capabilities and settings that the adapter added later, each with the first edition whose random runs use
   * it.
   */
  readonly added?: readonly { readonly name: string; readonly edition: string }[];
  /** The library requires that all nodes' snapshots at one index have the same content. */
  readonly needsIdenticalSnapshots?: boolean;
}

/** The first capability in `needs` that the implementation does not have. */
export function firstMissingCapability(
  needs: readonly Capability[],
  { can }: Implementation,
): Capability | undefined {
  return needs.find((capability) => !can.has(capability));
}

/** Whether a node with these options uses its lease for every read, however the client asks. */
export function leasesAllReads({ can }: Implementation, { leaseReads }: Options): boolean {
  return leaseReads && can.has('lease-reads') && !can.has('reads-beside-leases');
}

/**
 * The name of the first option that differs between `before` and `after`, but that the implementation cannot
 * set.
 */
export function unsupportedOptionChange(
  before: Options,
  after: Options,
  about: Implementation,
): string | undefined {
  // A maximum of twice the minimum election timeout means "the library's own range", so it needs no support.
  const isDouble = after.electionTimeoutTicksMax === 2 * after.electionTimeoutTicksMin;
  const names = (Object.keys(after) as (keyof Options)[]).filter(
    (name) => name !== 'electionTimeoutTicksMax' || !isDouble,
  );
  const unasked = { ...before, ...derivedOptions(after, about) };
  return names.find((name) => unasked[name] !== after[name] && about.options?.has(name) === false);
}

/** The options that the implementation computes from other options: today only the heartbeat interval. */
export function derivedOptions(options: Options, { design }: Implementation): Partial<Options> {
  const heartbeats = design?.heartbeatsPerTimeout ?? 0;
  if (heartbeats === 0) return {};
  return { heartbeatTicks: Math.ceil(options.electionTimeoutTicksMin / heartbeats) };
}

/** The implementation's name and version, such as `etcd raft 3.7.0`. */
export function nameOf({ name, version }: Pick<Implementation, 'name' | 'version'>): string {
  return `${name} ${version}`;
}

/** Thrown when a test needs something that the implementation cannot do. The test ends as skipped. */
export class Unsupported extends Error {
  /** The missing capability, if that is the cause. */
  capability?: Capability;
  /** The report that the adapter does not provide, if that is the cause. */
  report?: AdapterReport;
  /** @internal The option or the library's own setting that cannot have a value, if that is the cause. */
  setting?: string;

  /** @internal */
  static ofSetting(setting: string, reason: string): Unsupported {
    return Object.assign(new Unsupported(reason), { setting });
  }

  static of(capability: Capability): Unsupported {
    return Object.assign(new Unsupported(`it cannot ${CAPABILITIES[capability]}`), { capability });
  }
}

/** Thrown when the implementation under test crashes, hangs or breaks the adapter protocol. Ends the test. */
export class ImplementationFailure extends Error {
  /** Whether the implementation timed out. A timeout need not be the implementation's fault. */
  readonly isSilent: boolean;
  /** The last lines of diagnostic output from the implementation's process. */
  lastOutput = '';
  /** What the node that failed has logged in its last call. */
  lastLines: { readonly node: NodeId; readonly lines: readonly string[] } | undefined;
  /** The implementation's own crash message, which distinguishes one crash from another. */
  ownWords = '';
  /** The crash as structured data, if the adapter reports it. */
  panic: Panic | undefined;
  /** @internal A short description of the failure, if it was not a crash. */
  headline: string | undefined;
  /** @internal What the implementation should have done. */
  expected = 'an answer to every call';
  /** Whether the fault is known to be in the adapter's own code, so that it says nothing about the library. */
  isOfAdapter = false;
  /** @internal Whether that code is Whitewater's kit. */
  isOfKit?: boolean;
  /** Whether the process was killed from outside, as when memory runs out. */
  isKilled = false;
  /** The known bugs that showed before this failure in the same world, which may be a recovery check's copy. */
  after: readonly Tolerated[] | undefined;
  /** The `details` of this failure's finding, taken from the world in which it happened. */
  details: readonly string[] | undefined;

  constructor(message: string, isSilent: boolean) {
    super(message);
    this.isSilent = isSilent;
  }
}
