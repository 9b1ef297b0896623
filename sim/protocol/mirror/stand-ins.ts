// Lists where a node's mirror shows an assumption of the host, and not what the library has reported.

import { awaitsAddition } from '../../../core/index.ts';
import type { StandIns } from '../../index.ts';
import type { MirroredNode } from './mirror.ts';

export function standInsOf(node: MirroredNode): StandIns {
  const { mirror, remote, log } = node;
  const { logStart } = mirror;
  // The answer to `timeout` or `configure` stays queued until the node's next call.
  const unread = remote.waiting.findLast(({ status }) => status !== undefined)?.status;
  const isKnown = mirror.hasLog && (mirror.hasReportedCommit || unread !== undefined);
  const commitIndex = unread?.commit ?? mirror.reportedCommit;
  return {
    commitIndex: isKnown && commitIndex !== node.commitIndex ? commitIndex : undefined,
    members: mirror.assumedMembers,
    reportedMembers: mirror.reportedMembers,
    logStart: logStart !== null && log.baseIndex < logStart.agreesAt ? logStart.cause : undefined,
    isHeldBack: mirror.wasHeldBack && awaitsAddition(node),
    refusedStepDown: mirror.refusedStepDown,
  };
}
