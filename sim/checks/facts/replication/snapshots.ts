// The snapshots that were taken, and the logs that are longer than the snapshot policy allows.

import type { LogBase, LogIndex, Snapshot } from '../../../../core/index.ts';
import { foldText } from '../../../common/determinism/hash.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * A fingerprint of the state of which a node took a snapshot. It has its own hash, because the snapshot's
 * checksum is under test.
 */
interface SnapshotFingerprint {
  readonly by: HostView['id'];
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

  snapshotTaken(host: HostView, _core: NodeView, snapshot: Snapshot, state: string): void {
    // A `Host` may finish a snapshot some ticks after it has copied the state.
    const index = host.shipped === null ? host.machine.lastApplied : snapshot.index;
    const known = this.taken.get(index) ?? [];
    const hash = foldText(0, state);
    if (!known.some((taken) => taken.hash === hash)) {
      this.taken.set(index, [...known, { by: host.id, length: state.length, hash }]);
    }
    if (snapshot.data !== state || snapshot.index !== index) this.compare(host, snapshot, 'stores');
  }

  restoring(host: HostView, snapshot: Snapshot): void {
    // A library that stores a snapshot of its own keeps its state machine.
    const loads = snapshot === this.world.out.install || host.machine.lastApplied === 0;
    this.compare(host, snapshot, loads ? 'loads' : 'stores');
  }

  private compare(host: HostView, snapshot: Snapshot, verb: SnapshotUse['verb']): void {
    this.rules.usesSnapshot(host, snapshot, {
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
    for (const host of nodes) {
      if (host.core === null || host.identity.generation !== generation)
        this.excess[host.id] = undefined;
      else this.measure(host, host.core);
    }
  }

  /**
   * Checks a log's length. A log may be too long after a restart or a new policy, but only until the next
   * snapshot is due.
   */
  private measure(host: HostView, node: NodeView): void {
    const { id, disk } = host;
    const { lastApplied, log } = node;
    const { snapshotEvery, snapshotKeep } = this.world.settings;
    const limit = snapshotEvery + snapshotKeep;
    // A `Host` begins a write only when the last one is durable.
    const isBusy = host.shipped !== null && disk.pending.length > 0;
    const stored = isBusy ? log.base : logBaseAfterPendingWrites(disk);
    const length = lastApplied - Math.min(log.baseIndex, stored.index);
    if (length <= limit || disk.isSpoilt) {
      this.excess[id] = undefined;
      return;
    }
    const excess = this.excess[id];
    if (excess?.limit !== limit) this.excess[id] = { from: lastApplied, limit };
    else if (lastApplied - excess.from < snapshotEvery) return;
    else if (isKeptForTransfer(this.world, host, node)) {
      this.rules.exempt('log-grows/transfer');
      this.excess[id] = { from: lastApplied, limit };
    } else if (knowsMembers(host, excess.from)) this.rules.logStaysLong(host, node, limit);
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
function knowsMembers({ observed: { configurations } }: HostView, upTo: LogIndex): boolean {
  return configurations.some(
    ({ index, configuration }) => index <= upTo && configuration.voters.length > 0,
  );
}

/** Where the log of a disk begins once its writes are complete. */
export function logBaseAfterPendingWrites({ pending, base }: HostView['disk']): LogBase {
  if (pending.length === 0) return base;
  return pending.findLast((write) => write.base !== null)?.base ?? base;
}

/** How many of the longest election timeouts a log may stay long for a receiver that is down. */
const TRANSFER_TIMEOUTS_MAX = 60;

/**
 * Whether the host has kept the log at its last snapshot, and a node to which it has sent a
 * snapshot may still need that. A clock that has been slow stretches every time limit.
 */
function isKeptForTransfer({ nodes, now }: CheckedWorld, host: HostView, node: NodeView): boolean {
  if (host.compaction.heldSnapshot !== node.snapshot?.index) return false;
  const bound = TRANSFER_TIMEOUTS_MAX * host.options.electionTimeoutTicksMax;
  const lostTicks = now - host.clock.ownTicks - host.clock.downTicks;
  return host.compaction.sentSnapshots.some(({ to }) => {
    const { core, life } = nodes[to];
    return core !== null || now - life.since <= bound + Math.max(0, lostTicks);
  });
}
