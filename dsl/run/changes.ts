// What statements change in the world, and how each change is undone when a fault with `for N` ends.

import {
  type Chance,
  directionsOf,
  type Endpoint,
  faults,
  type Link as Direction,
  type PacketFilter,
  type Server,
  type World,
  WORLD,
} from '../../sim/index.ts';
import type { Link, Operand } from '../syntax/ast.ts';
import { eachLink } from './links.ts';
import { nodesOf, type Scope } from './scope.ts';

/** One thing that a statement is about to change. */
export interface Change {
  /** Equal for all changes of the same thing. */
  readonly key: unknown;
  /** Puts back what was there before. It gets the world, because a copy of the run has its own. */
  readonly undo: (world: World) => unknown;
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
  const ids = selectors.flatMap((selector) => nodesOf(selector, scope));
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

/** A state machine is paused. */
export function applyPause({ id, applier: { pausedSince } }: Server): Change {
  const undo = (world: World): unknown =>
    pausedSince < 0 ? faults.resumeApply(world, id, true) : faults.pauseApply(world, id);
  return { key: `pause apply ${id}`, undo };
}

/** Goroutines wait at a place. */
export function goroutinePause({ id, goroutines }: Server, place: string): Change {
  const before = goroutines.wanted.get(place) ?? 'none';
  const undo = (world: World): void => faults.pauseGoroutines(world, id, place, before);
  return { key: `pause goroutines ${id} ${place}`, undo };
}

/** The lag of a state machine. */
export function applyLag({ id, applier: { lag } }: Server): Change {
  return { key: `lag ${id}`, undo: (world) => faults.lagApply(world, id, lag) };
}

/** The speed of a clock. */
export function clockRate({ id, clock: { ratePercent } }: Server): Change {
  return { key: `clock ${id}`, undo: (world) => faults.setClockRate(world, id, ratePercent) };
}

/** The speed of a disk. */
export function diskLatency({ id, disk: { latency } }: Server): Change {
  return { key: `slow ${id}`, undo: (world) => faults.slowDisk(world, id, latency) };
}

/** Whether a disk is full. */
export function diskSpace({ id, disk: { fullSince } }: Server): Change {
  return {
    key: `full ${id}`,
    undo: (world) => (world.node(id).disk.fullSince = fullSince),
    note: noteEnd,
  };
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
  return links.map(({ from, to }) => {
    const wasCut = world.network.isCut(from, to);
    const undo = ({ network, now }: World): void =>
      wasCut ? network.cut(from, to, now) : network.mendLink(from, to, now);
    return { key: `cut ${from} ${to}`, undo, note: faults.noteEndOfCut };
  });
}

/** A chance or the delay, on some links or without them on the whole network. */
export function travel(what: Chance | 'delay', on: Link | null, scope: Scope): readonly Change[] {
  const { network } = scope.world;
  return (on === null ? [null] : linksOf(on, scope)).map((link) => {
    const restore = what === 'delay' ? network.saveDelay(link) : network.saveChance(link, what);
    const key = link === null ? what : `${what} ${link.from} ${link.to}`;
    return { key, undo: (world) => restore(world.network), note: noteEnd };
  });
}

/** Each direction that a link of the language names. */
export function linksOf(link: Link, scope: Scope): readonly Direction[] {
  const links: Direction[] = [];
  eachLink(link, scope, (connection) => links.push(...directionsOf(connection)));
  return links;
}

/** The links between some nodes and all other nodes, both ways. */
export function linksAround(ids: readonly Endpoint[], { world }: Scope): readonly Direction[] {
  return ids.flatMap((from) =>
    world.nodes.flatMap(({ id: to }) =>
      from === to ? [] : directionsOf({ from, to, bothWays: true }),
    ),
  );
}
