// The snapshots that were taken, and the logs that are longer than the snapshot policy allows.

import type { LogBase, LogIndex, Snapshot } from '../../../../core/index.ts';
import { foldText } from '../../../common/determinism/hash.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { ServerView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * A fingerprint of the state of which a node took a snapshot. It has its own hash, because the snapshot's
 * checksum is under test.
 */
interface SnapshotFingerprint {
  readonly by: ServerView['id'];
  readonly length: number;
  readonly hash: number;
}

export interface SnapshotUse {
  readonly verb: 'loads' | 'stores';
  /** The fingerprints of the snapshots that nodes have taken at the same index. */
  readonly taken: readonly SnapshotFingerprint[];
}

export class SnapshotTracker extends FactTracker {
  /** The fingerprints of all snapshots, by last index. After `recover`, one index may have several states. */
  private taken = new Map<LogIndex, readonly SnapshotFingerprint[]>();
  /** By node whose log is too long: its lastApplied when that began, and the limit then. */
  private excess: ({ readonly from: LogIndex; readonly limit: number } | undefined)[] = [];

  snapshotTaken(server: ServerView, _core: NodeView, snapshot: Snapshot, state: string): void {
    // A `Host` may finish a snapshot some ticks after it has copied the state.
    const index = server.host === null ? server.machine.lastApplied : snapshot.index;
    const known = this.taken.get(index) ?? [];
    const hash = foldText(0, state);
    if (!known.some((taken) => taken.hash === hash)) {
      this.taken.set(index, [...known, { by: server.id, length: state.length, hash }]);
    }
    if (snapshot.data !== state || snapshot.index !== index)
      this.compare(server, snapshot, 'stores');
  }

  restoring(server: ServerView, snapshot: Snapshot): void {
    // A library that stores a snapshot of its own keeps its state machine.
    const loads = snapshot === this.world.out.install || server.machine.lastApplied === 0;
    this.compare(server, snapshot, loads ? 'loads' : 'stores');
  }

  private compare(server: ServerView, snapshot: Snapshot, verb: SnapshotUse['verb']): void {
    this.rules.usesSnapshot(server, snapshot, {
      verb,
      taken: this.taken.get(snapshot.index) ?? [],
    });
  }

  tickEnded(): void {
    const { nodes, settings, generation } = this.world;
    if (settings.snapshotEvery === 0) {
      if (this.excess.length > 0) this.excess = [];
      return;
    }
    for (const server of nodes) {
      if (server.core === null || server.identity.generation !== generation)
        this.excess[server.id] = undefined;
      else this.measure(server, server.core);
    }
  }

  /**
   * Checks a log's length. A log may be too long after a restart or a new policy, but only until the next
   * snapshot is due.
   */
  private measure(server: ServerView, node: NodeView): void {
    const { id, disk } = server;
    const { lastApplied, log } = node;
    const { snapshotEvery, snapshotKeep } = this.world.settings;
    const limit = snapshotEvery + snapshotKeep;
    // A `Host` begins a write only when the last one is durable.
    const isBusy = server.host !== null && disk.pending.length > 0;
    const stored = isBusy ? log.base : logBaseAfterPendingWrites(disk);
    const length = lastApplied - Math.min(log.baseIndex, stored.index);
    if (length <= limit || disk.isSpoilt) {
      this.excess[id] = undefined;
      return;
    }
    const excess = this.excess[id];
    if (excess?.limit !== limit) this.excess[id] = { from: lastApplied, limit };
    else if (lastApplied - excess.from < snapshotEvery) return;
    else if (isKeptForTransfer(this.world, server, node)) {
      this.rules.exempt('log-grows/transfer');
      this.excess[id] = { from: lastApplied, limit };
    } else if (knowsMembers(server, excess.from)) this.rules.logStaysLong(server, node, limit);
    else {
      this.rules.exempt('log-grows/unknown-configuration');
      this.excess[id] = { from: lastApplied, limit };
    }
  }

  copy(world: CheckedWorld, rules: RuleBook): SnapshotTracker {
    const copy = new SnapshotTracker(world, rules);
    copy.taken = new Map(this.taken);
    copy.excess = this.excess.slice();
    return copy;
  }
}

/**
 * Whether a node knows a configuration at or before `upTo`, which a snapshot needs. A node that joined later
 * lacks the initial one.
 */
function knowsMembers({ observed: { configurations } }: ServerView, upTo: LogIndex): boolean {
  return configurations.some(
    ({ index, configuration }) => index <= upTo && configuration.voters.length > 0,
  );
}

/** Where the log of a disk begins once its writes are complete. */
export function logBaseAfterPendingWrites({ pending, base }: ServerView['disk']): LogBase {
  if (pending.length === 0) return base;
  return pending.findLast((write) => write.base !== null)?.base ?? base;
}

/** How many of the longest election timeouts a log may stay long for a receiver that is down. */
const TRANSFER_TIMEOUTS_MAX = 60;

/**
 * Whether the host has kept the log at its last snapshot, and a node to which it has sent a
 * snapshot may still need that. A clock that has been slow stretches every time limit.
 */
function isKeptForTransfer(
  { nodes, now }: CheckedWorld,
  server: ServerView,
  node: NodeView,
): boolean {
  if (server.compaction.heldSnapshot !== node.snapshot?.index) return false;
  const bound = TRANSFER_TIMEOUTS_MAX * server.options.electionTimeoutTicksMax;
  const lostTicks = now - server.clock.ownTicks - server.clock.downTicks;
  return server.compaction.sentSnapshots.some(({ to }) => {
    const { core, life } = nodes[to];
    return core !== null || now - life.since <= bound + Math.max(0, lostTicks);
  });
}
