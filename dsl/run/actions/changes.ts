// What statements change in the world, and how each change is undone when a fault with `for N` ends.

import {
  type Chance,
  directionsOf,
  type Endpoint,
  faults,
  heirsOf,
  LATER,
  type Link as Direction,
  type PacketFilter,
  type Server,
  type World,
  WORLD,
} from '../../../sim/index.ts';
import type { Link, Operand } from '../../syntax/ast.ts';
import { eachLink } from './links.ts';
import { coveredByEach, endpointsOf, type Scope } from '../scope.ts';

/** One thing that a statement is about to change. */
export interface Change {
  /** Equal for all changes of the same thing. */
  readonly key: unknown;
  /** Puts back what was there before. It gets the world, because a copy of the run has its own. */
  readonly undo: (world: World) => unknown;
  /**
   * For a change of `LATER`, the stand-in for nodes that join later: the same change for a node
   * that has joined and inherited it.
   */
  readonly heirs?: ((id: Endpoint) => readonly Change[]) | undefined;
  /** Puts the end into the hash and the trace, unless `undo` does. Called once for all changes of a statement. */
  readonly note?: (world: World, text: string) => void;
  /** For a fault that begins later than its statement: the tick in which it did, or Infinity. */
  readonly beganAt?: (world: World) => number;
}

/** The usual `note` of a change. */
export function noteEnd(world: World, text: string): void {
  world.noteFault(WORLD, 'end-fault', text);
}

/** The changes of all selected nodes. */
export function ofNodes(
  selectors: readonly Operand[],
  scope: Scope,
  ...changes: readonly ((server: Server) => Change | readonly Change[])[]
): readonly Change[] {
  const ids = coveredByEach(selectors, scope).flat();
  return ids.flatMap((id) => changes.flatMap((change) => change(scope.world.node(id))));
}

/** A node stops. It is not restarted if another statement has restarted or wiped it meanwhile. */
export function downtime({ id, core, incarnation }: Server): readonly Change[] {
  if (core === null) return [];
  const undo = (world: World): void => {
    const server = world.node(id);
    const isSame = server.incarnation === incarnation && server.condition === 'down';
    if (isSame && server.restartAt === 0) faults.restart(world, id);
  };
  const beganAt = (world: World): number => {
    const server = world.node(id);
    return server.core !== null && server.incarnation === incarnation ? Infinity : server.since;
  };
  return [{ key: `crash ${id} ${incarnation}`, undo, beganAt }];
}

/** A node is paused. */
export function pausing({ id, isLive }: Server): readonly Change[] {
  return isLive ? [{ key: `pause ${id}`, undo: (world) => faults.resume(world, id) }] : [];
}

/** A change of one node. If `id` is `LATER`, each new node inherits the change. */
function ofNode(what: string, id: Endpoint, undo: (world: World, id: Endpoint) => unknown): Change {
  return {
    key: `${what} ${id}`,
    undo: (world) => undo(world, id),
    heirs: id === LATER ? (heir) => [ofNode(what, heir, undo)] : undefined,
  };
}

/** The same for a link. */
function ofLink(
  what: string,
  link: Direction,
  undo: (world: World, link: Direction) => unknown,
  note: typeof noteEnd,
): Change {
  return {
    key: `${what} ${link.from} ${link.to}`,
    undo: (world) => undo(world, link),
    heirs: (id) => heirsOf(link, id).map((heir) => ofLink(what, heir, undo, note)),
    note,
  };
}

/** A state machine is paused. */
export function applyPause({ id, applier: { pausedSince } }: Server): Change {
  return ofNode('pause apply', id, (world, node) =>
    pausedSince < 0 ? faults.resumeApply(world, node, true) : faults.pauseApply(world, node),
  );
}

/** Goroutines wait at a place. */
export function goroutinePause({ id, goroutines }: Server, place: string): Change {
  const before = goroutines.wanted.get(place) ?? 'none';
  return ofNode(`pause goroutines ${place}`, id, (world, node) =>
    faults.pauseGoroutines(world, node, place, before),
  );
}

/** The lag of a state machine. */
export function applyLag({ id, applier: { lag } }: Server): Change {
  return ofNode('lag', id, (world, node) => faults.lagApply(world, node, lag));
}

/** The speed of a clock. */
export function clockRate({ id, clock: { ratePercent } }: Server): Change {
  return ofNode('clock', id, (world, node) => faults.setClockRate(world, node, ratePercent));
}

/** The speed of a disk. */
export function diskLatency({ id, disk: { latency } }: Server): Change {
  return ofNode('slow', id, (world, node) => faults.slowDisk(world, node, latency));
}

/** Whether a disk is full. */
export function diskSpace({ id, disk: { fullSince } }: Server): Change {
  const change = ofNode('full', id, (world, node) => (world.node(node).disk.fullSince = fullSince));
  return { ...change, note: noteEnd };
}

/** Whether a disk fails all writes. */
export function diskFailure({ id, disk: { failingSince } }: Server): Change {
  return ofNode('fails', id, failingSince < 0 ? faults.acceptWrites : faults.failAllWrites);
}

/** A rule for messages. */
export function rule(filter: PacketFilter): Change {
  return { key: filter, undo: (world) => faults.endRule(world, filter) };
}

/** The latency of some messages. */
export function slowKind(filter: PacketFilter): Change {
  return { key: filter, undo: ({ network }) => network.setDelayOf(filter, null), note: noteEnd };
}

/** Whether some links are cut. */
export function cuts(links: readonly Direction[], { world }: Scope): readonly Change[] {
  return links.map((link) =>
    ofLink('cut', link, world.network.hasCut(link) ? cutAgain : mend, faults.noteEndOfCut),
  );
}

const cutAgain = ({ network, now }: World, { from, to }: Direction): void =>
  network.cut(from, to, now);
const mend = ({ network, now }: World, { from, to }: Direction): void =>
  network.mendLink(from, to, now);

/** A chance or the delay, on some links or without them on the whole network. */
export function travel(what: Chance | 'delay', on: Link | null, scope: Scope): readonly Change[] {
  const { network } = scope.world;
  return (on === null ? [null] : coveredLinks(on, scope)).map((link) => {
    const restore = what === 'delay' ? network.saveDelay(link) : network.saveChance(link, what);
    const undo = (world: World, one?: Direction): void => restore(world.network, one);
    return link === null ? { key: what, undo, note: noteEnd } : ofLink(what, link, undo, noteEnd);
  });
}

/** Each direction that a link of the language names now. */
export function linksOf(link: Link, scope: Scope): readonly Direction[] {
  return coveredLinks(link, scope, [endpointsOf(link.from, scope), endpointsOf(link.to, scope)]);
}

/**
 * Each direction that a fault on a link covers. Unlike `linksOf`, that may include nodes that join
 * later.
 */
export function coveredLinks(
  link: Link,
  scope: Scope,
  ends?: readonly (readonly Endpoint[])[],
): readonly Direction[] {
  const links: Direction[] = [];
  eachLink(link, scope, (connection) => links.push(...directionsOf(connection)), ends);
  return links;
}

/** The links between some nodes and all other nodes, both ways. */
export function linksAround(ids: readonly Endpoint[], { world }: Scope): readonly Direction[] {
  const all = faults.everyNode(world);
  return ids.flatMap((from) =>
    all.flatMap((to) =>
      from === to && to !== LATER ? [] : directionsOf({ from, to, bothWays: true }),
    ),
  );
}
