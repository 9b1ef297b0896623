// Every kind of fault and operation in random runs: its family, how often it occurs, and the
// function that chooses its steps. What each does is described in dsl/run/random-port.ts, because
// the language names them.

import type { RandomFault, RandomProfile } from '../../dsl/index.ts';
import { type Capability, type Implementation, lacking, type World } from '../../sim/index.ts';
import { cas, commands, reads, retriedReads, retries, writes } from './client-requests.ts';
import type { Fault } from './context.ts';
import * as sequences from './fault-sequences/index.ts';
import * as hosts from './host-faults.ts';
import * as network from './network-faults.ts';
import * as nodes from './node-faults.ts';
import * as operations from './operations.ts';

/** Faults and operations of one family are chosen together. */
export type Family = 'network' | 'nodes' | 'disks' | 'clocks' | 'operators' | 'clients';

/** One kind of fault or operation. */
export interface FaultKind {
  readonly name: RandomFault;
  readonly family: Family;
  /** How many runs use it, in percent. */
  readonly likelihood: number;
  /** How often it occurs in these runs, compared with other kinds. */
  readonly weight: number;
  readonly choose: Fault;
  /** Whether it is several faults in a row. */
  readonly isSequence?: boolean;
}

type Row = readonly [Family, likelihood: number, weight: number, choose: Fault];

const TABLE: Readonly<Record<RandomFault, Row>> = {
  losses: ['network', 30, 2, network.messageFaults('lose')],
  duplicates: ['network', 25, 2, network.messageFaults('duplicate')],
  reorderings: ['network', 25, 2, network.messageFaults('reorder')],
  replays: ['network', 15, 2, network.messageFaults('replay')],
  delays: ['network', 20, 2, network.delays],
  'slow-links': ['network', 20, 2, network.slowLinks],
  clogs: ['network', 15, 2, network.clogs],
  'staggered-clogs': ['network', 12, 1, network.staggeredClogs],
  queues: ['network', 12, 1, network.queues],
  partitions: ['network', 35, 4, network.partitions],
  isolations: ['network', 40, 5, network.isolations],
  bridges: ['network', 12, 2, network.bridges],
  rings: ['network', 18, 1, network.rings],
  'one-way-cuts': ['network', 25, 3, network.oneWayCuts],
  drops: ['network', 45, 7, network.drops],
  holds: ['network', 35, 4, network.holds],
  deliveries: ['network', 50, 5, network.deliveries],
  shuffles: ['network', 20, 1, network.shuffles],
  crashes: ['nodes', 55, 7, nodes.crashes],
  'unsynced-crashes': ['nodes', 30, 4, nodes.unsyncedCrashes],
  'torn-crashes': ['nodes', 15, 3, nodes.tornCrashes],
  outages: ['nodes', 15, 2, nodes.outages],
  pauses: ['nodes', 20, 3, nodes.pauses],
  'leader-crashes': ['nodes', 12, 1, nodes.leaderCrashes],
  'step-downs': ['nodes', 20, 2, nodes.stepDowns],
  campaigns: ['nodes', 55, 8, nodes.campaigns('')],
  'forced-campaigns': ['nodes', 30, 4, nodes.campaigns(' by force')],
  'forgotten-leaders': ['nodes', 15, 2, nodes.forgottenLeaders],
  'triggered-faults': ['nodes', 15, 2, nodes.triggeredFaults],
  'slow-disks': ['disks', 35, 4, nodes.slowDisks],
  'failing-syncs': ['disks', 12, 2, nodes.failingSyncs],
  'full-disks': ['disks', 12, 2, nodes.fullDisks],
  wipes: ['disks', 16, 2, nodes.wipes],
  corruptions: ['disks', 18, 2, nodes.corruptions],
  'lost-entries': ['disks', 12, 2, nodes.lostEntries],
  'skewed-clocks': ['clocks', 18, 2, nodes.skewedClocks],
  'stopped-clocks': ['clocks', 12, 2, nodes.stoppedClocks],
  'early-timers': ['clocks', 30, 4, nodes.earlyTimers],
  reconfigurations: ['operators', 40, 8, operations.reconfigurations],
  transfers: ['operators', 25, 3, operations.transfers],
  snapshots: ['operators', 25, 3, operations.snapshots],
  compactions: ['operators', 30, 4, operations.compactions],
  'read-only-peers': ['operators', 18, 2, operations.readOnlyPeers],
  recoveries: ['operators', 8, 1, operations.recoveries],
  commands: ['clients', 70, 8, commands],
  writes: ['clients', 60, 8, writes],
  reads: ['clients', 45, 6, reads('index')],
  'lease-reads': ['clients', 30, 4, reads('lease')],
  'stale-reads': ['clients', 12, 2, reads('stale')],
  cas: ['clients', 25, 4, cas],
  retries: ['clients', 25, 3, retries],
  'lagging-followers': ['nodes', 35, 6, sequences.laggingFollowers],
  'stale-leaders': ['nodes', 40, 6, sequences.staleLeaders],
  'repeated-crashes': ['nodes', 30, 6, sequences.repeatedCrashes],
  'late-messages': ['network', 35, 6, sequences.lateMessages],
  'disturbed-transfers': ['operators', 25, 5, sequences.disturbedTransfers],
  'returning-members': ['operators', 30, 7, sequences.returningMembers],
  'split-reconfigurations': ['operators', 20, 6, sequences.splitReconfigurations],
  'retried-reads': ['clients', 30, 3, retriedReads],
  'paused-leaders': ['nodes', 35, 6, sequences.pausedLeaders],
  'sole-voters': ['operators', 15, 4, sequences.soleVoters],
  'damaged-records': ['disks', 20, 4, sequences.withLeader(sequences.damagedRecords)],
  'near-timeouts': ['network', 20, 4, sequences.withLeader(sequences.nearTimeouts)],
  'lost-acknowledgements': ['network', 20, 4, sequences.withLeader(sequences.lostAcknowledgements)],
  'mid-tick-cuts': ['network', 20, 4, sequences.withLeader(sequences.midTickCuts)],
  'busy-phases': ['operators', 6, 1, sequences.busyPhases],
  'degraded-leaders': ['disks', 12, 2, sequences.degradedLeaders],
  'lagging-apply': ['disks', 30, 4, hosts.laggingApply],
  'unapplied-changes': ['operators', 15, 4, sequences.withLeader(sequences.unappliedChanges)],
  'partial-writes': ['disks', 20, 4, hosts.partialWrites],
  'storage-errors': ['disks', 15, 3, hosts.storageErrors],
  'unreachable-peers': ['network', 15, 3, hosts.unreachablePeers],
  'other-options': ['nodes', 12, 2, hosts.otherOptions],
  'joint-stays': ['operators', 15, 4, sequences.withLeader(sequences.jointStays)],
  'bad-requests': ['operators', 15, 3, sequences.withLeader(sequences.badRequests)],
  'overtaken-writes': ['disks', 20, 4, sequences.withLeader(sequences.overtakenWrites)],
  'second-terms': ['nodes', 25, 5, sequences.withLeader(sequences.secondTerms)],
};

/** The kinds that only editions with varied hosts draw, unless a test names them. */
const OF_VARIED_HOSTS: readonly RandomFault[] = [
  ...(['lagging-apply', 'unapplied-changes', 'partial-writes', 'storage-errors'] as const),
  ...(['unreachable-peers', 'other-options', 'joint-stays', 'bad-requests'] as const),
  ...(['overtaken-writes', 'second-terms'] as const),
];

/** Whether the runs of an edition draw a kind. */
export function isDrawnIn(
  { variesHosts }: Pick<World['edition'], 'variesHosts'>,
  fault: RandomFault,
): boolean {
  return variesHosts || !OF_VARIED_HOSTS.includes(fault);
}

/** What an implementation must be able to do for a kind to have its effect. */
const NEEDS: Readonly<Partial<Record<RandomFault, readonly Capability[]>>> = {
  'step-downs': ['step-down'],
  campaigns: ['campaign'],
  'forced-campaigns': ['campaign', 'forced-campaigns'],
  'forgotten-leaders': ['forget-leader'],
  corruptions: ['damaged-memory'],
  reconfigurations: ['changes'],
  transfers: ['transfer'],
  snapshots: ['snapshots'],
  compactions: ['snapshots'],
  'read-only-peers': ['read-only-peers'],
  recoveries: ['recovery'],
  reads: ['reads'],
  'lease-reads': ['reads', 'lease-reads'],
  'stale-reads': ['inner-state'],
  'disturbed-transfers': ['transfer'],
  'returning-members': ['changes', 'reused-ids'],
  'split-reconfigurations': ['changes'],
  'retried-reads': ['reads'],
  'sole-voters': ['changes'],
  'unapplied-changes': ['changes'],
  'unreachable-peers': ['unreachable-peers'],
  'joint-stays': ['changes', 'explicit-joint'],
};

/** Whether an implementation can do a kind of fault or operation. */
export function canDoFault(about: Implementation, fault: RandomFault): boolean {
  const { can, options, settings = [] } = about;
  if (fault === 'storage-errors') return can.has('write-errors') || can.has('read-errors');
  if (fault === 'other-options')
    return (
      settings.some(({ shared }) => shared !== true) ||
      hosts.VARIED_OPTIONS.some((name) => options?.has(name) ?? true)
    );
  return lacking(NEEDS[fault] ?? [], about) === undefined;
}

const SEQUENCES: readonly RandomFault[] = [
  ...(['lagging-followers', 'stale-leaders', 'repeated-crashes', 'late-messages'] as const),
  ...(['disturbed-transfers', 'returning-members', 'split-reconfigurations'] as const),
  ...(['paused-leaders', 'sole-voters', 'damaged-records', 'near-timeouts'] as const),
  ...(['lost-acknowledgements', 'mid-tick-cuts', 'degraded-leaders', 'unapplied-changes'] as const),
  ...(['joint-stays', 'overtaken-writes', 'second-terms'] as const),
];

/** All kinds. */
export const FAULT_KINDS: readonly FaultKind[] = Object.entries(TABLE).map(
  ([name, [family, likelihood, weight, choose]]) => ({
    name: name as RandomFault,
    family,
    likelihood,
    weight,
    choose,
    isSequence: SEQUENCES.includes(name as RandomFault),
  }),
);

/** Which families a profile may use. */
export const PROFILES: Readonly<Record<RandomProfile, readonly Family[]>> = {
  clients: ['clients'],
  network: ['clients', 'network'],
  crash: ['clients', 'nodes'],
  disk: ['clients', 'disks', 'nodes'],
  reconfiguration: ['clients', 'operators', 'nodes'],
  clock: ['clients', 'clocks', 'nodes'],
  everything: ['clients', 'network', 'nodes', 'disks', 'clocks', 'operators'],
};
