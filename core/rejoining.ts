// Which entries a leader keeps for a peer that gets a snapshot. If the log is compacted during the
// transfer, the peer needs another snapshot afterwards, and under load it may never catch up. So
// the entries after the snapshot stay while the transfer advances, and then while the peer gains on
// the leader, measured in rounds as in thesis section 4.2.1.

import { fetchLimit, PATIENCE } from './fetchers.ts';
import type { Leader, Node, Rejoin, SendSnapshot } from './node.ts';
import type { LogIndex, NodeId } from './types.ts';

/** The highest index that `compactLog` can remove without harm to a peer. Infinity if any. */
export function compactionLimit(node: Node): LogIndex {
  const { role } = node;
  let limit = fetchLimit(node);
  if (role.kind !== 'leader' || role.rejoins === undefined) return limit;
  for (const peer of role.targets) {
    const progress = role.peers[peer];
    if (progress === undefined || !isRejoining(role, peer)) continue;
    const has = progress.flow === 'snapshot' ? progress.snapshot.index : role.matchIndex[peer];
    limit = Math.min(limit, has ?? 0);
  }
  return limit;
}

/** Whether the log is kept for this peer. */
export function isRejoining({ rejoins, ticks }: Leader, peer: NodeId): boolean {
  return ticks < (rejoins?.[peer]?.untilTick ?? 0);
}

/** Notes a response during a transfer. One that shows no progress buys no time. */
export function noteTransfer(
  node: Node,
  leader: Leader,
  peer: NodeId,
  { snapshot, offset }: SendSnapshot,
): void {
  const rejoins = (leader.rejoins ??= []);
  const known = rejoins[peer];
  const isSame = known?.target === snapshot.index;
  if (isSame && offset <= known.offset) return;
  const sinceTick = isSame ? known.sinceTick : leader.ticks;
  const untilTick = leader.ticks + patienceOf(node);
  rejoins[peer] = { target: snapshot.index, offset, sinceTick, untilTick };
}

/** One tick: each peer that has ended a round has caught up, or begins the next. */
export function tickRejoins(node: Node, leader: Leader, rejoins: (Rejoin | undefined)[]): void {
  for (let peer = 0; peer < rejoins.length; peer++) {
    const rejoin = rejoins[peer];
    if (rejoin !== undefined) rejoins[peer] = afterTick(node, leader, peer, rejoin);
  }
}

function afterTick(node: Node, leader: Leader, peer: NodeId, rejoin: Rejoin): Rejoin | undefined {
  const progress = leader.peers[peer];
  if (progress === undefined) return undefined;
  if (progress.flow === 'snapshot' || (leader.matchIndex[peer] ?? 0) < rejoin.target) return rejoin;
  const lasted = leader.ticks - rejoin.sinceTick;
  const isFast = lasted < node.options.electionTimeoutTicksMin;
  const hasCaughtUp = isFast && (leader.nextIndex[peer] ?? 1) > node.commitIndex;
  if (hasCaughtUp || !isRejoining(leader, peer)) return undefined;
  // A peer that is slower than the load needs longer for each round, and so runs out of time.
  const untilTick = leader.ticks + Math.max(patienceOf(node), lasted);
  return { target: node.commitIndex, offset: -1, sinceTick: leader.ticks, untilTick };
}

function patienceOf({ options }: Node): number {
  return PATIENCE * options.electionTimeoutTicksMax;
}
