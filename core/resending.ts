// When a leader believes that much data was lost. A small heartbeat can overtake a large message,
// and its response then says that the data is missing. A copy for each such response would delay
// the next message, which would get even more copies. So the data must stay missing for a while,
// and twice as long before each further copy.

import { type Entry, entrySize } from './entry.ts';
import type { Leader, Node } from './node.ts';
import type { NodeId } from './types.ts';

/** A message up to this size is cheap enough to repeat at once. */
const SMALL = 4096;
/** The longest wait, in the longest election timeouts. */
const WAIT_MAX = 10;

export function isCostly(data: readonly Entry[] | number): boolean {
  if (typeof data === 'number') return data > SMALL;
  return data.reduce((size, entry) => size + entrySize(entry), 0) > SMALL;
}

/** Notes that a peer has nothing after `place`. Returns whether it is time to send that again. */
export function isLost({ options }: Node, leader: Leader, peer: NodeId, place: string): boolean {
  const gaps = (leader.gaps ??= []);
  const known = gaps[peer];
  const isSame = known?.place === place;
  if (isSame && leader.ticks < known.sinceTick + known.waitTicks) return false;
  const longest = WAIT_MAX * options.electionTimeoutTicksMax;
  const waitTicks = isSame
    ? Math.min(2 * known.waitTicks, longest)
    : options.electionTimeoutTicksMin;
  gaps[peer] = { place, sinceTick: leader.ticks, waitTicks };
  return isSame;
}
