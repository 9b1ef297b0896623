// A node that was wiped keeps its number. Until it knows that it was added again, its host keeps its
// requests for votes back, and must not let that do harm that a node with a new name could not suffer.

import { awaitsAddition, isVoter, type Node } from '../../core/index.ts';
import { wouldElectItself } from '../index.ts';
import type { MirroredNode } from './mirror/mirror.ts';

/** Whether such a node would win with its own vote, which it could not with a new name. */
export function isFormerSoleVoter(node: MirroredNode): boolean {
  return wouldElectItself(node) && node.configuration !== node.mirror.inventedMembers;
}

/** Whether such a node gets neither ticks nor orders to campaign. */
export function standsStill(node: Node): boolean {
  if (!awaitsAddition(node)) return false;
  const mirrored = node as MirroredNode;
  return wouldElectItself(node) ? isFormerSoleVoter(mirrored) : wouldRunAhead(mirrored);
}

/**
 * Without pre-vote, its term would rise while no leader hears of it. Only a node without check-quorum
 * or timers of its own needs its time for nothing else. Runs with version 1 of the protocol stay as they were.
 */
function wouldRunAhead({ id, options, configuration, mirror }: MirroredNode): boolean {
  const { about, hello } = mirror.adapter;
  if (options.preVote || options.checkQuorum || hello.protocol === 1) return false;
  if (!isVoter(configuration, id)) return false;
  if (about.can.has('timeouts')) return true;
  // Any other node may need time to answer a leader, so it gets all ticks but that of a timeout.
  return hello.protocol >= 3 && mirror.unheardTicks + 1 >= options.electionTimeoutTicksMin;
}
