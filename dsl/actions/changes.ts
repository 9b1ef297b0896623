// What statements change in the world, and how each change is undone when a fault with `for N` ends.

import {
  type Chance,
  directionsOf,
  type Endpoint,
  faults,
  linksInheritingFaults,
  FUTURE_NODES,
  type Link as Direction,
  type PacketFilter,
  type SimulatedHost,
  type World,
  WORLD,
} from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import type { Link } from '../syntax/values.ts';
import { coveredLinks } from '../scope/links.ts';
import { faultTargetsOfEach, type Scope } from '../scope/scope.ts';
import type { UndoRecord } from '../context/undo-record.ts';

/** Records in the hash and the trace that a timed fault has ended. */
export function noteFaultEnd(world: World, text: string): void {
  world.noteFault(WORLD, 'end-fault', text);
}

/** Creates undo records by calling each of `changes` on each selected node. */
export function undoOnNodes(
  selectors: readonly Operand[],
  scope: Scope,
  ...changes: readonly ((host: SimulatedHost) => UndoRecord | readonly UndoRecord[])[]
): readonly UndoRecord[] {
  const ids = faultTargetsOfEach(selectors, scope).flat();
  return ids.flatMap((id) => changes.flatMap((change) => change(scope.world.node(id))));
}

/** Undoes a crash by restarting the node, unless another statement has restarted or wiped it meanwhile. */
export function undoCrash({ id, core, life }: SimulatedHost): readonly UndoRecord[] {
  if (core === null) return [];
  const { incarnation } = life;
  const undo = (world: World): void => {
    const host = world.node(id);
    const isSame = host.life.incarnation === incarnation && host.life.condition === 'down';
    if (isSame && host.life.restartAt === 0) faults.restart(world, id);
  };
  const beganAt = (world: World): number => {
    const host = world.node(id);
    return host.core !== null && host.life.incarnation === incarnation ? Infinity : host.life.since;
  };
  return [{ key: `crash ${id} ${incarnation}`, undo, beganAt }];
}

export function undoPause({ id, isLive }: SimulatedHost): readonly UndoRecord[] {
  return isLive ? [{ key: `pause ${id}`, undo: (world) => faults.resume(world, id) }] : [];
}

/** An undo record for a node's state. If `id` is `FUTURE_NODES`, each node that joins inherits a record. */
function nodeUndoRecord(
  what: string,
  id: Endpoint,
  undo: (world: World, id: Endpoint) => unknown,
): UndoRecord {
  return {
    key: `${what} ${id}`,
    undo: (world) => undo(world, id),
    heirs: id === FUTURE_NODES ? (heir) => [nodeUndoRecord(what, heir, undo)] : undefined,
  };
}

/** An undo record for one direction of a link. If an end is `FUTURE_NODES`, each node that joins inherits records. */
function linkUndoRecord(
  what: string,
  link: Direction,
  undo: (world: World, link: Direction) => unknown,
  note: typeof noteFaultEnd,
): UndoRecord {
  return {
    key: `${what} ${link.from} ${link.to}`,
    undo: (world) => undo(world, link),
    heirs: (id) =>
      linksInheritingFaults(link, id).map((heir) => linkUndoRecord(what, heir, undo, note)),
    note,
  };
}

export function undoApplyPause({ id, applier: { pausedSince } }: SimulatedHost): UndoRecord {
  return nodeUndoRecord('pause apply', id, (world, node) =>
    pausedSince < 0 ? faults.resumeApply(world, node, true) : faults.pauseApply(world, node),
  );
}

export function undoGoroutinePause({ id, goroutines }: SimulatedHost, place: string): UndoRecord {
  const before = goroutines.wanted.get(place) ?? 'none';
  return nodeUndoRecord(`pause goroutines ${place}`, id, (world, node) =>
    faults.pauseGoroutines(world, node, place, before),
  );
}

export function undoApplyLag({ id, applier: { lag } }: SimulatedHost): UndoRecord {
  return nodeUndoRecord('lag', id, (world, node) => faults.lagApply(world, node, lag));
}

export function undoClockRate({ id, clock: { ratePercent } }: SimulatedHost): UndoRecord {
  return nodeUndoRecord('clock', id, (world, node) =>
    faults.setClockRate(world, node, ratePercent),
  );
}

export function undoDiskLatency({ id, disk: { latency } }: SimulatedHost): UndoRecord {
  return nodeUndoRecord('slow', id, (world, node) => faults.slowDisk(world, node, latency));
}

export function undoFullDisk({ id, disk: { fullSince } }: SimulatedHost): UndoRecord {
  const change = nodeUndoRecord('full', id, (world, node) =>
    world.node(node).disk.setFullSince(fullSince),
  );
  return { ...change, note: noteFaultEnd };
}

export function undoFailingDisk({ id, disk: { failingSince } }: SimulatedHost): UndoRecord {
  return nodeUndoRecord('fails', id, failingSince < 0 ? faults.acceptWrites : faults.failAllWrites);
}

/** Ends the `drop` or `hold` rule with this filter. */
export function undoMessageRule(filter: PacketFilter): UndoRecord {
  return { key: filter, undo: (world) => faults.endRule(world, filter) };
}

/** Ends the extra latency of the messages that match the filter. */
export function undoMessageDelay(filter: PacketFilter): UndoRecord {
  return {
    key: filter,
    undo: ({ network }) => network.setDelayOf(filter, null),
    note: noteFaultEnd,
  };
}

/** Restores each link to its present state, cut or connected. */
export function undoCuts(links: readonly Direction[], { world }: Scope): readonly UndoRecord[] {
  return links.map((link) =>
    linkUndoRecord(
      'cut',
      link,
      world.network.hasCut(link) ? cutAgain : healLink,
      faults.noteEndOfCut,
    ),
  );
}

const cutAgain = ({ network, now }: World, { from, to }: Direction): void =>
  network.cut(from, to, now);
const healLink = ({ network, now }: World, { from, to }: Direction): void =>
  network.mendLink(from, to, now);

/** Restores the latency, or a rate such as message loss, on the links `on`. Null means the whole network. */
export function undoLinkSetting(
  what: Chance | 'delay',
  on: Link | null,
  scope: Scope,
): readonly UndoRecord[] {
  const { network } = scope.world;
  return (on === null ? [null] : coveredLinks(on, scope)).map((link) => {
    const restore = what === 'delay' ? network.saveDelay(link) : network.saveChance(link, what);
    const undo = (world: World, one?: Direction): void => restore(world.network, one);
    return link === null
      ? { key: what, undo, note: noteFaultEnd }
      : linkUndoRecord(what, link, undo, noteFaultEnd);
  });
}

/** The links between some nodes and all other nodes, both ways. */
export function linksAround(ids: readonly Endpoint[], { world }: Scope): readonly Direction[] {
  const all = faults.everyNode(world);
  return ids.flatMap((from) =>
    all.flatMap((to) =>
      from === to && to !== FUTURE_NODES ? [] : directionsOf({ from, to, bothWays: true }),
    ),
  );
}
