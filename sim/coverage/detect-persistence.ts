// Detects the coverage points of crashes, restarts, disks and deliveries. Source: paper Figure 2, section 5.5.

import { NOBODY } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import type { PendingWrite } from '../node/disk.ts';
import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { ObservedCall, DetectorContext } from './call.ts';
import type { HostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/** Runs just before a node crashes, and detects which state the crash loses. */
export function coverCrash({ world, reach }: DetectorContext, host: HostView): void {
  const { core, disk } = host;
  if (core === null) return;
  if (core.role.kind === 'leader') reach('leader-crashes');
  if (internalStateOf(core)?.receiving) reach('crash-while-receiving-snapshot');
  for (const { entries, term, votedFor } of disk.pending) {
    if (entries.length > 0) reach('crash-loses-entries');
    if (term !== disk.term || votedFor !== disk.votedFor) reach('crash-loses-term-or-vote');
  }
  const others = world.nodes.filter((other) => other !== host && other.life.condition !== 'absent');
  if (others.length > 0 && others.every((other) => other.core === null)) reach('all-nodes-down');
}

/** Records a node's restart, and detects a leader that restarts in its own term. */
export function coverRestart(
  { memory, reach }: DetectorContext,
  host: HostView,
  core: NodeView,
): void {
  if (host.life.incarnation <= 1) return;
  const { id, currentTerm, votedFor } = core;
  memory.idAtRestart[id] = memory.newestId;
  memory.votedBeforeRestart[id] = votedFor === NOBODY ? undefined : currentTerm;
  if (memory.leaderOf.get(currentTerm) === id) reach('leader-restarts-in-its-term');
}

/** Detects damaged records when a host reads its disk, whether or not the node then starts. */
export function coverDiskDamage({ reach }: DetectorContext, { disk }: HostView): void {
  const { entries, snapshot, termAndVote } = disk.damage;
  if (termAndVote !== null) reach('damaged-term-or-vote-read');
  const records: { readonly index: number }[] = entries.map(([, entry]) => entry);
  if (snapshot !== null && snapshot.index !== disk.snapshot?.index) records.push(snapshot);
  for (const { index } of records) reach(index === 0 ? 'zeroed-record-read' : 'stale-record-read');
}

/**
 * Runs when a write becomes durable. Detects messages that waited for it, and a write that is already outdated.
 */
export function coverCompletedWrite(
  { reach }: DetectorContext,
  core: NodeView,
  write: ReadOnly<PendingWrite>,
): void {
  if (write.waiting.length > 0) reach('answer-waits-for-disk');
  const isCurrent =
    write.term === core.currentTerm && core.log.holds(write.lastIndex, write.lastTerm);
  if (!isCurrent) reach('overtaken-write');
}

/** Detects a node that must write while its disk is full. */
export function coverFullDisk({ host, out, reach }: ObservedCall): void {
  if (out.write.needed && host.disk.fullSince >= 0) reach('write-waits-for-room');
}

/** Detects one-way links and responses from before a restart, just before a packet is delivered. */
export function coverDelivery({ world, memory, reach }: DetectorContext, packet: Packet): void {
  const { network } = world;
  const { from, to, id } = packet;
  if (network.hasCuts && network.isCut(to, from) && !network.isCut(from, to)) reach('one-way-link');
  if (id > memory.newestId) memory.newestId = id;
  if (id === 0 || memory.idAtRestart.length === 0 || isClient(to)) return;
  const restartedAt = memory.idAtRestart[to];
  if (restartedAt === undefined || id > restartedAt) return;
  if (packet.kind.endsWith('-response')) reach('answer-to-earlier-life');
}
