// Probes that check whether a fault on a node had any effect.

import { endpointNames, FUTURE_NODES, type World, type HostView } from '../../../sim/index.ts';
import { nodesOf, faultTargetsOfEach, type Scope } from '../../scope/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';
import { neverTookEffect, type Probe } from '../probe.ts';

type NodePredicate = (host: HostView, world: World) => boolean;

/** A fault that lasts on a node. */
interface NodeFaultSymptoms {
  /** Whether the fault is active on a node. */
  readonly holds: NodePredicate;
  /**
   * By kind of event: whether it shows that the active fault had an effect. `held`: a message waits for the
   * paused node.
   */
  readonly shownBy: Partial<
    Record<'state' | 'tick' | 'writing' | 'advanced' | 'crashing' | 'held', NodePredicate>
  >;
  /** The explanation for the note, if the fault has no effect. */
  readonly reason: string;
}

/** Returns a function that finds the nodes under a fault, in the world or in any copy of it. */
export function faultedNodesFinder(
  selectors: readonly Operand[],
  scope: Scope,
): (world: World) => readonly HostView[] {
  const ids = faultTargetsOfEach(selectors, scope).flat();
  if (ids.includes(FUTURE_NODES)) return (world) => [...world.nodes, world.node(FUTURE_NODES)];
  return (world) => ids.map((id) => world.node(id));
}

export function nodeFaultProbes(
  selectors: readonly Operand[],
  scope: Scope,
  { holds, shownBy, reason }: NodeFaultSymptoms,
): readonly Probe[] {
  const hosts = faultedNodesFinder(selectors, scope);
  const { state, tick, writing, advanced, crashing, held } = shownBy;
  const onAny = (shows: NodePredicate) => (world: World) =>
    hosts(world).some((host) => holds(host, world) && shows(host, world));
  const onIt = (shows: NodePredicate) => (world: World, host: HostView) =>
    hosts(world).includes(host) && holds(host, world) && shows(host, world);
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
  return [effect];
}

/**
 * A probe that succeeds when `count` increases on a selected node, and gives the note `otherwise` if it
 * never does.
 */
export function counterIncreaseProbe(
  selectors: readonly Operand[],
  scope: Scope,
  count: (host: HostView) => number,
  otherwise: Remark,
): Probe {
  const hosts = faultedNodesFinder(selectors, scope);
  const before = new Map(hosts(scope.world).map((host) => [host.id, count(host)]));
  return {
    on: {
      state: (world) => hosts(world).some((host) => count(host) > (before.get(host.id) ?? 0)),
    },
    otherwise: () => otherwise,
  };
}

/** For a fault that waits on each of several nodes: a note if `count` has risen only on some of them. */
export function partialStrikeProbes(
  selectors: readonly Operand[],
  scope: Scope,
  count: (host: HostView) => number,
): readonly Probe[] {
  const ids = [...new Set(selectors.flatMap((selector) => nodesOf(selector, scope)))];
  const before = ids.map((id) => count(scope.world.node(id)));
  const summary = (world: World): Remark | undefined => {
    const spared = ids.filter((id, at) => count(world.node(id)) === before[at]);
    if (spared.length === 0 || spared.length === ids.length) return undefined;
    return substitutionRemark(
      `never struck ${endpointNames(spared)}`,
      'name only the nodes that it should strike',
    );
  };
  return ids.length < 2 ? [] : [{ on: {}, summary }];
}

/** Probes for a fault that takes effect only when a node next starts. */
export function nextStartProbes(selectors: readonly Operand[], scope: Scope): readonly Probe[] {
  const remark = neverTookEffect('a node reads this only as it starts, and no start followed');
  return [counterIncreaseProbe(selectors, scope, ({ life }) => life.incarnation, remark)];
}

/** A probe that succeeds if at least one tick passes while the fault lasts. */
export function tickPassedProbe(lasts: (world: World) => boolean): Probe {
  return {
    on: { tick: lasts },
    lasts,
    otherwise: () => neverTookEffect('no tick passed while it lasted'),
  };
}
