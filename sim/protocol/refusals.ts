// A library rejects requests with free text. This file infers a reason code, such as `not-leader`, from the
// node's state.

import { isJoint, isVoter, type Members, type Node, type NodeId } from '../../core/index.ts';

export function refusalOf({ role, leaderId }: Node, why: string) {
  if (role.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: leaderId } as const;
  if (role.transfer === null) return { ok: false, reason: 'refused', why } as const;
  return { ok: false, reason: 'transfer-in-progress', target: role.transfer.target } as const;
}

export function changeRefusalOf(node: Node, target: Members, why: string) {
  const { log, commitIndex, currentTerm, configurationIndex: index } = node;
  const refusal = refusalOf(node, why);
  if (refusal.reason === 'not-leader') return refusal;
  if (target.joint === 'leave' && !isMembershipChanging(node))
    return { ok: false, reason: 'no-change' } as const;
  if (isMembershipChanging(node))
    return { ok: false, reason: 'change-in-progress', index } as const;
  if (target.voters.length === 0) return { ok: false, reason: 'no-voters' } as const;
  if (refusal.reason !== 'refused' || log.termAt(commitIndex) === currentTerm) return refusal;
  return { ok: false, reason: 'no-commit-in-term' } as const;
}

/** Whether the configuration is joint, or the log has a configuration entry that is not applied yet. */
export function isMembershipChanging({ configuration, log, handedOutIndex }: Node): boolean {
  if (isJoint(configuration)) return true;
  return log.entriesFrom(handedOutIndex + 1).some(({ kind }) => kind === 'configuration');
}

/** The rejection for a leadership transfer to the leader itself or to a non-voter; otherwise undefined. */
export function impossibleTransfer({ id, role, configuration }: Node, to: NodeId) {
  if (role.kind !== 'leader') return undefined;
  if (to === id) return { ok: false, reason: 'leads-already' } as const;
  return isVoter(configuration, to) ? undefined : ({ ok: false, reason: 'not-a-voter' } as const);
}
