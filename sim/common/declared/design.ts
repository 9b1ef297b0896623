// The choices that an implementation declares where Raft allows several safe designs. A choice makes the checks
// apply a different rule, and never turns a rule off. Choices that show in messages and writes need no
// declaration.

import type { Configuration, NodeId } from '../../../core/index.ts';
import { HELLO_DEFAULTS } from './contract.ts';
import type { Implementation } from './implementation.ts';

export interface Design {
  /** What a leader does once its own removal is committed. */
  readonly removedLeader: 'steps-down' | 'steps-down-later' | 'keeps-leading';
  /** `half`: with an even number of voters, half of them suffice to commit. Elections still need a majority. */
  readonly commitQuorum: 'majority' | 'half';
  /** The configuration that a joining node starts with: an empty one, or the cluster's initial one. */
  readonly joiners: 'empty' | 'first-members';
  /** `members`: each initial member starts with a log entry that holds the initial configuration. */
  readonly firstEntry: 'none' | 'members';
  /** `founder`: the initial voter with the lowest id leads term 1 without an election. Default: `elected`. */
  readonly firstLeader?: 'elected' | 'founder';
  /**
   * The kind of each term's first entry in a log that a test provides. Some libraries require a `no-op` there.
   */
  readonly termStart: 'command' | 'no-op';
  /** Which side decides when a snapshot is taken, and how much of the log is removed. */
  readonly snapshots: 'host' | 'library';
  /**
   * How long a node waits for a response before it sends the same peer another request, in minimum election
   * timeouts. 0 if the node does not wait.
   */
  readonly rpcTimeout: number;
  /** Heartbeats per minimum election timeout. 0 if the option `heartbeatTicks` sets the interval. */
  readonly heartbeatsPerTimeout: number;
}

/**
 * The order in which the parts of a write reach the disk, which decides what survives a crash during the write.
 * See sim/node/partial-writes.ts.
 */
export type WriteOrder = 'atomic' | 'entries-first' | 'state-first' | 'any';

/** Extracts the design choices from the contract that an adapter declares. */
export function designFromContract(
  contract: Omit<Design, 'termStart'>,
  termStart: Design['termStart'],
): Design {
  const { removedLeader, commitQuorum, joiners, firstEntry } = contract;
  const { firstLeader, snapshots, rpcTimeout, heartbeatsPerTimeout } = contract;
  return {
    removedLeader,
    commitQuorum,
    joiners,
    firstEntry,
    ...(firstLeader === 'founder' && { firstLeader }),
    termStart,
    snapshots,
    rpcTimeout,
    heartbeatsPerTimeout,
  };
}

/** The design choices of the Raft paper. */
const PAPER_DESIGN = designFromContract(
  { ...HELLO_DEFAULTS.contract, joiners: 'empty' },
  'command',
);

const DESIGN_WITHOUT_STEP_DOWN: Design = { ...PAPER_DESIGN, removedLeader: 'keeps-leading' };

export function designOf({ design, removedLeaderStepsDown }: Implementation): Design {
  return design ?? (removedLeaderStepsDown ? PAPER_DESIGN : DESIGN_WITHOUT_STEP_DOWN);
}

/** Whether a node may lead term 1 without votes. */
export function isFounder(about: Implementation, id: NodeId, initial: Configuration): boolean {
  return designOf(about).firstLeader === 'founder' && id === Math.min(...initial.voters);
}
