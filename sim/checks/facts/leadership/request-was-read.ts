// Infers whether a library has handled its leader's request, from what it does in the call that delivers it.

import { designOf } from '../../../common/declared/design.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { isBlockedByWrite, wasHeldUp } from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * Whether the leader's request that was just delivered must have reset a follower's election timer.
 *
 * - `heard`: the follower has handled the request, so it must reset its timer.
 * - `unread`: the request may wait behind a write, or on its connection behind a lost request.
 * - `rejected`: a library with RPCs may reset its timer only for a request that it accepts, as hashicorp/raft
 *   does. That would be unsafe with leases, which a rejection extends too.
 */
export function leaderRequestOutcome(
  world: CheckedWorld,
  host: HostView,
  node: NodeView,
): 'heard' | 'rejected' | 'unread' {
  if (isBlockedByWrite(world, host)) return 'unread';
  const { out, before, raft } = world;
  const hasAppended = node.log.lastIndex > before.lastIndex && out.install === null;
  if (hasAppended && !wasHeldUp(host, ['storage-error'])) return 'heard';
  let hasAnswered = false;
  for (const { items, count } of [out.messages, out.messagesAfterWrite]) {
    for (let at = 0; at < count; at++) {
      const sent = items[at];
      if (sent.kind === 'append-response' && sent.success) return 'heard';
      hasAnswered ||= sent.kind === 'append-response' || sent.kind === 'snapshot-response';
    }
  }
  if (!hasAnswered) return 'unread';
  return designOf(raft.about).rpcTimeout > 0 && !node.options.leaseReads ? 'rejected' : 'heard';
}
