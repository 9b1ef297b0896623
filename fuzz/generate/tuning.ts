// The generator's parameters for each edition. Those of a released edition must not change. A percentage of
// null, unlike 0, makes no draw at all, so a new option does not shift the draws of older editions.

import type { RandomFault } from '../../dsl/index.ts';
import type { EditionName, World } from '../../sim/index.ts';

/** Values to draw from, and the weight of each. The order of the values is part of the draw. */
export interface Distribution {
  readonly values: readonly number[];
  readonly weights: readonly number[];
}

const NEVER_DRAWN = null as number | null;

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
  durablePercent: 0,
  /** The chance that each of a library's own settings gets a random value. */
  ownSettingPercent: 0,
  /** The share of runs with requests that a library must reject, such as removing the last voter. */
  invalidRequestsPercent: 100,
  /** The share of runs in which the nodes begin with different timeouts, settings and terms. */
  unlikeNodesPercent: NEVER_DRAWN,
  /** The share of the built-in Raft's runs whose snapshots are padded, and differ from node to node. */
  paddedSnapshotsPercent: NEVER_DRAWN,
  /** The share of the built-in Raft's runs that begin with a read-only peer which needs a snapshot. */
  earlyPeerPercent: NEVER_DRAWN,
  /** A run multiplies the weights of all sequences of faults by one of these factors. */
  sequenceFactors: [1],
  /** A run picks one value from each of these three lists for its `Profile`. */
  overlapPercents: [0],
  extraFaultPercents: [0],
  freshStartPercents: null as readonly number[] | null,
  /** By kind of fault: a multiplier for the share of runs that use it. */
  likelihoodFactors: {} as Partial<Record<RandomFault, number>>,

  // How often a fault takes one of its optional steps. The fault's function explains the step.
  likelyWinnerPercent: NEVER_DRAWN,
  transferBackPercent: NEVER_DRAWN,
  outrunFollowerPercent: NEVER_DRAWN,
  peerChainPercent: NEVER_DRAWN,
  peerJoinsPercent: NEVER_DRAWN,
  peerFetchesSnapshotPercent: NEVER_DRAWN,
  peerLosesSourcePercent: NEVER_DRAWN,
  hastyDeparturePercent: NEVER_DRAWN,
  lastVoterLeavesPercent: NEVER_DRAWN,
  oldLeaderPercents: { catchesUp: 75, leadsAgain: 80, changesAgain: NEVER_DRAWN },
  idleAbsencePercents: { withSpareVoter: 35, without: 35 },
  missedLeadersMin: 1,
  noSpareVoter: { cutsOldLeader: true, firstAheadPercent: 75, laterAheadPercent: 30 },
  diskErrorPercents: null as { slow: number; stored: number } | null,

  /** The leader's copy of the entries that a follower has missed can be damaged. */
  damagesMissedEntries: false,
  /** A follower can compact before its acknowledgements are lost, and not only afterwards. */
  variesCompactionOrder: false,
  /** Whether a fault that is meant for a follower avoids removed nodes. */
  prefersMembers: false,
  /** A membership change adds no removed node, unless the library allows that. */
  avoidsRemovedIds: false,
  /** A network fault names no kind of message that the cluster never sends. */
  avoidsUnusedMessages: false,
  /** A fault that the implementation cannot do is replaced by another. */
  redrawsImpossibleFaults: false,
  /** If no message is held, a `hold` comes before a `deliver`. */
  holdsBeforeDelivery: false,
  /** Whether an election that cannot be forced first silences the old leader, or uses a leadership transfer. */
  steersElections: false,
  /** Whether a node that should need a snapshot misses more entries than the library keeps after compacting. */
  outrunsKeptEntries: false,
  /** Whether `long-absences` takes away only as many voters as still let the rest replace their leader. */
  countsSpareVoters: false,
  /** After an absence from an idle cluster, a majority with the absent node must recover. */
  checksIdleRecovery: false,
  /** Whether recovery checks in mid-run get rarer as the cluster becomes more expensive to copy. */
  limitsCopies: false,
  /** Right after its restart, a sole voter must answer a read of its last write. */
  readsFromSoleVoters: false,
  /** A run can end with a restart of all nodes. */
  hasColdStarts: false,
  /** Faults and requests go on to the end of `run random N ticks`. */
  usesAllTicks: false,
  /** The majority that must recover alone has pre-vote, check-quorum and no open change, if possible. */
  prefersSettledQuorums: true,
  /** If a library chooses its longest election timeout itself, a run still sets the shortest. */
  fitsTimeouts: false,
  /** A sequence of faults uses `elect` if the implementation cannot be told to campaign. */
  electsWithoutCampaigns: false,
  /** Goroutines are paused, in a library that declares places, and in a whole server. */
  pausesGoroutines: false,
  pausesServers: false,
  /** Faults and requests are aimed at a leader that is cut off or deposed. */
  aimsAtStaleLeaders: false,
  /** Clients read from a library that reports its writes but has no ReadIndex. */
  readsWithoutReadIndex: false,
  /** A run whose seed collides with that of an earlier run of its session takes another seed. */
  avoidsEqualSeeds: false,
  /** A fault that `run random` names, and that chance has left out, is injected at the end. */
  injectsNamedFaults: false,
  /** A run on a service begins with trials of its state machine alone. */
  triesServiceAlone: false,
};

export type Tuning = Readonly<typeof TUNING_0_5>;

const TUNING_0_6: Tuning = {
  ...TUNING_0_5,
  durablePercent: 25,
  ownSettingPercent: 60,
  sequenceFactors: [1, 4, 8, 16, 32],
  peerChainPercent: 50,
  damagesMissedEntries: true,
  prefersSettledQuorums: false,
  fitsTimeouts: true,
  electsWithoutCampaigns: true,
};

const TUNING_0_8: Tuning = {
  ...TUNING_0_6,
  invalidRequestsPercent: 10,
  overlapPercents: [0, 0, 5, 15],
  diskErrorPercents: { slow: 70, stored: 30 },
  variesCompactionOrder: true,
  pausesGoroutines: true,
};

const TUNING_0_9: Tuning = {
  ...TUNING_0_8,
  voters: { values: [3, 5, 4, 2, 1, 7, 6], weights: [46, 20, 11, 13, 4, 3, 3] },
  // Fewer runs are long, because repairs now keep the cluster working, and a working cluster's ticks cost
  // more.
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
  // Boost the older kinds whose cases no newer kind covers.
  likelihoodFactors: {
    'sole-voters': 2,
    'snapshot-errors': 2,
    'errors-under-load': 2,
    'lost-acknowledgements': 2,
    'disturbed-transfers': 2,
    rings: 2,
    'lost-entries': 2,
  },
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
  // Without a spare voter, each leader must vote for its successor, so only the last can have extra entries.
  noSpareVoter: { cutsOldLeader: false, firstAheadPercent: 0, laterAheadPercent: 0 },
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
  aimsAtStaleLeaders: true,
  readsWithoutReadIndex: true,
};

const TUNING_1_0: Tuning = { ...TUNING_0_9, unlikeNodesPercent: 10 };

const TUNING_1_1: Tuning = {
  ...TUNING_1_0,
  paddedSnapshotsPercent: 25,
  earlyPeerPercent: 3,
  peerFetchesSnapshotPercent: 40,
};

const TUNING_1_2: Tuning = {
  ...TUNING_1_1,
  usesAllTicks: true,
  pausesServers: true,
  earlyPeerPercent: 6,
  peerLosesSourcePercent: 70,
};

const TUNING_2_0: Tuning = { ...TUNING_1_2, avoidsEqualSeeds: true };

const TUNING_3_0: Tuning = { ...TUNING_2_0, injectsNamedFaults: true, triesServiceAlone: true };

export const TUNINGS: Readonly<Record<EditionName, Tuning>> = {
  '0.1': TUNING_0_5,
  '0.5': TUNING_0_5,
  '0.6': TUNING_0_6,
  '0.7': TUNING_0_6,
  '0.8': TUNING_0_8,
  '0.9': TUNING_0_9,
  '1.0': TUNING_1_0,
  '1.1': TUNING_1_1,
  '1.2': TUNING_1_2,
  '2.0': TUNING_2_0,
  '3.0': TUNING_3_0,
};

export function tuningOf({ edition }: World): Tuning {
  return TUNINGS[edition];
}
