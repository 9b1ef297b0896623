// While a write blocks, a status may be from before the call. The node may already follow a newer leader
// then, and replace entries for it. Whether it does shows only when the call has ended.

import type { NodeId, Term } from '../../../../core/index.ts';
import type { Server } from '../../../server/server.ts';
import { isBlocked, isHeldUp } from '../../hold-ups.ts';
import type { Breach, Check } from '../../rule.ts';
import type { Exemption } from '../../waivers.ts';
import type { SafetyChecker } from '../checker.ts';

export const STORES_NEWER_TERM: Exemption = {
  when: 'a newer leader’s request has reached the node, which stores a newer term than its status shows',
  still: 'its status shows a newer term once its writes have ended',
};

/** What a node has broken, unless it has left `term` by the end of its writes. */
export interface DeferredBreach {
  readonly id: NodeId;
  readonly term: Term;
  readonly code: string;
  readonly breach: Breach;
}

/** Defers a breach if a request of a newer leader has reached the node. Returns whether one has. */
export function deferForNewerLeader({ ledger }: Check, deferred: DeferredBreach): boolean {
  if (ledger.newestLeaderTerm[deferred.id] <= deferred.term) return false;
  ledger.deferred = [...ledger.deferred, deferred];
  return true;
}

/** The term on a node's disk once all of its writes are durable, including that of the present call. */
export function writtenTerm({ world }: Check, { core, disk }: Server): Term {
  return (core && world.raft.library?.stored(core).currentTerm) ?? disk.term;
}

/** Judges the nodes whose writes have ended, before the next message can bring them a newer term. */
export function judgeDeferred(checker: SafetyChecker): void {
  const { world, rules, deferred } = checker;
  const waits = (one: Server): boolean => isHeldUp(world, one, ['write']) || isBlocked(world, one);
  checker.deferred = deferred.filter(({ id }) => waits(world.nodes[id]));
  for (const one of deferred) {
    if (checker.deferred.includes(one) || world.nodes[one.id].core?.currentTerm !== one.term)
      continue;
    rules.named(one.code)?.fail(one.id, one.breach);
  }
}
