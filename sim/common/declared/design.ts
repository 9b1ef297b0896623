// The choices of an implementation where Raft allows several safe designs. A choice selects another
// rule for the checks, and never turns one off. What can be seen from messages and writes is not here.

import type { Configuration, NodeId } from '../../../core/index.ts';
import { HELLO_DEFAULTS } from './contract.ts';
import type { Implementation } from './implementation.ts';

export interface Design {
  /** What a leader does once its own removal is committed. */
  readonly removedLeader: 'steps-down' | 'steps-down-later' | 'keeps-leading';
  /** `half`: with an even number of voters, half of them commit. Elections need a majority. */
  readonly commitQuorum: 'majority' | 'half';
  /** What a node knows when it starts to join: no members, or those that the cluster began with. */
  readonly joiners: 'empty' | 'first-members';
  /** `members`: each of the first members begins its log with an entry that names them. */
  readonly firstEntry: 'none' | 'members';
  /** `founder`: one of the first members leads term 1 without votes. Left out, it is `elected`. */
  readonly firstLeader?: 'elected' | 'founder';
  /** What each term of a given log begins with. Some logs can only change their term in a `no-op`. */
  readonly termStart: 'command' | 'no-op';
  /** Which side decides when a snapshot is taken, and how much of the log is removed. */
  readonly snapshots: 'host' | 'library';
  /**
   * How long a node waits for a response before it sends that peer the next request, in shortest
   * election timeouts. 0 if it does not wait.
   */
  readonly rpcTimeout: number;
  /** Heartbeats in a shortest election timeout. 0 if `heartbeatTicks` decides. */
  readonly heartbeatsPerTimeout: number;
}

/** Which parts of a write a crash can leave: see sim/server/partial-writes.ts. */
export type WriteOrder = 'atomic' | 'entries-first' | 'state-first' | 'any';

/** The part of a contract that is a design. */
export function designIn(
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

/** The design of the paper. */
const PAPER = designIn({ ...HELLO_DEFAULTS.contract, joiners: 'empty' }, 'command');

const KEEPS_LEADING: Design = { ...PAPER, removedLeader: 'keeps-leading' };

export function designOf({ design, removedLeaderStepsDown }: Implementation): Design {
  return design ?? (removedLeaderStepsDown ? PAPER : KEEPS_LEADING);
}

/** Whether a node may lead term 1 without votes. */
export function isFounder(about: Implementation, id: NodeId, initial: Configuration): boolean {
  return designOf(about).firstLeader === 'founder' && id === Math.min(...initial.voters);
}
