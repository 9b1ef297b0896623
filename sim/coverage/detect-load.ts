// Detects the coverage points of a healthy, busy cluster.

import type { WorldView } from '../state/view.ts';
import type { ObservedCall } from './call.ts';

/** A cluster is busy when this many requests wait for an answer. */
const BUSY_REQUESTS = 3;

/** Detects commits, transfers, promotions and reads under load, after a call into a node. */
export function coverProgressUnderLoad({
  world,
  core,
  before,
  out,
  message,
  reach,
}: ObservedCall): void {
  const commits = before.role === 'leader' && core.commitIndex > before.commitIndex;
  const takesOver = message?.kind === 'timeout-now' && core.currentTerm > before.term;
  const promotes =
    before.role === 'leader' &&
    before.configuration.learners.some((id) => core.configuration.voters.includes(id));
  const reads = out.reads.count > 0 && out.reads.items[0].ok;
  if (!(commits || takesOver || promotes || reads) || !isHealthyAndBusy(world)) return;
  if (commits) reach('commit-under-load');
  if (takesOver) reach('transfer-under-load');
  if (promotes) reach('promotion-under-load');
  if (reads) reach('read-under-load');
}

function isHealthyAndBusy({ network, nodes, clients, now }: WorldView): boolean {
  if (!network.isReliable || network.latencyMin === network.latencyMax) return false;
  const waiting = [...clients.values()].filter(({ outstanding }) => outstanding !== null);
  return waiting.length >= BUSY_REQUESTS && nodes.every((host) => host.isHealthySince(now));
}
