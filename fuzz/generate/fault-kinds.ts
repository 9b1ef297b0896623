// The function that chooses the steps of each kind of fault and operation. All else about a kind is in its record, in
// dsl/words/fault-records/.

import {
  FAULT_RECORDS,
  type FaultFamily,
  RANDOM_FAULTS,
  type RandomFault,
  type RandomProfile,
} from '../../dsl/index.ts';
import {
  asOfEdition,
  type ExcludableFault,
  type Implementation,
  firstUnmetRequirement,
  isTopicBeyondStage,
  isNewerEdition,
  isReported,
  excludesFault,
  stageSkipReason,
  topicOfCapability,
  type World,
} from '../../sim/index.ts';
import { provokeRareEvents } from './aimed-faults.ts';
import {
  cas,
  drawCommand,
  faultyClientLink,
  readGenerator,
  retriedReads,
  drawClientRetry,
  steadyLoad,
  drawWrite,
} from './client-requests.ts';
import type { FaultGenerator } from './context.ts';
import * as sequences from './fault-sequences/index.ts';
import * as hosts from './host-faults.ts';
import * as network from './network-faults.ts';
import * as nodes from './node-faults.ts';
import * as operations from './operations.ts';
import { customOperationCalls } from './own-operations.ts';
import { failingCalls, thinLinks } from './server-faults.ts';
import { TUNINGS } from './tuning.ts';

/** One kind of fault or operation. */
export interface FaultKind {
  readonly name: RandomFault;
  readonly family: FaultFamily;
  /** How many runs use this kind, in percent. */
  readonly likelihood: number;
  /** How often this kind is drawn in a run that uses it, relative to the other kinds. */
  readonly weight: number;
  readonly choose: FaultGenerator;
  /** Whether this kind is several faults in a row. */
  readonly isSequence?: boolean;
}

const FAULT_GENERATORS: Readonly<Record<RandomFault, FaultGenerator>> = {
  losses: network.messageFaults('lose'),
  duplicates: network.messageFaults('duplicate'),
  reorderings: network.messageFaults('reorder'),
  replays: network.messageFaults('replay'),
  delays: network.delays,
  'slow-links': network.slowLinks,
  clogs: network.clogs,
  'staggered-clogs': network.staggeredClogs,
  queues: network.queues,
  partitions: network.partitions,
  isolations: network.isolations,
  bridges: network.bridges,
  rings: network.rings,
  'one-way-cuts': network.oneWayCuts,
  drops: network.drops,
  holds: network.holds,
  deliveries: network.deliveries,
  shuffles: network.shuffles,
  crashes: nodes.crashes,
  'unsynced-crashes': nodes.unsyncedCrashes,
  'torn-crashes': nodes.tornCrashes,
  outages: nodes.outages,
  pauses: nodes.pauses,
  'leader-crashes': nodes.leaderCrashes,
  'step-downs': nodes.stepDowns,
  campaigns: nodes.campaigns(''),
  'forced-campaigns': nodes.campaigns(' by force'),
  'forgotten-leaders': nodes.forgottenLeaders,
  'triggered-faults': nodes.triggeredFaults,
  'slow-disks': nodes.slowDisks,
  'failing-syncs': nodes.failingSyncs,
  'full-disks': nodes.fullDisks,
  wipes: nodes.wipes,
  corruptions: nodes.corruptions,
  'lost-entries': nodes.lostEntries,
  'skewed-clocks': nodes.skewedClocks,
  'stopped-clocks': nodes.stoppedClocks,
  'early-timers': nodes.earlyTimers,
  reconfigurations: operations.reconfigurations,
  transfers: operations.transfers,
  snapshots: operations.snapshots,
  compactions: operations.compactions,
  'read-only-peers': operations.readOnlyPeers,
  recoveries: operations.disasterRecoveries,
  commands: drawCommand,
  writes: drawWrite,
  reads: readGenerator('index'),
  'lease-reads': readGenerator('lease'),
  'stale-reads': readGenerator('stale'),
  cas,
  retries: drawClientRetry,
  'lagging-followers': sequences.laggingFollowers,
  'stale-leaders': sequences.staleLeaders,
  'repeated-crashes': sequences.repeatedCrashes,
  'late-messages': sequences.lateMessages,
  'disturbed-transfers': sequences.disturbedTransfers,
  'returning-members': sequences.returningMembers,
  'split-reconfigurations': sequences.splitReconfigurations,
  'retried-reads': retriedReads,
  'paused-leaders': sequences.pausedLeaders,
  'sole-voters': sequences.soleVoters,
  'damaged-records': sequences.electingLeaderFirst(sequences.damagedRecords),
  'near-timeouts': sequences.electingLeaderFirst(sequences.nearTimeouts),
  'lost-acknowledgements': sequences.electingLeaderFirst(sequences.lostAcknowledgements),
  'mid-tick-cuts': sequences.electingLeaderFirst(sequences.midTickCuts),
  'busy-phases': sequences.busyPhases,
  'degraded-leaders': sequences.degradedLeaders,
  'lagging-apply': hosts.laggingApply,
  'unapplied-changes': sequences.electingLeaderFirst(sequences.unappliedChanges),
  'partial-writes': hosts.partialWrites,
  'storage-errors': hosts.storageErrors,
  'unreachable-peers': hosts.unreachablePeers,
  'other-options': hosts.restartWithOtherOptions,
  'joint-stays': sequences.electingLeaderFirst(sequences.stayInJointConfiguration),
  'bad-requests': sequences.electingLeaderFirst(sequences.badRequests),
  'overtaken-writes': sequences.electingLeaderFirst(sequences.writesAcrossTerms),
  'second-terms': sequences.electingLeaderFirst(sequences.reelectFormerLeader),
  shutdowns: hosts.shutdowns,
  'snapshot-errors': hosts.snapshotErrors,
  'steady-load': steadyLoad,
  'errors-under-load': sequences.electingLeaderFirst(hosts.errorsUnderLoad),
  'long-absences': sequences.electingLeaderFirst(sequences.longAbsences),
  'interrupted-changes': sequences.electingLeaderFirst(sequences.interruptedChanges),
  'aimed-faults': sequences.electingLeaderFirst(provokeRareEvents),
  'crossed-operations': sequences.electingLeaderFirst(sequences.overlappingOperations),
  'missed-changes': sequences.electingLeaderFirst(sequences.missedChanges),
  'overdue-messages': sequences.electingLeaderFirst(sequences.overdueMessages),
  'long-backlogs': sequences.electingLeaderFirst(sequences.longBacklogs),
  'strained-leases': sequences.electingLeaderFirst(sequences.leaseAttacks),
  'own-operations': customOperationCalls,
  'interrupted-elections': sequences.electingLeaderFirst(sequences.interruptedElections),
  'silent-followers': sequences.electingLeaderFirst(sequences.silentFollowers),
  'weak-sources': sequences.electingLeaderFirst(sequences.weakSources),
  'lost-promotions': sequences.electingLeaderFirst(sequences.lostPromotions),
  'large-states': sequences.otherBandwidth,
  'failing-calls': failingCalls,
  'thin-links': sequences.electingLeaderFirst(thinLinks),
  'client-links': faultyClientLink,
  'crashes-in-pauses': sequences.crashesInPauses,
};

/** Whether the runs of an edition draw a kind. */
export function isDrawnInEdition(edition: World['edition'], fault: RandomFault): boolean {
  const { since } = FAULT_RECORDS[fault];
  return since === undefined || !isNewerEdition(since, edition);
}

/**
 * Whether runs of this edition draw the fault for an implementation. `about` is undefined if that is not
 * known.
 */
export function isDrawnFor(
  about: Implementation | undefined,
  fault: RandomFault,
  edition: World['edition'],
): boolean {
  if (!isDrawnInEdition(edition, fault)) return false;
  if (FAULT_RECORDS[fault].isDrawnOnlyIfPossible !== true) return true;
  return about !== undefined && canDoFault(about, fault, edition);
}

/** Whether an implementation can do a kind of fault or operation. */
export function canDoFault(
  about: Implementation,
  fault: RandomFault,
  edition: World['edition'],
): boolean {
  if (fault === 'reads') return drawsReads(about, edition);
  const { needs = [] } = FAULT_RECORDS[fault];
  const known = asOfEdition(about, edition);
  return typeof needs === 'function'
    ? needs(known)
    : firstUnmetRequirement(needs, known) === undefined;
}

/** Whether the runs of an edition have linearizable reads on an implementation. */
export function drawsReads(about: Implementation, edition: World['edition']): boolean {
  if (about.can.has('reads') || TUNINGS[edition].readsWithoutReadIndex) return true;
  return about.stage !== undefined || about.server !== undefined || !isReported(about, 'writes');
}

/** Whether the implementation's fault model and stage allow this kind of fault. */
export function isInFaultModel(about: Implementation, fault: RandomFault): boolean {
  const {
    family,
    causes = DEFAULT_CAUSES_BY_FAMILY[family] ?? [],
    needs = [],
  } = FAULT_RECORDS[fault];
  const isLater = (need: string): boolean =>
    stageSkipReason(about, topicOfCapability(need)) !== undefined;
  if (about.stage !== undefined && typeof needs !== 'function' && needs.some(isLater)) return false;
  // This fault changes options across a restart, so the stage must include restarts.
  if (fault === 'other-options' && isTopicBeyondStage(about, 'restarts')) return false;
  if (about.server?.takesOnlyWriteErrors === true && WRITE_ERROR_FAULTS.includes(fault))
    return !isTopicBeyondStage(about, 'disks');
  return !causes.some((caused) => excludesFault(about, caused));
}

const WRITE_ERROR_FAULTS: readonly RandomFault[] = ['storage-errors', 'errors-under-load'];

const DEFAULT_CAUSES_BY_FAMILY: Partial<Record<FaultFamily, readonly ExcludableFault[]>> = {
  disks: ['disk-faults'],
  clocks: ['timing-faults'],
  clients: ['clients'],
};

export const FAULT_KINDS: readonly FaultKind[] = RANDOM_FAULTS.map((name) => {
  const { family, likelihood, weight, isSequence = false } = FAULT_RECORDS[name];
  return { name, family, likelihood, weight, choose: FAULT_GENERATORS[name], isSequence };
});

/** Which families a profile may use. */
export const FAMILIES_BY_PROFILE: Readonly<Record<RandomProfile, readonly FaultFamily[]>> = {
  clients: ['clients'],
  network: ['clients', 'network'],
  crash: ['clients', 'nodes'],
  disk: ['clients', 'disks', 'nodes'],
  reconfiguration: ['clients', 'operators', 'nodes'],
  clock: ['clients', 'clocks', 'nodes'],
  everything: ['clients', 'network', 'nodes', 'disks', 'clocks', 'operators'],
};
