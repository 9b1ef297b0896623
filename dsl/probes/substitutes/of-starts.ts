// Probes that warn if the host blocks a restart, as for a wiped or corrupt disk, which the library then never
// sees.

import type { NodeId } from '../../../core/index.ts';
import type { World, HostView } from '../../../sim/index.ts';
import { namedNodes } from '../../scope/members.ts';
import { requiredPredicates } from '../../conditions/required-predicates.ts';
import type { Run } from '../../context/run.ts';
import { nodesOf, type Scope, ticksOf } from '../../scope/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import type { TestCase } from '../../syntax/test-case.ts';
import type { Probe } from '../probe.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';

/** Warns if the host blocks the start of a selected node, which is due now or after `delay`. */
export function blockedStartProbes(
  selectors: readonly Operand[],
  delay: Operand | null,
  run: Run,
): readonly Probe[] {
  const ticks = delay === null ? 0 : ticksOf(delay, run);
  return selectors
    .flatMap((one) => nodesOf(one, run))
    .map((id) => blockedStartProbe(id, ticks, run));
}

/** Warns if the host blocks the restart at the end of a crash or shutdown with `for N`. */
export function blockedRestartProbes(
  { nodes, duration }: { readonly nodes: readonly Operand[]; readonly duration: Operand | null },
  run: Run,
): readonly Probe[] {
  return duration === null ? [] : blockedStartProbes(nodes, duration, run);
}

/**
 * Warns if the host blocks the start of any stopped node. Not after a random run, which may have damaged any
 * disk.
 */
export function anyBlockedStartProbes(run: Run): readonly Probe[] {
  if (run.state.randomRuns > 0) return [];
  return run.world.nodes
    .filter(({ core }) => core === null)
    .map(({ id }) => blockedStartProbe(id, 0, run));
}

/** Watches the node's next start, which is due within `ticks` ticks from now or from when the node stops. */
function blockedStartProbe(id: NodeId, ticks: number, run: Run): Probe {
  const { incarnation } = run.world.node(id).life;
  const { variables } = run;
  const { now } = run.world;
  const { test } = run.state;
  const state = (world: World): boolean | Remark => {
    const host = world.node(id);
    if (host.life.incarnation === incarnation) return false;
    const hint = blockedStartHint(host);
    if (hint === undefined) return true;
    if (expectedStates(id, test, { world, variables }).includes(host.life.condition)) return true;
    return substitutionRemark(
      `did not start ${host.name}: the host kept the node out, because ${host.life.reason}`,
      hint,
    );
  };
  const lasts = (world: World): boolean => {
    const { core, life } = world.node(id);
    return ticks > 0 && (core !== null || world.now <= Math.max(now, life.since) + ticks);
  };
  return { on: { state }, lasts };
}

/** A hint for a node that the host refuses to start. Undefined for any other node. */
function blockedStartHint({ id, disk, life }: HostView): string | undefined {
  if (life.condition === 'wiped')
    return 'start the cluster `with unsafe rejoin` to run the node on its empty disk';
  if (life.condition === 'fenced') return 'leave the node out of `fencing`';
  if (life.condition !== 'corrupt') return undefined;
  return disk.hasLost
    ? `write \`restart ${id} with shorter log\` to run the node without the lost entries`
    : `no Raft gets a record with a wrong checksum, so expect that with \`check ${id}.state is corrupt\``;
}

/**
 * The states that the test's checks expect of the node. With `check 1.state is wiped`, a blocked start is
 * intended.
 */
function expectedStates(id: NodeId, test: TestCase, scope: Scope): readonly string[] {
  return requiredPredicates(test).flatMap((predicate) => {
    if (predicate.kind !== 'compare') return [];
    const { selector, names, comparison, right } = predicate;
    if (names[0]?.text.toLowerCase() !== 'state' || comparison !== 'is' || right.kind !== 'word')
      return [];
    // A node that did not start has no role, so a check on a role cannot be about it.
    const isRole = selector.kind === 'word' && !/^(?:n\d+|all)$/i.test(selector.text);
    return !isRole && namedNodes(selector, scope).includes(id) ? right.text.toLowerCase() : [];
  });
}
