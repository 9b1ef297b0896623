// Checks "commit progress" while faults last: a leader does not keep a quorum from committing. The
// check counts round trips that did happen, so it needs no assumptions about latency or loss.
// Source: thesis sections 6.2 and 10.2.1.

import type { Configuration, LogIndex, NodeId, Term } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import { endpointNames, positionName } from '../../common/endpoint.ts';
import { checkGap } from '../../common/gaps.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import type { Listener, PeerResponse } from '../../listener.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import { clearTicks, INTERVAL, isClear } from './clear-link.ts';
import { rpcTicksOf, waitsForDisk } from '../design.ts';
import { commitFacts } from '../../liveness/stall-facts.ts';

/** A time in which a leader has entries of its own term to commit, and commits none. */
interface Stall {
  readonly term: Term;
  readonly commitIndex: LogIndex;
  readonly configuration: Configuration;
  /** The end of the leader's log when this began. */
  readonly lastIndex: LogIndex;
  /** The world's clock then. */
  readonly since: number;
  /** By peer. */
  readonly trips: (Trips | undefined)[];
  /** By peer: the last tick in which it refused entries, or took some that are not enough. */
  readonly busyAt: (number | undefined)[];
  /** The leader's own clock when a quorum was first seen to be ready; null while none is. */
  readySince: number | null;
  /** The same for the world's clock, and a quorum whose links are clear. */
  clearSince: number | null;
  /** The id of the last message that was sent before the last look. */
  sent: number;
  /** The same as `readySince` for entries that wait for room on its disk. */
  blockedSince: number | null;
}

/** Consecutive round trips in which a peer accepted the request and had nothing to write. */
interface Trips {
  readonly count: number;
  readonly matchIndex: LogIndex;
  /** The next one starts with a message whose id is above this. */
  readonly after: number;
}

const NO_TRIPS: Trips = { count: 0, matchIndex: 0, after: 0 };
/** After so many such round trips, a peer has the entries, or the leader does not send them. */
const IDLE_TRIPS = 3;
/** How long a leader with a full disk may block the others, in longest election timeouts. */
const FULL_DISK_TIMEOUTS = 3;

/** Remembers which leaders do not commit, and what their peers answer meanwhile. */
export class CommitWatch implements Listener {
  private readonly world: World;
  /** By leader. */
  private stalls: (Stall | undefined)[] = [];

  constructor(world: World) {
    this.world = world;
  }

  answered(server: Server, core: NodeView, from: NodeId, term: Term, response: PeerResponse): void {
    const stall = this.stalls[server.id];
    if (stall?.term !== term || stall.commitIndex !== core.commitIndex) return;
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
    const { nodes, lastMessageId: after } = this.world;
    const isIdle = known?.matchIndex === matchIndex && nodes[from].disk.pending.length === 0;
    const count = matchIndex >= stall.lastIndex ? IDLE_TRIPS : isIdle ? known.count + 1 : 0;
    stall.trips[from] = { count, matchIndex, after };
  }

  /** A peer that crashes may lose what it was writing, so it only seems to have been idle. */
  crashing({ id }: Server): void {
    for (const stall of this.stalls) if (stall !== undefined) stall.trips[id] = undefined;
  }

  optionsChanged({ id }: Server): void {
    this.stalls[id] = undefined;
  }

  tickEnded(): void {
    if (this.world.now % INTERVAL !== 0) return;
    for (const server of this.world.nodes) {
      const { core, id, generation } = server;
      if (core === null || !hasUncommitted(core) || generation !== this.world.generation) {
        this.stalls[id] = undefined;
        continue;
      }
      const { currentTerm: term, commitIndex, configuration, log } = core;
      const stall = this.stalls[id];
      const isSame =
        stall?.term === term &&
        stall.commitIndex === commitIndex &&
        stall.configuration === configuration;
      if (isSame) {
        // A response that comes after its timeout is ignored.
        const countsAll = rpcTicksOf(this.world, server.options) === 0;
        const probes = countsAll && this.world.raft.about.can.has('probing-heartbeats');
        if (countsAll) this.checkPeers(server, stall, probes);
        if (!probes) this.checkClearPeers(server, stall);
        this.checkDisk(server, core, stall);
        continue;
      }
      this.stalls[id] = {
        term,
        commitIndex,
        configuration,
        lastIndex: log.lastIndex,
        since: this.world.now,
        trips: [],
        busyAt: [],
        readySince: null,
        clearSince: null,
        sent: this.world.lastMessageId,
        blockedSince: null,
      };
    }
  }

  /** A leader commits with any quorum that takes its entries, with or without its own disk. */
  private checkPeers(server: Server, stall: Stall, probes: boolean): void {
    const { id, ownTicks, disk, options } = server;
    // Heartbeats may pass while entries are lost, unless they are known to probe for the entries.
    const takesEntries = ({ count, matchIndex }: Trips): boolean =>
      probes ? count >= IDLE_TRIPS : matchIndex >= stall.lastIndex;
    const isReady = (other: NodeId): boolean =>
      other === id ? disk.pending.length === 0 : takesEntries(stall.trips[other] ?? NO_TRIPS);
    if (waitsForDisk(this.world, server) || !hasMajority(stall.configuration, isReady)) {
      stall.readySince = null;
      return;
    }
    stall.readySince ??= ownTicks;
    const bound = options.electionTimeoutTicksMin;
    if (ownTicks - stall.readySince <= bound) return;
    const quorum = this.votersText(stall, isReady);
    this.report(
      server,
      stall,
      'quorum-is-ready',
      bound,
      `a quorum (${quorum}) has it or is ready to store it`,
    );
  }

  /** Whatever its design, a leader commits with a quorum that is idle and gets all its messages. */
  private checkClearPeers(server: Server, stall: Stall): void {
    const { world } = this;
    const { now } = world;
    const { sent } = stall;
    stall.sent = world.lastMessageId;
    const isIdle = (id: NodeId): boolean =>
      id === server.id ||
      ((stall.trips[id]?.count ?? 0) >= IDLE_TRIPS && (stall.busyAt[id] ?? 0) < now - INTERVAL);
    const isReady = (id: NodeId): boolean =>
      isIdle(id) && isClear(world, server, id, now - INTERVAL, sent);
    stall.clearSince = hasMajority(stall.configuration, isReady) ? (stall.clearSince ?? now) : null;
    const bound = clearTicks(world, server);
    if (stall.clearSince === null && now - stall.since > bound) {
      if (hasMajority(stall.configuration, isIdle))
        world.noteGap(checkGap('slow-commits', 'unseen-wait'));
    }
    if (stall.clearSince === null || now - stall.clearSince <= bound) return;
    const quorum = this.votersText(stall, isReady);
    this.report(
      server,
      stall,
      'quorum-is-ready',
      bound,
      `a quorum (${quorum}) is idle and gets all its messages`,
    );
  }

  /** With check-quorum, followers protect their leader, so one that cannot write must make way. */
  private checkDisk(server: Server, { options }: NodeView, stall: Stall): void {
    const { ownTicks, disk } = server;
    const isBlocked = disk.fullSince >= 0 && disk.pending.some(({ entries }) => entries.length > 0);
    if (!isBlocked || !options.checkQuorum) {
      stall.blockedSince = null;
      return;
    }
    stall.blockedSince ??= ownTicks;
    const bound = FULL_DISK_TIMEOUTS * options.electionTimeoutTicksMax;
    if (ownTicks - stall.blockedSince <= bound) return;
    const canWrite = (id: NodeId): boolean => {
      const other = this.world.nodes.at(id);
      return other?.isLive === true && other.disk.fullSince < 0;
    };
    if (!hasMajority(stall.configuration, canWrite)) return;
    if (!this.world.raft.about.can.has('stalled-disks')) {
      this.world.noteGap(checkGap('full-disk', 'not-promised'));
      return;
    }
    const quorum = this.votersText(stall, canWrite);
    this.report(server, stall, 'full-disk', bound, `a quorum (${quorum}) is running and can write`);
  }

  /** A disk that completes a write is not blocked, even if it is full again in the same tick. */
  written({ id }: Server): void {
    const stall = this.stalls[id];
    if (stall !== undefined) stall.blockedSince = null;
  }

  private votersText({ configuration }: Stall, counts: (id: NodeId) => boolean): string {
    const ids = this.world.nodes.map(({ id }) => id);
    return endpointNames(ids.filter((id) => mayVote(configuration, id) && counts(id)));
  }

  private report(
    server: Server,
    stall: Stall,
    rule: string,
    bound: number,
    although: string,
  ): void {
    const { id, name, disk } = server;
    this.stalls[id] = undefined;
    const full = disk.fullSince < 0 ? '' : `; its disk has been full since tick ${disk.fullSince}`;
    this.world.reportViolation({
      property: 'commit-progress',
      rule,
      facts: commitFacts(this.world, server, stall.lastIndex),
      node: id,
      message: `${name} keeps leading without committing ${positionName(stall.lastIndex, stall.term)}, although ${although}`,
      expected: `it commits or steps down within ${bound} ticks`,
      observed: `its commitIndex stays at ${stall.commitIndex}${full}`,
    });
  }

  copy(world: World): CommitWatch {
    const copy = new CommitWatch(world);
    copy.stalls = this.stalls.map(
      (stall) => stall && { ...stall, trips: stall.trips.slice(), busyAt: stall.busyAt.slice() },
    );
    return copy;
  }
}

/** Entries of earlier terms do not count, because a leader may not commit them alone (5.4.2). */
function hasUncommitted({ role, log, commitIndex, currentTerm }: NodeView): boolean {
  return role.kind === 'leader' && commitIndex < log.lastIndex && log.lastTerm === currentTerm;
}
