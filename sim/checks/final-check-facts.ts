// What the checks of `sim/liveness/` tell the rules when a cluster makes no progress.

import type { Term, NodeId } from '../../core/index.ts';
import type { Client } from '../../core/client/index.ts';
import type { CheckedWorld } from './checked-world.ts';
import type { HostView, RunningHostView } from '../state/view.ts';

/** Every library must accept a command of up to this many characters. */
export const ALWAYS_ACCEPTED_COMMAND_LENGTH = 64;

/** Whether a leader without a no-op may still need a write before it can serve reads (paper section 8). */
export function readsNeedWrite({ checks }: CheckedWorld, { core }: HostView): boolean {
  if (core === null || core.options.noOp) return false;
  return !checks.reportsLog || core.log.termAt(core.commitIndex) !== core.currentTerm;
}

/** A member or a read-only peer that has not caught up under load. */
export interface LagUnderLoad {
  readonly leader: RunningHostView;
  readonly ticks: number;
  /** How many snapshots the node has needed in that time. The last may still be on its way. */
  readonly installs: number;
  /** Whether the node needs only entries, and their copies fill its link. */
  readonly isFloodedWithCopies: boolean;
  /** Whether the node needs a snapshot of a server that is too large for the link. */
  readonly hasOversizedSnapshot: boolean;
  readonly isLoadLight: boolean;
}

/** A cluster that has stopped answering under load. */
export interface OutageUnderLoad {
  readonly term: Term;
  /** The ticks in which no client has had an answer. */
  readonly silentTicks: number;
  /** Whether the leader of `term` has stopped leading. */
  readonly isDeposed: boolean;
  /** Whether nodes keep campaigning, but the timeouts and delays let no election end. */
  readonly isElectionMistimed: boolean;
  /** The ticks in which the leader's disk has been writing a snapshot, if it still does. */
  readonly checkpointTicks: number | undefined;
  readonly isLoadLight: boolean;
}

/** Clients that have retried without a result, from the recovery to the tick `until` of a copy. */
export interface UnservedClients {
  readonly clients: readonly Client[];
  readonly until: number;
  /** For so long the cluster did nothing, or in a livelock only elected and committed no-ops. */
  readonly idleTicks: number;
  readonly isLivelock: boolean;
  /** How the trials of exemptions have changed the copy, such as "without n3". */
  readonly changes: readonly string[];
}

/** A read that was not served. */
export interface UnservedRead<Copy = CheckedWorld> {
  readonly node: NodeId;
  readonly isAtLeader: boolean;
  /** Whether the read was rejected. Otherwise it got no answer. */
  readonly isRefused: boolean;
  readonly why: string;
  /** The copy of the world in which the read was sent. */
  readonly world: Copy;
}

/** What a cluster has and has not achieved when its deadline passes. */
export interface Stall {
  readonly leader: RunningHostView | undefined;
  /** Whether a majority of every configuration runs, but a lost membership change lets no node win. */
  readonly isMajorityBlocked: boolean;
  /** The members that did not catch up before the new write. */
  readonly idleBehind: readonly NodeId[];
  /** Whether the new write has succeeded. */
  readonly hasWritten: boolean;
  /** Learners that have the whole log and were to be promoted. */
  readonly unpromoted: readonly NodeId[];
  readonly arePeersUpToDate: boolean;
  /** A read that was not served, although all members have the new write. */
  readonly read: UnservedRead | undefined;
  /** The members that do not name the leader in their status, although all have its term and the new write. */
  readonly unaware: readonly NodeId[];
  /** Whether the leader has a joint configuration to end. */
  readonly isChanging: boolean;
}
