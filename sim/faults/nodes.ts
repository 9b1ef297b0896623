// Faults of whole nodes: they crash, restart, lose their disk, pause and resume.

import type { NodeId } from '../../core/index.ts';
import type { Travelling } from '../common/packet.ts';
import { drawBetween, saltOf } from '../common/determinism/random.ts';
import { keepWritesFailing } from '../host/failing-disk.ts';
import { sendGoroutinePauses } from '../host/goroutine-pauses.ts';
import { crashNode, CRASHED_BY_SCENARIO, startNode } from '../host/lifecycle.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { applyUpToLimit } from '../host/slow-apply.ts';
import type { World } from '../world/world.ts';

/** Crashes a node at once. Returns false when it was not running. */
export function crash(world: World, id: NodeId, reason = CRASHED_BY_SCENARIO): boolean {
  const host = world.node(id);
  if (host.core === null) return false;
  crashNode(world, host, reason);
  return true;
}

/** Crashes a node when its next write would become durable: the write is lost, what was sent before it is not. */
export function crashBeforeSync(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.core === null) return false;
  host.life.setCrashBeforeSync(true);
  world.noteFault(id, 'crash-before-sync', 'will crash before its next write is durable');
  return true;
}

/**
 * Crashes a node with a torn write: some of the write's entries stay on the disk, and the last of those is
 * damaged.
 */
export function crashTorn(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.core === null) return false;
  crashNode(world, host, 'in the middle of a write', true);
  return true;
}

/** Starts a node that is down, now or after some ticks. Returns false when it runs. */
export function restart(world: World, id: NodeId, afterTicks = 0): boolean {
  const host = world.node(id);
  if (host.core !== null || host.life.condition === 'absent') return false;
  world.noteFault(
    id,
    'restart',
    afterTicks === 0 ? 'is restarted' : `restarts in ${afterTicks} ticks`,
  );
  if (afterTicks > 0) host.life.scheduleRestart(world.now + afterTicks);
  else world.guarded(() => startNode(world, host));
  return true;
}

/** Crashes a node and empties its disk. */
export function wipe(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.core !== null) crashNode(world, host, 'its disk is wiped');
  world.noteFault(id, 'wipe', 'loses its whole disk');
  host.disk.wipe();
  host.life.noteChangedSetup();
  host.life.enter('wiped', 'its disk was wiped', world.now);
  return true;
}

/**
 * Freezes a node: it gets no ticks, messages or write confirmations, and arriving packets wait. Returns false
 * if it is down or paused already.
 */
export function pause(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (!host.isLive) return false;
  world.noteFault(id, 'pause', 'is paused', { kind: 'pause' });
  host.life.pause(world.now);
  return true;
}

/** Resumes a paused node, which gets its waiting messages in the next tick. False when it was not paused. */
export function resume(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.life.pausedSince < 0) return false;
  world.noteFault(id, 'resume', 'resumes');
  host.life.resume();
  world.network.putBack(host.transport.takeBacklog(), world.now);
  applyChangesAfterPause(world, host);
  return true;
}

/** Tells a resumed node what changed during its pause: the apply limit, goroutine pauses, and a failing disk. */
function applyChangesAfterPause(world: World, host: SimulatedHost): void {
  if (host.applier.isUntold) world.guarded(() => applyUpToLimit(world, host));
  if (host.goroutines.untold.length > 0) world.guarded(() => sendGoroutinePauses(world, host));
  if (host.disk.failingSince >= 0) world.guarded(() => keepWritesFailing(world, host));
}

/**
 * Like `resume`, but messages from different senders arrive in any order, as from sockets. They come before
 * everything that is sent later.
 */
export function resumeInAnyOrder(world: World, id: NodeId): boolean {
  const host = world.node(id);
  if (host.life.pausedSince < 0) return false;
  world.noteFault(id, 'resume in any order', 'resumes, and reads its connections in any order');
  host.life.resume();
  const { network, now } = world;
  network.wheel.putFirst(
    shuffledBacklog(world, id, host.transport.takeBacklog()),
    network.order === null ? now + 1 : now,
  );
  applyChangesAfterPause(world, host);
  return true;
}

/** Shuffles a paused node's backlog. The packets of each sender keep their order, as on a connection. */
function shuffledBacklog(
  { seed, now }: World,
  id: NodeId,
  backlog: readonly Travelling[],
): readonly Travelling[] {
  const salt = saltOf(seed, `connections/${id}`);
  const connections = Map.groupBy(backlog, ({ packet }) => packet.from);
  const unread = [...connections.values()].map((connection) => connection.values());
  const order: Travelling[] = [];
  for (let draws = 0; unread.length > 0; draws += 1) {
    const chosen = drawBetween(salt, now, draws, 0, unread.length - 1);
    const { value, done } = unread[chosen].next();
    if (done === true) unread.splice(chosen, 1);
    else order.push(value);
  }
  return order;
}
