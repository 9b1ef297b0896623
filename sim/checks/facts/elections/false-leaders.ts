// Detects a node that sends a leader's requests although it does not lead, as a deposed leader's leftover
// goroutine may.

import type { Term } from '../../../../core/index.ts';
import { isOutsideFaultModel } from '../../../common/declared/model.ts';
import { isInBlockedCall } from '../../design.ts';
import type { Breach } from '../../rule.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';

/**
 * Whether a node that acts as the leader of `term` is known, by its own status, to have another role in that
 * term.
 */
export function sendsAsLeaderInOtherRole(world: CheckedWorld, host: HostView, term: Term): boolean {
  const { core } = host;
  if (core?.currentTerm !== term) return false;
  // A blocking write may hide the leader role, unless this implementation's writes never take time.
  const isHidden =
    isInBlockedCall(world, host) && !isOutsideFaultModel(world.raft.about, 'disk-faults');
  return core.role.kind !== 'leader' && !isHidden;
}

/**
 * The violation for a node that sends as a leader although it has another role; otherwise undefined. `why` is
 * a clause that says why the node cannot be the leader.
 */
export function falseLeaderBreach(
  world: CheckedWorld,
  host: HostView,
  term: Term,
  why: string,
): Breach | undefined {
  const { name, core } = host;
  if (core === null || !sendsAsLeaderInOtherRole(world, host, term)) return undefined;
  const role = core.role.kind;
  return {
    facts: ['sender-does-not-lead'],
    headline: 'Node sends as a leader, but does not lead',
    message: `${name} sends a leader’s request with term ${term}, although it is a ${role} and ${why}`,
    expected: `only the leader of term ${term} sends entries, heartbeats or snapshots with that term`,
    observed: `the ${role} ${name} sends one`,
  };
}
