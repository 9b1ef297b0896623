// Recognizes requests that Raft allows a library to reject, although the built-in Raft accepts them. Adapters
// do not declare this, so it shows only in responses. A suite test that fails after such a rejection is
// skipped.

import type { Ask, MemberChange, Refusal } from '../../../core/client/index.ts';
import type { NodeId } from '../../../core/index.ts';
import type { Lack, World } from '../../../sim/index.ts';

/** A rejection that Raft allows: the leader that sent it, and the reason to give for skipping the test. */
export interface LegalRejection {
  readonly by: NodeId;
  readonly lack: Lack;
}

/** A leader may reject its own removal, because the operator can transfer leadership first (thesis 4.2.2). */
const REJECTS_OWN_REMOVAL: Lack = {
  code: 'refuses-own-removal',
  reason: 'its leader refuses to remove itself',
};

/**
 * A leader may reject a transfer to a lagging follower. In the thesis (3.10), the leader first brings the
 * target up to date, but the operator can wait for that instead.
 */
const REJECTS_LAGGING_TARGET: Lack = {
  code: 'refuses-lagging-target',
  reason: 'its leader rejects a leadership transfer to a follower that is behind',
};

/**
 * Classifies a rejection as legal, or returns undefined. Reads the nodes' state, so call it in the response's
 * tick.
 */
export function legalRejectionOf(
  ask: Ask,
  by: NodeId,
  { reason }: Refusal,
  world: World,
): LegalRejection | undefined {
  const leader = world.nodes.at(by)?.core;
  if (reason !== 'refused' || leader?.role.kind !== 'leader') return undefined;
  if (ask.kind === 'change')
    return removesVoter(by, ask.change) ? { by, lack: REJECTS_OWN_REMOVAL } : undefined;
  const target = ask.kind === 'transfer' ? world.nodes.at(ask.target)?.core : undefined;
  const isBehind = (target?.log.lastIndex ?? Infinity) < leader.log.lastIndex;
  return isBehind ? { by, lack: REJECTS_LAGGING_TARGET } : undefined;
}

/**
 * Whether the rejection still applies. A leader that rejected its own removal may have accepted a retry since.
 */
export function rejectionStillApplies({ by, lack }: LegalRejection, { nodes }: World): boolean {
  const votersOf = ({ core }: World['nodes'][number]) => core?.configuration.voters ?? [];
  const hasBegun = nodes.map(votersOf).some((ids) => ids.length > 0 && !ids.includes(by));
  return lack !== REJECTS_OWN_REMOVAL || !hasBegun;
}

function removesVoter(id: NodeId, change: MemberChange): boolean {
  if (change.kind === 'set') return change.joint !== 'leave' && !change.voters.includes(id);
  return ['remove', 'demote', 'replace'].includes(change.kind) && change.node === id;
}
