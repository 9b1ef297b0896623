// Requests that Raft lets a library refuse, although the built-in Raft carries them out. No adapter declares that, so it
// shows only in the answer. A test of the suite that needs such a request is skipped.

import type { Ended, MemberChange } from '../../core/client/index.ts';
import type { NodeId } from '../../core/index.ts';
import type { Lack, World } from '../../sim/index.ts';

/** The thesis (4.2.2) suggests a transfer of leadership before the removal. */
const OWN_REMOVAL: Lack = {
  code: 'refuses-own-removal',
  reason: 'its leader refuses to remove itself',
};

/** The leader of the thesis (3.10) first brings the target up to date. An operator can wait for that as well. */
const LAGGING_TARGET: Lack = {
  code: 'refuses-lagging-target',
  reason: 'its leader refuses to hand over to a follower that is behind',
};

/** What a library lacks if it has refused a request with `error`. Undefined if it had no such reason. */
export function lackBehind(ended: Ended, error: string, world: World): Lack | undefined {
  const { ask } = ended.operation;
  const leader = world.nodes.at(ended.answeredBy)?.core;
  if (world.raft.about.can.has('core') || leader?.role.kind !== 'leader') return undefined;
  if (ask.kind === 'change')
    return error === 'refused' && takesVoteOf(leader.id, ask.change) ? OWN_REMOVAL : undefined;
  if (ask.kind !== 'transfer' || !['refused', 'not-caught-up'].includes(error)) return undefined;
  const target = world.nodes.at(ask.target)?.core;
  return target && target.log.lastIndex < leader.log.lastIndex ? LAGGING_TARGET : undefined;
}

function takesVoteOf(id: NodeId, change: MemberChange): boolean {
  if (change.kind === 'set') return change.joint !== 'leave' && !change.voters.includes(id);
  return ['remove', 'demote', 'replace'].includes(change.kind) && change.node === id;
}
