// Tracks leaders that commit nothing, and their peers' responses meanwhile. It counts the round trips that
// actually happened, so it needs no assumptions about latency or loss.

import type { LogIndex, NodeId, Term } from '../../../../core/index.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { PeerResponse } from '../../../state/listener.ts';
import type { RuleBook } from '../../rule-book.ts';
import { PROGRESS_CHECK_INTERVAL } from './clear-link.ts';
import { isHeldUp } from '../../hold-ups.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/** A time in which a leader has entries of its own term to commit, and commits none. */
export type CommitStall = ReturnType<typeof newStall>;

function newStall(
  { now, counts: { lastMessageId } }: CheckedWorld,
  leader: NodeView,
  isPaused: boolean,
) {
  return {
    term: leader.currentTerm,
    commitIndex: leader.commitIndex,
    configuration: leader.configuration,
    /**
     * Whether a goroutine of the leader is paused. The stall restarts after the pause, because earlier
     * responses may be stale.
     */
    isPaused,
    /** Whether a message has arrived that the leader cannot read, because of another on its connection. */
    hasUnreadMessage: false,
    /** The end of the leader's log, and the world's clock, when the stall began. */
    lastIndex: leader.log.lastIndex,
    since: now,
    /** By peer: its consecutive round trips without progress. */
    trips: [] as (IdleRoundTrips | undefined)[],
    /**
     * By peer: the last tick in which it was still catching up, by rejecting entries or accepting only some
     * of them.
     */
    busyAt: [] as (number | undefined)[],
    /** The leader's own clock when a quorum was first seen to be ready; null while none is. */
    readySince: null as number | null,
    /** The world's clock when the links to a quorum were first seen to be clear; null while they are not. */
    clearSince: null as number | null,
    /** The newest message id at the previous periodic check. */
    sent: lastMessageId,
    /** The leader's own clock when entries began to wait for room on its disk; null while none do. */
    blockedSince: null as number | null,
  };
}

/** Consecutive round trips in which a peer accepted the request and had nothing to write. */
interface IdleRoundTrips {
  readonly count: number;
  readonly matchIndex: LogIndex;
  /** The next round trip starts with a message whose id is above this. */
  readonly after: number;
}

/**
 * After this many round trips without progress, either the peer has the entries or the leader is not sending
 * them.
 */
export const IDLE_ROUND_TRIPS_MIN = 3;

export class CommitStalls extends FactTracker {
  /** By leader: its stall. */
  private stalls: (CommitStall | undefined)[] = this.world.nodes.map(() => undefined);

  answered(host: HostView, core: NodeView, from: NodeId, term: Term, response: PeerResponse): void {
    const stall = this.stalls[host.id];
    if (stall?.term === term && stall.commitIndex === core.commitIndex)
      this.noteTrip(stall, from, response);
  }

  private noteTrip(stall: CommitStall, from: NodeId, response: PeerResponse): void {
    if (response.kind !== 'append-response' || !response.success) {
      // The leader is still looking for the last common entry, or sending a snapshot.
      stall.busyAt[from] = this.world.now;
      return;
    }
    const { id, matchIndex } = response;
    const known = stall.trips[from];
    if (matchIndex > (known?.matchIndex ?? 0) && matchIndex < stall.lastIndex)
      stall.busyAt[from] = this.world.now;
    if (known !== undefined && id <= known.after) return;
    const {
      nodes,
      counts: { lastMessageId: after },
    } = this.world;
    const isIdle =
      known?.matchIndex === matchIndex && !isHeldUp(this.world, nodes[from], ['write']);
    const idleCount = isIdle ? known.count + 1 : 0;
    const count = matchIndex >= stall.lastIndex ? IDLE_ROUND_TRIPS_MIN : idleCount;
    stall.trips[from] = { count, matchIndex, after };
  }

  /**
   * Forgets a crashing peer's round trips. It may lose what it was writing, and would then only seem to have
   * been idle.
   */
  crashing({ id }: HostView): void {
    for (const stall of this.stalls) if (stall !== undefined) stall.trips[id] = undefined;
  }

  optionsChanged({ id }: HostView): void {
    this.restart(id);
  }

  couldNotRead(id: NodeId): void {
    const stall = this.stalls[id];
    if (stall !== undefined) stall.hasUnreadMessage = true;
  }

  /** Restarts a leader's deadline for committing. */
  restart(id: NodeId): void {
    this.stalls[id] = undefined;
  }

  tickEnded(): void {
    if (this.world.now % PROGRESS_CHECK_INTERVAL !== 0) return;
    for (const host of this.world.nodes) {
      const { core, id } = host;
      if (core === null || !hasUncommitted(core)) {
        this.stalls[id] = undefined;
        continue;
      }
      const isPaused = isHeldUp(this.world, host, ['pause']);
      const { currentTerm: term, commitIndex, configuration } = core;
      const stall = this.stalls[id];
      const isSame =
        stall?.term === term &&
        stall.commitIndex === commitIndex &&
        stall.configuration === configuration &&
        stall.isPaused === isPaused;
      if (isSame) this.rules.commitStalls(host, core, stall);
      else this.stalls[id] = newStall(this.world, core, isPaused);
    }
  }

  /** A disk that completes a write is not blocked, even if it is full again in the same tick. */
  written({ id }: HostView): void {
    const stall = this.stalls[id];
    if (stall !== undefined) stall.blockedSince = null;
  }

  copy(world: CheckedWorld, rules: RuleBook): CommitStalls {
    const copy = new CommitStalls(world, rules);
    copy.stalls = this.stalls.map(
      (stall) => stall && { ...stall, trips: stall.trips.slice(), busyAt: stall.busyAt.slice() },
    );
    return copy;
  }
}

/**
 * Whether a node leads and has uncommitted entries of its own term. It may not commit older entries alone
 * (paper 5.4.2).
 */
function hasUncommitted({ role, log, commitIndex, currentTerm }: NodeView): boolean {
  return role.kind === 'leader' && commitIndex < log.lastIndex && log.lastTerm === currentTerm;
}
