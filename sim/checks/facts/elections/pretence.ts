// A node that sends a leader's requests although it does not lead, as a late goroutine of a deposed leader may.

import type { Term } from '../../../../core/index.ts';
import { isOutside } from '../../../common/declared/model.ts';
import type { Server } from '../../../server/server.ts';
import type { World } from '../../../world.ts';
import { isInBlockedCall } from '../../design.ts';
import type { Breach } from '../../rule.ts';
import type { CheckedWorld } from '../ledger.ts';

/** Whether a node that acts as the leader of a term is known not to take itself for that. */
export function isPretending(world: CheckedWorld, server: Server, term: Term): boolean {
  const { core } = server;
  if (world.edition?.namesFalseLeaders !== true || core?.currentTerm !== term) return false;
  // A write that is always instant cannot hide a role.
  const isHidden = isInBlockedCall(world, server) && !isOutside(world.raft.about, 'disk-faults');
  return core.role.kind !== 'leader' && !isHidden;
}

/** Undefined if the node may take itself for the leader of the term. `why` is a clause that says why it is not. */
export function pretenceOf(
  world: World,
  server: Server,
  term: Term,
  why: string,
): Breach | undefined {
  const { name, core } = server;
  if (core === null || !isPretending(world, server, term)) return undefined;
  const role = core.role.kind;
  return {
    facts: ['sender-does-not-lead'],
    headline: 'Node sends as a leader, but does not lead',
    message: `${name} sends a leader’s request with term ${term}, although it is a ${role} and ${why}`,
    expected: `only the leader of term ${term} sends entries, heartbeats or snapshots with that term`,
    observed: `the ${role} ${name} sends one`,
  };
}
