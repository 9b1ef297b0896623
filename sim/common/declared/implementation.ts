// What a Raft implementation can do, and the choices it makes where Raft leaves one. Scenarios that
// need more are skipped, and checks expect no more than this.

import type { NodeId, Options } from '../../../core/index.ts';
import type { Design, WriteOrder } from './design.ts';
import type { Tolerated } from '../findings/finding.ts';
import type { FaultModel, Report } from './model.ts';
import type { OwnOperation } from './own-operations.ts';
import type { OwnSetting } from './own-settings.ts';
import type { Place } from './places.ts';
import type { Panic } from '../findings/stack.ts';
import type { WholeServer } from './whole-server.ts';
import type { Stage } from './stage.ts';
import type { EvidenceKind, RuleWaiver } from '../findings/strictness.ts';

/**
 * What an implementation may be able to do, as it reads in "cannot …". The built-in Raft can do
 * all of it.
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
  'reused-ids': 'reuse the id of a removed node',
  demotions: 'demote a voter to a learner',
  'telling-removed': 'tell a node that it was removed',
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
  'inner-state': 'show its timers, pipelines and other internal state',
  core: 'stand in for the built-in Raft',
} as const;

/** Something that an implementation may be able to do. */
export type Capability = keyof typeof CAPABILITIES;

/** What the checks and the reports must know about an implementation. */
export interface Implementation {
  /** For people, such as `etcd raft`. */
  readonly name: string;
  readonly version: string;
  readonly can: ReadonlySet<Capability>;
  /** Options that are always like this, whatever a test says. */
  readonly fixed: Partial<Options>;
  /** Kinds of events that it does not report. */
  readonly unreported: ReadonlySet<string>;
  /** Options that a test can choose; null for all. */
  readonly options: ReadonlySet<string> | null;
  /** When new members count: once their entry is in a node's log, or once the node applies it. */
  readonly membersCountOn: 'append' | 'apply';
  /** Whether a node may apply entries that it has not finished writing. */
  readonly appliesDuringWrite: boolean;
  /** Whether a leader steps down when it applies its own removal. */
  readonly removedLeaderStepsDown: boolean;
  /** Whether a node shows its newest state while it writes, and not only after that. */
  readonly isAlwaysCurrent: boolean;
  /** Its other choices. Without them, those of the paper. */
  readonly design?: Design;
  /** Its own settings, besides the options that all implementations share. */
  readonly settings?: readonly OwnSetting[];
  /** @internal Whether it is a server whose kit follows the settings of `choices.ts`. */
  readonly hasChoices?: boolean;
  /** @internal How many ticks of its adapter, and how many messages in a row, fit into one tick. Default 1. */
  readonly stepsPerTick?: number;
  /** In which order a host may store the parts of one write. Default `atomic`. */
  readonly writeOrder?: WriteOrder;
  /** What its adapter reports. Default: all. */
  readonly reports?: ReadonlySet<Report>;
  /** The weakest evidence that fails a run, unless the user chooses. Default `convention`. */
  readonly failOn?: EvidenceKind;
  readonly waivers?: readonly RuleWaiver[];
  /** @internal Set before protocol 5, where a rejected write that is applied is only a warning. */
  readonly warnsOfRejectedWrites?: true | undefined;
  readonly model?: FaultModel;
  /** What makes syncs that its adapter cannot see. Each write is then durable at once. */
  readonly unseenSyncs?: string;
  /** @internal Only for a server whose adapter gives a view. */
  readonly server?: WholeServer;
  /** How far it is tested in one run. The user says that, and not the adapter. Default: everything. */
  readonly stage?: Stage;
  /** Where a test can pause its goroutines. */
  readonly places?: readonly Place[];
  /** Its own calls, which a test makes with `call`. Absent if it has none. */
  readonly operations?: readonly OwnOperation[];
  /** Capabilities and settings that its adapter has gained, each with the first edition whose random runs draw it. */
  readonly added?: readonly { readonly name: string; readonly edition: string }[];
}

/** The first of `needs` that an implementation cannot do. */
export function lacking(
  needs: readonly Capability[],
  { can }: Implementation,
): Capability | undefined {
  return needs.find((capability) => !can.has(capability));
}

/** Whether a node with these options uses its lease for every read, however the client asks. */
export function leasesAllReads({ can }: Implementation, { leaseReads }: Options): boolean {
  return leaseReads && can.has('lease-reads') && !can.has('reads-beside-leases');
}

/** An option that changes, although the implementation does not follow it. */
export function unfollowed(
  before: Options,
  after: Options,
  about: Implementation,
): string | undefined {
  // Twice the shortest timeout stands for the range that a library chooses itself.
  const isDouble = after.electionTimeoutTicksMax === 2 * after.electionTimeoutTicksMin;
  const names = (Object.keys(after) as (keyof Options)[]).filter(
    (name) => name !== 'electionTimeoutTicksMax' || !isDouble,
  );
  const unasked = { ...before, ...derivedOptions(after, about) };
  return names.find((name) => unasked[name] !== after[name] && about.options?.has(name) === false);
}

/** The options that an implementation works out from others. */
export function derivedOptions(options: Options, { design }: Implementation): Partial<Options> {
  const heartbeats = design?.heartbeatsPerTimeout ?? 0;
  if (heartbeats === 0) return {};
  return { heartbeatTicks: Math.ceil(options.electionTimeoutTicksMin / heartbeats) };
}

/** `etcd raft 3.7.0`. */
export function nameOf({ name, version }: Pick<Implementation, 'name' | 'version'>): string {
  return `${name} ${version}`;
}

/** Something that the implementation under test cannot do. Ends a test as skipped. */
export class Unsupported extends Error {
  /** What it lacks, if that is a capability. */
  capability?: Capability;
  /** The same if it is something that its adapter does not report. */
  report?: Report;

  static of(capability: Capability): Unsupported {
    return Object.assign(new Unsupported(`it cannot ${CAPABILITIES[capability]}`), { capability });
  }
}

/** The implementation under test crashed, or did not answer as it must. Ends a test. */
export class ImplementationFailure extends Error {
  /** Whether it did not answer in time, which may have other causes. */
  readonly isSilent: boolean;
  /** The last lines that it wrote for people. */
  lastOutput = '';
  /** What the node that failed has logged in its last call. */
  lastLines: { readonly node: NodeId; readonly lines: readonly string[] } | undefined;
  /** Its own words for a crash, which tell one crash from another. */
  ownWords = '';
  /** The same as data, if its adapter reports that. */
  panic: Panic | undefined;
  /** @internal What happened, if nothing crashed. */
  headline: string | undefined;
  /** Whether the fault is known to be in the adapter's own code, so that it says nothing about the library. */
  isOfAdapter = false;
  /** Whether its process was ended from outside, as when memory runs out. */
  isKilled = false;
  /** The known violations before it, in the world where it happened. That may be the copy of a recovery check. */
  after: readonly Tolerated[] | undefined;
  /** The details of its finding, from that same world. */
  details: readonly string[] | undefined;

  constructor(message: string, isSilent: boolean) {
    super(message);
    this.isSilent = isSilent;
  }
}
