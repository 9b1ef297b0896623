// When a host takes snapshots and compacts the log. A library that decides this itself may ignore both
// requests.

import type { LogIndex, Node } from '../../core/index.ts';
import { designOf } from '../common/declared/design.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { automaticCompactionLimit } from './transfers.ts';
import type { Part } from '../state/part.ts';
import { diskBandwidthOf } from '../state/strain.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Whether the policy asks for a snapshot once a node has applied `index`. A snapshot without a
 * compaction does not postpone the next one, or frequent backups would let the log grow for ever.
 * One whose compaction waits for a transfer does, or each entry would then cause a snapshot.
 */
export function isSnapshotDue(
  { settings, raft, nodes }: HostWorld,
  { id, snapshot, log }: Node,
  index: LogIndex,
): boolean {
  const { snapshotEvery, snapshotKeep } = settings;
  const covered = snapshot?.index ?? 0;
  if (snapshotEvery === 0 || index === covered) return false;
  if (designOf(raft.about).snapshots === 'library' || nodes[id].compaction.heldSnapshot === covered)
    return index - covered >= snapshotEvery;
  return index - Math.min(covered, log.baseIndex + snapshotKeep) >= snapshotEvery;
}

/** Takes a snapshot and compacts the log, if that is due. */
export function snapshotByPolicy(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { snapshotKeep } = world.settings;
  const isDue = isSnapshotDue(world, core, core.lastApplied);
  if (isDue) snapshotNow(world, host, core);
  // Writing the snapshot may have crashed the node.
  if (host.core !== core) return;
  if (host.shipped !== null || designOf(world.raft.about).snapshots === 'library') {
    // Compact even if no snapshot is due, because the library may only now have stored one that was offered
    // earlier. A `Host` also takes snapshots by its own policy.
    const upTo = (core.snapshot?.index ?? 0) - snapshotKeep;
    if (upTo > core.log.baseIndex) compactByPolicy(world, host, core, upTo);
  } else if (isDue) compactByPolicy(world, host, core, core.lastApplied - snapshotKeep);
}

function compactByPolicy(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  wanted: LogIndex,
): void {
  const limit = automaticCompactionLimit(world, host, core);
  if (limit < wanted) host.compaction.noteHeld(core.snapshot?.index ?? -1);
  if (limit >= wanted || limit > core.log.baseIndex)
    compactNow(world, host, core, Math.min(wanted, limit));
}

/** Whether a library has asked for a snapshot, and can get one now. */
export function isSnapshotWanted(world: HostWorld, host: SimulatedHost, core: Node): boolean {
  return world.raft.library?.wantsSnapshot(core) === true && !isBehindLibrary(world, host);
}

/**
 * Whether the state machine lags behind a library that takes its own snapshots. Such a library expects a
 * snapshot to include every entry that it has handed out.
 */
function isBehindLibrary({ raft }: HostWorld, { applier }: SimulatedHost): boolean {
  return applier.waiting.length > 0 && designOf(raft.about).snapshots === 'library';
}

/**
 * Takes a snapshot of all that a node has applied. Returns false if there is none to take, as when the last
 * one is current. An injected failure to save returns true.
 */
export function snapshotNow(world: HostWorld, host: SimulatedHost, core: Node): boolean {
  if (isBehindLibrary(world, host)) return false;
  if (host.disk.failsNextSave && core.lastApplied > (core.snapshot?.index ?? 0)) {
    host.disk.raise('save');
    world.noteFault(host.id, 'save-fails', 'cannot save a snapshot, and keeps its log');
    return true;
  }
  const isAsked = isSnapshotWanted(world, host, core);
  return world.call(host, core, (out) => {
    if (host.shipped !== null) return host.shipped.takeSnapshot();
    const state = host.machine.toText() + ' '.repeat(paddingOf(world, host));
    const snapshot = world.raft.takeSnapshot(core, state, out);
    if (snapshot === null) return false;
    if (diskBandwidthOf(world) > 0 && !isAsked) host.disk.writeInBackground(snapshot);
    for (const listener of world.on.snapshotTaken) {
      listener.snapshotTaken(host, core, snapshot, state);
    }
    return true;
  });
}

/**
 * The length of a snapshot's padding. Raft lets nodes encode one state differently, so it depends
 * on the node. A library that joins chunks from several nodes may rule that out. The first snapshot
 * at an index then decides, because the setting can change before the other nodes take theirs.
 */
function paddingOf(world: HostWorld, { id, machine }: SimulatedHost): number {
  const { snapshotPadding = 0 } = world.settings;
  if (world.raft.about.needsIdenticalSnapshots !== true)
    return snapshotPadding === 0 ? 0 : snapshotPadding + id;
  return world.part(SharedPaddings).agreeOn(machine.lastApplied, snapshotPadding);
}

/** The padding of the snapshots at each index, if they must be identical. */
class SharedPaddings implements Part {
  private byIndex = new Map<LogIndex, number>();

  /** Returns the first padding that was proposed for the index. */
  agreeOn(index: LogIndex, proposed: number): number {
    const padding = this.byIndex.get(index) ?? proposed;
    this.byIndex.set(index, padding);
    return padding;
  }

  copy(): SharedPaddings {
    const copy = new SharedPaddings();
    copy.byIndex = new Map(this.byIndex);
    return copy;
  }
}

/** Drops a node's log up to an index, as far as its snapshot covers it. */
export function compactNow(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  upTo: LogIndex,
): void {
  world.call(host, core, (out) => world.raft.compactLog(core, upTo, out));
}
