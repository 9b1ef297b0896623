// The settings of a node. There is one for each choice that the literature leaves open.

/** A node's settings. Times are in ticks of the node's own clock. */
export interface Options {
  /**
   * The shortest time without a leader before an election. For this long, a node also trusts its
   * leader. At least 1. Source: 5.2.
   */
  electionTimeoutTicksMin: number;
  /**
   * The longest time without a leader before an election, inclusive. At least
   * `electionTimeoutTicksMin`. Source: 5.2.
   */
  electionTimeoutTicksMax: number;
  /** The longest silence of a leader. From 1 to `electionTimeoutTicksMin` - 1. Source: 5.2. */
  heartbeatTicks: number;
  /** Ask for pre-votes before raising the term. Source: thesis section 9.6. */
  preVote: boolean;
  /**
   * A leader that loses contact with a quorum steps down, and nodes in contact with a leader ignore
   * candidates. Source: thesis sections 6.2, 4.2.3.
   */
  checkQuorum: boolean;
  /**
   * Begin a term with an empty entry, so that older entries are committed without waiting for a
   * client. Source: paper section 8.
   */
  noOp: boolean;
  /** The most entries in one append-request. At least 1. */
  batchEntriesMax: number;
  /**
   * The largest sum of entry sizes in one append-request. A larger entry is sent alone. At least 1.
   */
  batchSizeMax: number;
  /**
   * Change the members by joint consensus, any number in one step (paper section 6). If off, one
   * voter at a time changes, without a joint configuration (thesis section 4.1).
   */
  jointConsensus: boolean;
  /** The most UTF-16 code units of a snapshot in one snapshot-request. At least 1. */
  snapshotChunkSize: number;
  /** Let a leader serve reads for a while after each confirmed round (thesis section 6.4.1). */
  leaseReads: boolean;
  /**
   * How much slower than a follower's clock a leader's clock may run, in percent, before lease
   * reads become unsafe. From 0 to 99.
   */
  leaseDriftPercent: number;
  /** A leader tries to transfer its leadership every time this many ticks pass. 0 for never. */
  maxLeaderTicks: number;
  /**
   * Set this for a node that takes over the number of an earlier server: the leader's
   * commitIndex once that server's removal is committed. 0 for a new number, which is safer: a
   * reused one also needs `memberAfterTerm`, and no message of the earlier server may still arrive.
   * Source: paper section 6, which assumes that every new server has a number of its own.
   */
  memberAfterIndex: number;
  /** The term of the entry at `memberAfterIndex`, which must be that leader's own term. */
  memberAfterTerm?: number;
  /** The most unanswered requests with entries per peer. At least 1. Source: thesis 10.2.1. */
  inflightMax: number;
}

/** The default settings. */
export const DEFAULT_OPTIONS: Readonly<Options> = {
  electionTimeoutTicksMin: 10,
  electionTimeoutTicksMax: 20,
  heartbeatTicks: 2,
  preVote: true,
  checkQuorum: true,
  noOp: true,
  batchEntriesMax: 64,
  batchSizeMax: 65_536,
  inflightMax: 8,
  jointConsensus: true,
  snapshotChunkSize: 4096,
  leaseReads: false,
  leaseDriftPercent: 10,
  maxLeaderTicks: 0,
  memberAfterIndex: 0,
};

/**
 * All options, with defaults for those not given. The fields are written out so that all results
 * have the same shape, which V8 reads faster.
 */
export function completeOptions(given: Partial<Options>): Options {
  const rest = DEFAULT_OPTIONS;
  return {
    electionTimeoutTicksMin: given.electionTimeoutTicksMin ?? rest.electionTimeoutTicksMin,
    electionTimeoutTicksMax: given.electionTimeoutTicksMax ?? rest.electionTimeoutTicksMax,
    heartbeatTicks: given.heartbeatTicks ?? rest.heartbeatTicks,
    preVote: given.preVote ?? rest.preVote,
    checkQuorum: given.checkQuorum ?? rest.checkQuorum,
    noOp: given.noOp ?? rest.noOp,
    batchEntriesMax: given.batchEntriesMax ?? rest.batchEntriesMax,
    batchSizeMax: given.batchSizeMax ?? rest.batchSizeMax,
    inflightMax: given.inflightMax ?? rest.inflightMax,
    jointConsensus: given.jointConsensus ?? rest.jointConsensus,
    snapshotChunkSize: given.snapshotChunkSize ?? rest.snapshotChunkSize,
    leaseReads: given.leaseReads ?? rest.leaseReads,
    leaseDriftPercent: given.leaseDriftPercent ?? rest.leaseDriftPercent,
    maxLeaderTicks: given.maxLeaderTicks ?? rest.maxLeaderTicks,
    memberAfterIndex: given.memberAfterIndex ?? rest.memberAfterIndex,
    ...(given.memberAfterTerm !== undefined && { memberAfterTerm: given.memberAfterTerm }),
  };
}

export const LEASE_NEEDS_CHECK_QUORUM =
  'leaseReads needs checkQuorum, because without it another leader can be elected during a lease';

/** What is wrong with the options: one sentence per broken rule, with the allowed range. */
export function optionProblems(options: Options): readonly string[] {
  const problems: string[] = [];
  const whole = (name: keyof Options, least: number): void => {
    const value = options[name];
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < least) {
      problems.push(`${name} must be a whole number of at least ${least} (got ${String(value)})`);
    }
  };
  whole('electionTimeoutTicksMin', 1);
  whole('electionTimeoutTicksMax', 1);
  whole('heartbeatTicks', 1);
  whole('batchEntriesMax', 1);
  whole('batchSizeMax', 1);
  whole('inflightMax', 1);
  whole('snapshotChunkSize', 1);
  whole('leaseDriftPercent', 0);
  whole('maxLeaderTicks', 0);
  whole('memberAfterIndex', 0);
  if (options.memberAfterTerm !== undefined) whole('memberAfterTerm', 0);
  if (options.leaseDriftPercent > 99) {
    problems.push(`leaseDriftPercent must be at most 99 (got ${options.leaseDriftPercent})`);
  }
  if (options.leaseReads && !options.checkQuorum) {
    problems.push(LEASE_NEEDS_CHECK_QUORUM);
  }
  const { electionTimeoutTicksMin, electionTimeoutTicksMax, heartbeatTicks } = options;
  if (electionTimeoutTicksMax < electionTimeoutTicksMin) {
    problems.push(
      `electionTimeoutTicksMax must be at least electionTimeoutTicksMin (got ${electionTimeoutTicksMax} and ${electionTimeoutTicksMin})`,
    );
  }
  if (heartbeatTicks >= electionTimeoutTicksMin) {
    problems.push(
      `heartbeatTicks must be smaller than electionTimeoutTicksMin (got ${heartbeatTicks} and ${electionTimeoutTicksMin})`,
    );
  }
  return problems;
}
