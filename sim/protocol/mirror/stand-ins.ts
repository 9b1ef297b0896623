// What the mirror of a node shows although its library has not reported it.

import { awaitsAddition } from '../../../core/index.ts';
import type { StandIns } from '../../index.ts';
import type { MirroredNode } from './mirror.ts';

export function standInsOf(node: MirroredNode): StandIns {
  const { mirror, remote, log } = node;
  const { logStart } = mirror;
  // With version 1, the answer to `start` is not handed out before the node's next call.
  const unread = remote.waiting.findLast(({ status }) => status !== undefined)?.status;
  const isKnown = mirror.hasLog && (mirror.hasReportedCommit || unread !== undefined);
  const commitIndex = unread?.commit ?? mirror.reportedCommit;
  return {
    commitIndex: isKnown && commitIndex !== node.commitIndex ? commitIndex : undefined,
    members: mirror.assumedMembers,
    logStart: logStart !== null && log.baseIndex < logStart.agreesAt ? logStart.cause : undefined,
    isHeldBack: mirror.wasHeldBack && awaitsAddition(node),
    hasGuessedRejection: mirror.hasGuessedRejection,
    refusedStepDown: mirror.refusedStepDown,
  };
}
