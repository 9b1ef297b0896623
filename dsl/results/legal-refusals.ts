// Recognizes requests that Raft allows a library to reject, although the built-in Raft accepts them. Adapters
// do not declare this, so it shows only in responses. A suite test that fails after such a rejection is
// skipped.

import type { Ask, Ended, MemberChange, Refusal } from '../../core/client/index.ts';
import type { NodeId } from '../../core/index.ts';
import { isServer, type Lack, type CheckedWorld } from '../../sim/index.ts';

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
  world: CheckedWorld,
): LegalRejection | undefined {
  const leader = world.nodes.at(by)?.core;
  if (reason !== 'refused' || leader?.role.kind !== 'leader') return undefined;
  if (ask.kind === 'change')
    return removesVoter(by, ask.change) ? { by, lack: REJECTS_OWN_REMOVAL } : undefined;
  const target = ask.kind === 'transfer' ? world.nodes.at(ask.target)?.core : undefined;
  const isBehind = (target?.log.lastIndex ?? Infinity) < leader.log.lastIndex;
  return isBehind ? { by, lack: REJECTS_LAGGING_TARGET } : undefined;
}

/** A follower may pass a request on to its leader instead of rejecting it (thesis 6.2). */
const FORWARDS_REQUESTS: Lack = {
  code: 'forwards-requests',
  reason: 'its followers forward requests to the leader',
};

/** Set if a server's follower has confirmed a request while another node leads. */
export function forwardingOf(
  { outcome, answeredBy }: Ended,
  world: CheckedWorld,
): Lack | undefined {
  if (outcome.status !== 'ok' || !isServer(world.raft.about)) return undefined;
  const leaders = world.nodes.filter(({ state }) => state === 'leader');
  const isForwarded = leaders.length > 0 && leaders.every(({ id }) => id !== answeredBy);
  return isForwarded ? FORWARDS_REQUESTS : undefined;
}

/**
 * Whether the rejection still applies. A leader that rejected its own removal may have accepted a retry since.
 */
export function rejectionStillApplies(
  { by, lack }: LegalRejection,
  { nodes }: CheckedWorld,
): boolean {
  const votersOf = ({ core }: CheckedWorld['nodes'][number]) => core?.configuration.voters ?? [];
  const hasBegun = nodes.map(votersOf).some((ids) => ids.length > 0 && !ids.includes(by));
  return lack !== REJECTS_OWN_REMOVAL || !hasBegun;
}

function removesVoter(id: NodeId, change: MemberChange): boolean {
  if (change.kind === 'set') return change.joint !== 'leave' && !change.voters.includes(id);
  return ['remove', 'demote', 'replace'].includes(change.kind) && change.node === id;
}
