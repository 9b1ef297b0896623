// The numbers and switches in which the generators of the editions differ. A released edition's
// row is frozen. A percentage of null makes no draw at all, so that later draws do not move.

import type { RandomFault } from '../../dsl/index.ts';
import type { EditionName, World } from '../../sim/index.ts';

/** Values to draw from, and the weight of each. Their order is part of the draw. */
export interface Distribution {
  readonly values: readonly number[];
  readonly weights: readonly number[];
}

const NEVER = null as number | null;

const TUNING_0_5 = {
  voters: { values: [3, 5, 4, 2, 1, 7, 6], weights: [50, 22, 10, 8, 3, 4, 3] },
  /** The length of a run, by its pace. */
  ticks: {
    stepwise: { values: [8, 15, 25, 40, 70, 120], weights: [4, 5, 5, 4, 3, 1] },
    steady: { values: [150, 400, 1000, 2000], weights: [3, 4, 3, 2] },
  },
  learnersPercent: 12,
  smallBatchesPercent: 25,
  smallBatchSizes: [1, 2, 3],
  /** The runs that keep their invalid requests despite `avoidsRefusedRequests`. */
  invalidRequestsPercent: 10,
  /** A run picks one value from each of these two lists for its `Profile`. */
  extraFaultPercents: [0],
  freshStartPercents: null as readonly number[] | null,
  /** The kinds of faults that are in twice as many runs as their records say. */
  doubledFaults: [] as readonly RandomFault[],

  // How often a fault takes one of its optional steps. The fault's function explains the step.
  likelyWinnerPercent: NEVER,
  transferBackPercent: NEVER,
  outrunFollowerPercent: NEVER,
  peerChainPercent: NEVER,
  peerJoinsPercent: NEVER,
  hastyDeparturePercent: NEVER,
  lastVoterLeavesPercent: NEVER,
  oldLeaderPercents: { catchesUp: 75, leadsAgain: 80, changesAgain: NEVER },
  idleAbsencePercents: { withSpareVoter: 35, without: 35 },
  missedLeadersMin: 1,

  /** The leader's copy of the entries that a follower has missed can be damaged. */
  damagesMissedEntries: false,
  /** A storage error can follow slow writes, and can come after the data is stored. */
  variesDiskErrors: false,
  /** A follower can compact before its acknowledgements are lost, and not only afterwards. */
  variesCompactionOrder: false,
  /** A fault for a follower avoids removed nodes. */
  prefersMembers: false,
  /** A membership change adds no removed node, unless the library allows that. */
  avoidsRemovedIds: false,
  /** A network fault names no kind of message that the cluster never sends. */
  avoidsUnusedMessages: false,
  /** A fault that the implementation cannot do is replaced by another. */
  redrawsImpossibleFaults: false,
  /** If no message is held, a `hold` comes before a `deliver`. */
  holdsBeforeDelivery: false,
  /** An election that cannot be forced gets the old leader out of the way. */
  steersElections: false,
  /** A node that is to need a snapshot misses more entries than a library keeps. */
  outrunsKeptEntries: false,
  /** A long absence is planned around the voters that a change of leaders needs. */
  countsSpareVoters: false,
  /** After an absence from an idle cluster, a majority with the absent node must recover. */
  checksIdleRecovery: false,
  /** A sequence checks a majority's recovery only while a copy of the cluster is cheap. */
  limitsCopies: false,
  /** A sole voter gets a write before its crash, and a read right after its restart. */
  readsFromSoleVoters: false,
  /** A run can end with a restart of all nodes. */
  hasColdStarts: false,
};

export type Tuning = Readonly<typeof TUNING_0_5>;

const TUNING_0_6: Tuning = { ...TUNING_0_5, peerChainPercent: 50, damagesMissedEntries: true };

const TUNING_0_8: Tuning = { ...TUNING_0_6, variesCompactionOrder: true, variesDiskErrors: true };

const TUNING_0_9: Tuning = {
  ...TUNING_0_8,
  voters: { values: [3, 5, 4, 2, 1, 7, 6], weights: [46, 20, 11, 13, 4, 3, 3] },
  // Fresh starts keep a cluster working, which makes its ticks cost more. So fewer runs are long.
  ticks: {
    stepwise: { values: [15, 40, 70], weights: [4, 6, 5] },
    steady: { values: [150, 400, 1000, 2000], weights: [21, 1, 6, 2] },
  },
  learnersPercent: 20,
  smallBatchesPercent: 35,
  smallBatchSizes: [1, 1, 1, 2, 3],
  invalidRequestsPercent: 20,
  extraFaultPercents: [0, 0, 20, 50, 100],
  freshStartPercents: [0, 40, 80, 80, 100],
  // No newer kind does the work of these kinds.
  doubledFaults: [
    'sole-voters',
    'snapshot-errors',
    'errors-under-load',
    'lost-acknowledgements',
    'disturbed-transfers',
    'rings',
    'lost-entries',
  ],
  likelyWinnerPercent: 80,
  transferBackPercent: 50,
  outrunFollowerPercent: 60,
  peerJoinsPercent: 35,
  hastyDeparturePercent: 50,
  lastVoterLeavesPercent: 60,
  oldLeaderPercents: { catchesUp: 90, leadsAgain: 95, changesAgain: 70 },
  // Logs can diverge only if there is a spare voter, so smaller clusters mostly stay idle.
  idleAbsencePercents: { withSpareVoter: 10, without: 75 },
  missedLeadersMin: 2,
  prefersMembers: true,
  avoidsRemovedIds: true,
  avoidsUnusedMessages: true,
  redrawsImpossibleFaults: true,
  holdsBeforeDelivery: true,
  steersElections: true,
  outrunsKeptEntries: true,
  countsSpareVoters: true,
  checksIdleRecovery: true,
  limitsCopies: true,
  readsFromSoleVoters: true,
  hasColdStarts: true,
};

export const TUNINGS: Readonly<Record<EditionName, Tuning>> = {
  '0.1': TUNING_0_5,
  '0.5': TUNING_0_5,
  '0.6': TUNING_0_6,
  '0.7': TUNING_0_6,
  '0.8': TUNING_0_8,
  '0.9': TUNING_0_9,
  '1.0': TUNING_0_9,
};

export function tuningOf({ edition }: World): Tuning {
  return TUNINGS[edition.name];
}
