// Which entries a source keeps for a read-only peer that fetches a snapshot. It is the counterpart
// of rejoining.ts: the entries after the snapshot stay while the transfer advances, and then while
// the peer gains on its source or keeps up with it.

import type { FetchRequest, SnapshotPiece } from './messages.ts';
import type { Fetcher, Node } from './node.ts';
import type { LogIndex } from './types.ts';

/** After this many of the longest election timeouts without progress, a peer counts as stuck. */
export const PATIENCE = 20;

/** The highest index that a compaction can remove without harm to a read-only peer. */
export function fetchLimit(node: Node): LogIndex {
  let limit = Infinity;
  for (const fetcher of node.fetchers ?? [])
    if (!isStuck(node, fetcher)) limit = Math.min(limit, fetcher.index);
  return limit;
}

/** Notes a request, and the piece in its response. One that shows no progress buys no time. */
export function noteFetch(node: Node, request: FetchRequest, piece: SnapshotPiece | null): void {
  const { fetchers = [] } = node;
  const known = fetchers.find(({ peer }) => peer === request.from);
  const next =
    piece === null ? afterEntries(node, request, known) : afterPiece(request, piece, known);
  if (next !== undefined) node.fetchers = [...fetchers.filter((one) => one !== known), next];
}

function afterPiece(
  { from: peer }: FetchRequest,
  { index, offset }: SnapshotPiece,
  known: Fetcher | undefined,
): Fetcher | undefined {
  if (known?.index === index && offset <= known.offset) return undefined;
  return { peer, index, offset, lagMin: Number.MAX_SAFE_INTEGER, idleTicks: 0 };
}

function afterEntries(
  { commitIndex, options }: Node,
  { commitIndex: index }: FetchRequest,
  known: Fetcher | undefined,
): Fetcher | undefined {
  if (known === undefined || index < known.index) return undefined;
  const lag = commitIndex - index;
  const keepsUp = index > known.index && lag <= options.batchEntriesMax;
  // A peer that is slower than the load does neither, and so runs out of time.
  const idleTicks = keepsUp || lag < known.lagMin ? 0 : known.idleTicks;
  return { peer: known.peer, index, offset: -1, lagMin: Math.min(lag, known.lagMin), idleTicks };
}

/** One tick. A stuck peer stays on the list while it asks, or its next request would count again. */
export function tickFetchers(node: Node, fetchers: readonly Fetcher[]): void {
  const kept = fetchers
    .filter((one) => !isStuck(node, one) || node.loans?.some(({ to }) => to === one.peer) === true)
    .map((one) => ({ ...one, idleTicks: one.idleTicks + 1 }));
  node.fetchers = kept.length === 0 ? undefined : kept;
}

function isStuck({ options }: Node, { idleTicks }: Fetcher): boolean {
  return idleTicks >= PATIENCE * options.electionTimeoutTicksMax;
}
