// The effects of faults of nodes, and of those that only need time.

import { LATER, type Server, type World } from '../../../sim/index.ts';
import { coveredByEach, namesAll, type Scope } from '../../run/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import type { Remark } from '../warning.ts';
import { MISSES_LATER, neverTookEffect, ofOlderEdition, type Probe } from './probe.ts';

type Test = (server: Server, world: World) => boolean;

/** A fault that lasts on a node. */
interface NodeFault {
  /** Whether it is in effect. */
  readonly holds: Test;
  /** What shows its effect on a node where it holds. `held`: a message waits for the node. */
  readonly shownBy: Partial<
    Record<'state' | 'tick' | 'writing' | 'advanced' | 'crashing' | 'held', Test>
  >;
  /** Why it has had none. */
  readonly reason: string;
  /** Whether it is only for the nodes that run now, even with `all`. */
  readonly needsRunning?: boolean;
}

/** Returns a function that finds the nodes under a fault, in the world or in any copy of it. */
export function serversUnder(
  selectors: readonly Operand[],
  scope: Scope,
): (world: World) => readonly Server[] {
  const ids = coveredByEach(selectors, scope).flat();
  if (ids.includes(LATER)) return (world) => [...world.nodes, world.node(LATER)];
  return (world) => ids.map((id) => world.node(id));
}

export function nodeEffect(
  selectors: readonly Operand[],
  scope: Scope,
  { holds, shownBy, reason, needsRunning = false }: NodeFault,
): readonly Probe[] {
  const servers = serversUnder(selectors, scope);
  const { state, tick, writing, advanced, crashing, held } = shownBy;
  const onAny = (shows: Test) => (world: World) =>
    servers(world).some((server) => holds(server, world) && shows(server, world));
  const onIt = (shows: Test) => (world: World, server: Server) =>
    servers(world).includes(server) && holds(server, world) && shows(server, world);
  const effect: Probe = {
    on: {
      ...(state && { state: onAny(state) }),
      ...(tick && { tick: onAny(tick) }),
      ...(writing && { writing: onIt(writing) }),
      ...(advanced && { advanced: onIt(advanced) }),
      ...(crashing && { crashing: onIt(crashing) }),
      ...(held && {
        diverted: (world, { packet, how }) =>
          how === 'paused' && onIt(held)(world, world.node(packet.to)),
      }),
    },
    lasts: onAny(() => true),
    otherwise: () => neverTookEffect(reason),
  };
  return needsRunning ? [effect] : [effect, ...missedJoiners(selectors, scope, holds)];
}

/** In an older edition, a node joins without a fault on `all` that the others still have. */
export function missedJoiners(
  selectors: readonly Operand[],
  scope: Scope,
  holds: Test,
): readonly Probe[] {
  const isAll = selectors.some((selector) => namesAll(selector, scope));
  if (!isAll || scope.world.edition.coversLaterNodes === true) return [];
  const ids = new Set(coveredByEach(selectors, scope).flat());
  const lasts = (world: World): boolean =>
    world.nodes.some((server) => ids.has(server.id) && holds(server, world));
  const tick = (world: World): Remark | false => {
    const joiner = world.nodes.find((one) => !ids.has(one.id) && one.isLive && !holds(one, world));
    if (joiner === undefined || !lasts(world)) return false;
    return ofOlderEdition(
      world,
      MISSES_LATER,
      `${joiner.name} ran without it at tick ${world.now}`,
    );
  };
  return [{ on: { tick }, lasts }];
}

/** A fault that takes effect when a number grows on one of its nodes. */
export function growth(
  selectors: readonly Operand[],
  scope: Scope,
  count: (server: Server) => number,
  otherwise: Remark,
): Probe {
  const servers = serversUnder(selectors, scope);
  const before = new Map(servers(scope.world).map((server) => [server.id, count(server)]));
  return {
    on: {
      state: (world) =>
        servers(world).some((server) => count(server) > (before.get(server.id) ?? 0)),
    },
    otherwise: () => otherwise,
  };
}

/** A fault that a node meets only as it starts. */
export function startEffect(selectors: readonly Operand[], scope: Scope): readonly Probe[] {
  const remark = neverTookEffect('a node reads this only as it starts, and no start followed');
  return [growth(selectors, scope, ({ incarnation }) => incarnation, remark)];
}

/** A fault that takes effect in every tick while it lasts. */
export function tickEffect(lasts: (world: World) => boolean): Probe {
  return {
    on: { tick: lasts },
    lasts,
    otherwise: () => neverTookEffect('no tick passed while it lasted'),
  };
}
