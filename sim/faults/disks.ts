// What a scenario does to disks: they get slow, full or fail, and what is on them is damaged or
// lost.

import type { LogIndex, NodeId } from '../../core/index.ts';
import type { DamageKind } from '../node/damage.ts';
import { drawBetween, saltOf } from '../common/determinism/random.ts';
import { damagedEntries, damagedSnapshots } from '../node/damaged-fields.ts';
import { damagedEntry } from '../node/disk.ts';
import { completeDueWrites } from '../host/output-handler.ts';
import type { Range } from '../common/latency.ts';
import type { World } from '../world/world.ts';

/** Sets the write latency of one disk; null restores the world's `diskLatency`. */
export function slowDisk(world: World, id: NodeId, latency: Range | null): void {
  world.node(id).disk.setLatency(latency);
  const code = latency === null ? 'default' : `${latency.min}..${latency.max}`;
  const text = latency === null ? 'as fast as the others' : `${code} ticks a write`;
  world.noteFault(id, `disk ${code}`, `its disk is ${text}`);
}

/** Makes the next write fail. The node then crashes, because it cannot know what is on its disk. */
export function failNextSync(world: World, id: NodeId): void {
  world.node(id).disk.failNext('write');
  world.noteFault(id, 'disk-fails', 'its next write will fail');
}

/** Fills a disk: no write becomes durable until there is room again. */
export function fillDisk(world: World, id: NodeId): void {
  const { disk } = world.node(id);
  if (disk.fullSince < 0) disk.setFullSince(world.now);
  world.noteFault(id, 'disk-full', 'its disk is full');
}

/** Makes the oldest writes durable now. Returns false when the node does not run, or runs out of writes. */
export function completeWrites(world: World, id: NodeId, count: number): boolean {
  const host = world.node(id);
  for (let done = 0; done < count && !world.halted; done++) {
    const write = host.disk.pending.at(0);
    if (write === undefined || !host.isLive) return false;
    world.noteFault(id, 'disk-completes', 'its disk completes a write');
    world.guarded(() => completeDueWrites(world, host, -1, write));
  }
  return true;
}

/** Ends the faults that make a disk slow, full or failing. Corruption stays. */
export function mendDisk(world: World, id: NodeId): void {
  world.node(id).disk.mend();
  world.noteFault(id, 'disk-ok', 'its disk is in order');
}

/**
 * Damages one entry of a node: on its disk, and in its memory while it runs. The entry's checksum
 * stays, so the next check finds the damage. Returns false when there is no such entry.
 */
export function corrupt(world: World, id: NodeId, index: LogIndex): boolean {
  const host = world.node(id);
  const stored = host.disk.entryAt(index);
  const entry = host.core?.log.entryAt(index) ?? stored;
  if (entry === undefined) return false;
  const damaged = damagedEntry(entry);
  host.disk.replaceDamaged(damaged);
  if (stored !== undefined && damagesAnyField(world)) {
    host.disk.damage.misreadEntry(index, drawOne(world, id, damagedEntries(stored)));
  }
  // The entry may be only on the disk, if the node has truncated its log and that write is still pending.
  const { core } = host;
  if (core?.log.entryAt(index) !== undefined) world.raft.damageEntry(core, damaged);
  world.noteFault(id, `corrupt ${index}`, `its entry ${index} is damaged`);
  return true;
}

/**
 * Whether corruption hits a random field of a record. For a library that would test nothing new, because the
 * host verifies the disk.
 */
function damagesAnyField({ raft }: World): boolean {
  return raft.library === undefined;
}

function drawOne<Item>({ seed, now }: World, id: NodeId, items: readonly Item[]): Item {
  return items[drawBetween(saltOf(seed, `damage/${id}`), now, 0, 0, items.length - 1)];
}

const DAMAGE_TEXTS = { changed: 'damaged', zeroed: 'zeroed', stale: 'replaced by stale data' };

/**
 * Damages an entry only on the disk. Returns false when the disk has no such entry, or no stale data
 * for it. A torn write has none, because it only appends.
 */
export function corruptStoredEntry(
  world: World,
  id: NodeId,
  index: LogIndex,
  kind: 'zeroed' | 'stale',
): boolean {
  const { disk } = world.node(id);
  const entry = disk.entryAt(index);
  if (entry === undefined || (kind === 'stale' && index > disk.syncedIndex)) return false;
  if (!disk.damage.damageEntry(entry, disk.entryAt(index - 1), kind)) return false;
  world.noteFault(id, `corrupt ${index} ${kind}`, `its entry ${index} is ${DAMAGE_TEXTS[kind]}`);
  return true;
}

/** Damages the snapshot, term or vote on a disk. Returns false if it is missing, or nothing would change. */
export function corruptRecord(
  world: World,
  id: NodeId,
  record: 'snapshot' | 'term' | 'vote',
  kind: DamageKind,
): boolean {
  const { disk } = world.node(id);
  const { damage, snapshot } = disk;
  // Until a node has a term, it has written nothing.
  if (disk.term === 0 && snapshot === null) return false;
  const isDamaged = {
    snapshot: () => snapshot !== null && damage.damageSnapshot(snapshot, kind),
    term: () => damage.damageTerm(disk, kind),
    vote: () => damage.damageVote(disk, kind),
  }[record]();
  if (!isDamaged) return false;
  if (record === 'snapshot' && kind === 'changed' && snapshot !== null && damagesAnyField(world))
    damage.misreadSnapshot(drawOne(world, id, damagedSnapshots(snapshot)));
  const code = `corrupt-${record}${kind === 'changed' ? '' : ` ${kind}`}`;
  world.noteFault(id, code, `its ${record} is ${DAMAGE_TEXTS[kind]}`);
  return true;
}

/**
 * Makes a disk lose up to `most` of its last entries, although they were reported durable. The node goes on
 * while it runs, and finds them missing when it starts again. Returns false when there is no entry.
 */
export function loseSynced(world: World, id: NodeId, most: number): boolean {
  const count = world.node(id).disk.loseTail(most);
  if (count === 0) return false;
  const what = count === 1 ? 'the last durable entry' : `the last ${count} durable entries`;
  world.noteFault(id, `disk-loses ${count}`, `its disk loses ${what}`);
  return true;
}

/**
 * Lets a node that is down start without the entries that its disk has lost, as on a host that does not
 * notice. Returns false when it runs, or has lost none.
 */
export function acceptLoss(world: World, id: NodeId): boolean {
  const host = world.node(id);
  const { disk } = host;
  if (host.core !== null || !disk.hasLost) return false;
  disk.acceptLoss();
  const text = `its host does not notice that the log ends early, at index ${disk.lastIndex}`;
  world.noteFault(id, 'accept-loss', text);
  world.notes.addHostTrait('a node comes back with a shorter log');
  world.note(`${host.name} starts with a shorter log`, 'Raft assumes that durable entries stay');
  return true;
}
