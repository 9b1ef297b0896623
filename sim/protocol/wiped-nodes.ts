// A wiped node keeps its id. Until it knows that it was added again, its host suppresses its vote requests.
// This file decides when the host must also stop the node's clock, to avoid failures that a node with a new
// id could not have.

import { awaitsAddition, isVoter, type Node } from '../../core/index.ts';
import { wouldElectItself } from '../index.ts';
import type { MirroredNode } from './mirror/mirror.ts';

/**
 * Whether a wiped node is the sole voter of an old configuration, and so could elect itself only because it
 * kept its id.
 */
export function isFormerSoleVoter(node: MirroredNode): boolean {
  return wouldElectItself(node) && node.configuration !== node.mirror.inventedMembers;
}

/** Whether a wiped node that is not added again yet gets neither ticks nor `campaign` calls. */
export function isWipedNodeFrozen(node: Node): boolean {
  if (!awaitsAddition(node)) return false;
  const mirrored = node as MirroredNode;
  return wouldElectItself(node) ? isFormerSoleVoter(mirrored) : wouldInflateTerm(mirrored);
}

/**
 * Whether a tick could raise a wiped node's term while no leader hears of it, as happens without pre-vote.
 * All ticks can be withheld only from a node that needs them for nothing else, such as check-quorum or its
 * own timers.
 */
function wouldInflateTerm({ id, options, configuration, mirror }: MirroredNode): boolean {
  if (options.preVote || options.checkQuorum) return false;
  if (!isVoter(configuration, id)) return false;
  if (mirror.adapter.about.can.has('timeouts')) return true;
  // A library with its own timers may need ticks to answer a leader, so withhold only a tick that could be a
  // timeout.
  return mirror.unheardTicks + 1 >= options.electionTimeoutTicksMin;
}
