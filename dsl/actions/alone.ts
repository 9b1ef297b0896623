// `check … recover alone`: whether some nodes can elect a leader and commit while all other nodes are frozen.

import {
  notCheckedGap,
  recordStallExemption,
  endpointNames,
  checkIsolatedQuorum,
  mergeNonFatalFindings,
  type World,
} from '../../sim/index.ts';
import { verdictOf } from '../results/classify.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { nodesOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';

/**
 * Runs `check … recover alone` on a copy of the world, so the run and its hash do not change. A failure goes
 * into the run's outcome. A problem is only returned if the selector matches no node.
 */
export function checkRecoveryAlone(nodes: Operand, run: Run): Problem | undefined {
  const { world, place, outcome } = run;
  const ids = nodesOf(nodes, run);
  if (ids.length === 0) return noMatchProblem(nodes, run);
  if (!world.checker.checks('convergence')) return undefined;
  const {
    state,
    world: copy,
    ticks,
    reason,
    reasons = [],
    excuse: exemption,
    cause,
  } = checkIsolatedQuorum(world, ids);
  mergeNonFatalFindings(world, copy);
  const names = endpointNames(ids);
  const isOne = ids.length === 1;
  world.remark('note', `recovery of ${names} alone: ${state}`);
  if (exemption !== undefined) world.noteGap(notCheckedGap('recover-alone', exemption, reason));
  // If the copy's final check has run, it has already counted the exemption, and turned `convergence` off.
  if (exemption !== undefined && copy.checker.checks('convergence'))
    recordStallExemption(world, exemption);
  if (state === 'impossible' && !outcome.notes.addSkipped(place, reason)) {
    const note = `cannot check whether ${names} ${isOne ? 'recovers' : 'recover'} alone: ${reason}`;
    world.notes.addOnce(note);
  }
  if (state === 'stalled') {
    const message = `${names} cannot recover alone within ${ticks} ticks${frozenText(world, ids)}`;
    const expected = `one leader, and a new write that ${names} ${isOne ? 'applies' : 'apply'}`;
    const problem = { message, expected, observed: reason, why: reasons, ...cause };
    outcome.violate('stalled', 'convergence', problem, { place, world: copy });
  }
  const { violation } = copy;
  if (state === 'violated' && violation !== undefined) {
    const { property } = violation;
    const message = `when ${names} ${isOne ? 'recovers' : 'recover'} alone, ${violation.message}`;
    const verdict = verdictOf(violation, world);
    outcome.violate(verdict, property, { ...violation, message }, { place, world: copy });
  }
  return undefined;
}

function frozenText(world: World, ids: readonly number[]): string {
  const frozen = world.nodes.filter(
    ({ id, life }) => !ids.includes(id) && life.condition !== 'absent',
  );
  if (frozen.length === 0) return '';
  const names = endpointNames(frozen.map(({ id }) => id));
  return ` while ${names} ${frozen.length === 1 ? 'is' : 'are'} frozen`;
}
