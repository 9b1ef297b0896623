// Situations of crashes, restarts and disks, and what the network does. Source: paper Figure 2,
// section 5.5.

import { NOBODY } from '../../core/index.ts';
import { insideOf, type NodeView } from '../common/node-view.ts';
import type { PendingWrite } from '../server/disk.ts';
import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { Server } from '../server/server.ts';
import type { Call, Watched } from './call.ts';

/** A node is about to crash: what it loses. */
export function seeCrash({ world, reach }: Watched, server: Server): void {
  const { core, disk } = server;
  if (core === null) return;
  if (core.role.kind === 'leader') reach('leader-crashes');
  if (insideOf(core)?.receiving) reach('crash-while-receiving-snapshot');
  for (const { entries, term, votedFor } of disk.pending) {
    if (entries.length > 0) reach('crash-loses-entries');
    if (term !== disk.term || votedFor !== disk.votedFor) reach('crash-loses-term-or-vote');
  }
  const others = world.nodes.filter((other) => other !== server && other.condition !== 'absent');
  if (others.length > 0 && others.every((other) => other.core === null)) reach('all-nodes-down');
}

/** A node has started from its disk. */
export function seeStart({ memory, reach }: Watched, server: Server, core: NodeView): void {
  if (server.incarnation <= 1) return;
  const { id, currentTerm, votedFor } = core;
  memory.idAtRestart[id] = memory.newestId;
  memory.votedBeforeRestart[id] = votedFor === NOBODY ? undefined : currentTerm;
  if (memory.leaderOf.get(currentTerm) === id) reach('leader-restarts-in-its-term');
}

/** A server has read its disk, whether or not its node starts. */
export function seeDamage({ reach }: Watched, { disk }: Server): void {
  const { entries, snapshot, termAndVote } = disk.damage;
  if (termAndVote !== null) reach('damaged-term-or-vote-read');
  const records: { readonly index: number }[] = entries.map(([, entry]) => entry);
  if (snapshot !== null && snapshot.index !== disk.snapshot?.index) records.push(snapshot);
  for (const { index } of records) reach(index === 0 ? 'zeroed-record-read' : 'stale-record-read');
}

/** A write has become durable, and what waited for it may leave. */
export function seeWritten({ reach }: Watched, core: NodeView, write: PendingWrite): void {
  if (write.waiting.length > 0) reach('answer-waits-for-disk');
  const isCurrent =
    write.term === core.currentTerm && core.log.holds(write.lastIndex, write.lastTerm);
  if (!isCurrent) reach('overtaken-write');
}

/** After a call: whether there is room for what the node has to write. */
export function seeFullDisk({ server, out, reach }: Call): void {
  if (out.write.needed && server.disk.fullSince >= 0) reach('write-waits-for-room');
}

/** A packet is about to be taken. */
export function seeDelivery({ world, memory, reach }: Watched, packet: Packet): void {
  const { network } = world;
  const { from, to, id } = packet;
  if (network.hasCuts && network.isCut(to, from) && !network.isCut(from, to)) reach('one-way-link');
  if (id > memory.newestId) memory.newestId = id;
  if (id === 0 || memory.idAtRestart.length === 0 || isClient(to)) return;
  const restartedAt = memory.idAtRestart[to];
  if (restartedAt === undefined || id > restartedAt) return;
  if (packet.kind.endsWith('-response')) reach('answer-to-earlier-life');
}
