// Requests that Raft lets a library refuse, although the built-in Raft carries them out. No adapter declares that, so it
// shows only in the answers. A test of the suite that fails for want of such a request is skipped.

import type { Ask, MemberChange, Refusal } from '../../../core/client/index.ts';
import type { NodeId } from '../../../core/index.ts';
import type { Lack, World } from '../../../sim/index.ts';

/** What a leader has refused. */
export interface LegalRefusal {
  readonly by: NodeId;
  readonly lack: Lack;
}

/** An operator can transfer leadership first (thesis 4.2.2). */
const OWN_REMOVAL: Lack = {
  code: 'refuses-own-removal',
  reason: 'its leader refuses to remove itself',
};

/** The leader of the thesis (3.10) first brings the target up to date. An operator can wait for that as well. */
const LAGGING_TARGET: Lack = {
  code: 'refuses-lagging-target',
  reason: 'its leader rejects a leadership transfer to a follower that is behind',
};

/** Call it in the tick in which the answer arrives. Undefined if the node had no such reason. */
export function legalRefusalOf(
  ask: Ask,
  by: NodeId,
  { reason }: Refusal,
  world: World,
): LegalRefusal | undefined {
  const leader = world.nodes.at(by)?.core;
  if (reason !== 'refused' || leader?.role.kind !== 'leader') return undefined;
  if (ask.kind === 'change')
    return takesVoteOf(by, ask.change) ? { by, lack: OWN_REMOVAL } : undefined;
  const target = ask.kind === 'transfer' ? world.nodes.at(ask.target)?.core : undefined;
  const isBehind = (target?.log.lastIndex ?? Infinity) < leader.log.lastIndex;
  return isBehind ? { by, lack: LAGGING_TARGET } : undefined;
}

/** Whether the leader has not begun its removal after all. It may have refused only for a while. */
export function stands({ by, lack }: LegalRefusal, { nodes }: World): boolean {
  const votersOf = ({ core }: World['nodes'][number]) => core?.configuration.voters ?? [];
  const hasBegun = nodes.map(votersOf).some((ids) => ids.length > 0 && !ids.includes(by));
  return lack !== OWN_REMOVAL || !hasBegun;
}

function takesVoteOf(id: NodeId, change: MemberChange): boolean {
  if (change.kind === 'set') return change.joint !== 'leave' && !change.voters.includes(id);
  return ['remove', 'demote', 'replace'].includes(change.kind) && change.node === id;
}
