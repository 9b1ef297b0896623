// Defers violations that a stale status may explain. During a blocking write, a node's status may be from
// before the call, although the node already follows a newer leader.

import type { NodeId, Term } from '../../../../core/index.ts';
import { isBlocked, isHeldUp } from '../../hold-ups.ts';
import type { Breach, Check } from '../../rule.ts';
import type { Exemption } from '../../waivers.ts';
import type { SafetyChecker } from '../checker.ts';
import type { HostView } from '../../../state/view.ts';

/**
 * A node can seem to replace entries in its old term:
 *
 * 1. n0 leads term 1 in a minority, and n1 has acknowledged its entry 2@1.
 * 2. n2 wins term 2. Its AppendEntries with 2@2 is the first that n0 or n1 hears of that term.
 * 3. The receiver writes term 2 and replaces the entry. While the write blocks, its status still shows term
 *    1.
 * 4. The write ends, and the status shows term 2. If it did not, the deferred violation would be reported.
 */
export const STORING_NEWER_TERM_EXEMPTION: Exemption = {
  when: 'a newer leader’s request has reached the node, which stores a newer term than its status shows',
  still: 'its status shows a newer term once its writes have ended',
};

/** A violation that is reported only if the node is still in `term` when its writes have ended. */
export interface DeferredBreach {
  readonly id: NodeId;
  readonly term: Term;
  readonly code: string;
  readonly breach: Breach;
}

/** Defers a violation if a newer leader's request has reached the node. Returns whether it was deferred. */
export function deferForNewerLeader({ ledger }: Check, deferred: DeferredBreach): boolean {
  if (ledger.newestLeaderTerm[deferred.id] <= deferred.term) return false;
  ledger.deferred = [...ledger.deferred, deferred];
  return true;
}

/** The term on a node's disk once all of its writes are durable, including that of the present call. */
export function termAfterPendingWrites({ world }: Check, { core, disk }: HostView): Term {
  return (core && world.raft.library?.stored(core).currentTerm) ?? disk.term;
}

/**
 * Reports or drops the deferred violations of nodes whose writes have ended. It runs before each delivery,
 * which could bring a node a newer term.
 */
export function resolveDeferredBreaches(checker: SafetyChecker): void {
  const { world, rules, deferred } = checker;
  const waits = (one: HostView): boolean =>
    isHeldUp(world, one, ['write']) || isBlocked(world, one);
  checker.deferred = deferred.filter(({ id }) => waits(world.nodes[id]));
  for (const one of deferred) {
    if (checker.deferred.includes(one) || world.nodes[one.id].core?.currentTerm !== one.term)
      continue;
    rules.named(one.code)?.fail(one.id, one.breach);
  }
}
