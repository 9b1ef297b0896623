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

/**
 * An undo record for one piece of state, such as a link's latency. It must be created before the statement
 * acts, because it captures the previous value. Copies of a run share it, so it must not hold on to a world.
 */
export interface Change {
  /** Identifies the piece of state, so that overlapping faults on it can be matched up. */
  readonly key: unknown;
  /** Restores the previous value. The world is a parameter because each copy of the run has its own. */
  readonly undo: (world: World) => unknown;
  /**
   * For a fault that also covers future nodes (`LATER`): returns the undo records for node `id`, which has
   * joined and inherited the fault.
   */
  readonly heirs?: ((id: Endpoint) => readonly Change[]) | undefined;
  /** Records the fault's end in the hash and the trace, if `undo` does not. Called once for each statement. */
  readonly note?: (world: World, text: string) => void;
  /**
   * For a delayed fault, such as a crash before the next sync: the tick in which it began, or Infinity until
   * then.
   */
  readonly beganAt?: (world: World) => number;
}

/** Records in the hash and the trace that a timed fault has ended. */
export function noteEnd(world: World, text: string): void {
  world.noteFault(WORLD, 'end-fault', text);
}

/** Creates undo records by calling each of `changes` on each selected node. */
export function ofNodes(
  selectors: readonly Operand[],
  scope: Scope,
  ...changes: readonly ((server: Server) => Change | readonly Change[])[]
): readonly Change[] {
  const ids = coveredByEach(selectors, scope).flat();
  return ids.flatMap((id) => changes.flatMap((change) => change(scope.world.node(id))));
}

/** Undoes a crash by restarting the node, unless another statement has restarted or wiped it meanwhile. */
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

export function pausing({ id, isLive }: Server): readonly Change[] {
  return isLive ? [{ key: `pause ${id}`, undo: (world) => faults.resume(world, id) }] : [];
}

/** An undo record for a node's state. If `id` is `LATER`, each node that joins inherits a record. */
function ofNode(what: string, id: Endpoint, undo: (world: World, id: Endpoint) => unknown): Change {
  return {
    key: `${what} ${id}`,
    undo: (world) => undo(world, id),
    heirs: id === LATER ? (heir) => [ofNode(what, heir, undo)] : undefined,
  };
}

/** An undo record for one direction of a link. If an end is `LATER`, each node that joins inherits records. */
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

export function applyPause({ id, applier: { pausedSince } }: Server): Change {
  return ofNode('pause apply', id, (world, node) =>
    pausedSince < 0 ? faults.resumeApply(world, node, true) : faults.pauseApply(world, node),
  );
}

export function goroutinePause({ id, goroutines }: Server, place: string): Change {
  const before = goroutines.wanted.get(place) ?? 'none';
  return ofNode(`pause goroutines ${place}`, id, (world, node) =>
    faults.pauseGoroutines(world, node, place, before),
  );
}

export function applyLag({ id, applier: { lag } }: Server): Change {
  return ofNode('lag', id, (world, node) => faults.lagApply(world, node, lag));
}

export function clockRate({ id, clock: { ratePercent } }: Server): Change {
  return ofNode('clock', id, (world, node) => faults.setClockRate(world, node, ratePercent));
}

export function diskLatency({ id, disk: { latency } }: Server): Change {
  return ofNode('slow', id, (world, node) => faults.slowDisk(world, node, latency));
}

export function diskSpace({ id, disk: { fullSince } }: Server): Change {
  const change = ofNode('full', id, (world, node) => (world.node(node).disk.fullSince = fullSince));
  return { ...change, note: noteEnd };
}

export function diskFailure({ id, disk: { failingSince } }: Server): Change {
  return ofNode('fails', id, failingSince < 0 ? faults.acceptWrites : faults.failAllWrites);
}

/** Ends the `drop` or `hold` rule with this filter. */
export function rule(filter: PacketFilter): Change {
  return { key: filter, undo: (world) => faults.endRule(world, filter) };
}

/** Ends the extra latency of the messages that match the filter. */
export function slowKind(filter: PacketFilter): Change {
  return { key: filter, undo: ({ network }) => network.setDelayOf(filter, null), note: noteEnd };
}

/** Restores each link to its present state, cut or connected. */
export function cuts(links: readonly Direction[], { world }: Scope): readonly Change[] {
  return links.map((link) =>
    ofLink('cut', link, world.network.hasCut(link) ? cutAgain : mend, faults.noteEndOfCut),
  );
}

const cutAgain = ({ network, now }: World, { from, to }: Direction): void =>
  network.cut(from, to, now);
const mend = ({ network, now }: World, { from, to }: Direction): void =>
  network.mendLink(from, to, now);

/** Restores the latency, or a rate such as message loss, on the links `on`. Null means the whole network. */
export function travel(what: Chance | 'delay', on: Link | null, scope: Scope): readonly Change[] {
  const { network } = scope.world;
  return (on === null ? [null] : coveredLinks(on, scope)).map((link) => {
    const restore = what === 'delay' ? network.saveDelay(link) : network.saveChance(link, what);
    const undo = (world: World, one?: Direction): void => restore(world.network, one);
    return link === null ? { key: what, undo, note: noteEnd } : ofLink(what, link, undo, noteEnd);
  });
}

/** Expands a link expression, such as `0 <-> followers`, to the directed links that it matches now. */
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
