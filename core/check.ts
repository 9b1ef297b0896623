// The invariants of a single node. They hold after every call of the core, so every call ends by
// checking them.

import { assert } from './assert.ts';
import type { Node } from './node.ts';
import { NOBODY } from './types.ts';

/** Asserts the invariants of a node. The cost does not depend on the length of the log. */
export function checkNode(node: Node): void {
  if (!isPlainlySound(node)) assertEach(node);
}

/** `assertEach` in one condition, for the roles that make nearly all calls. */
function isPlainlySound(node: Node): boolean {
  const { log, currentTerm, commitIndex, handedOutIndex } = node;
  return (
    log.lastTerm <= currentTerm &&
    commitIndex <= log.lastIndex &&
    commitIndex >= log.baseIndex &&
    handedOutIndex <= commitIndex &&
    node.lastApplied <= handedOutIndex &&
    node.stableIndex <= log.lastIndex &&
    node.stableTerm <= currentTerm &&
    node.role.kind === (node.leaderId === node.id ? 'leader' : 'follower')
  );
}

function assertEach(node: Node): void {
  const { log, role, currentTerm, commitIndex, handedOutIndex, lastApplied, leaderId } = node;
  const { stableIndex, stableTerm } = node;
  assert(log.lastTerm <= currentTerm, 'no entry has a term above the node’s', log.lastTerm);
  assert(commitIndex <= log.lastIndex, 'committed entries are in the log', commitIndex);
  assert(commitIndex >= log.baseIndex, 'a snapshot covers only committed entries', commitIndex);
  const committed = Math.max(commitIndex, node.appliedAtStart ?? 0);
  assert(handedOutIndex <= committed, 'only committed entries are handed out', handedOutIndex);
  assert(lastApplied <= handedOutIndex, 'only entries handed out are applied', lastApplied);
  assert(stableIndex <= log.lastIndex, 'durable entries are in the log', stableIndex);
  assert(stableTerm <= currentTerm, 'the durable term is not above the node’s', stableTerm);
  switch (role.kind) {
    case 'leader':
      assert(leaderId === node.id, 'a leader names itself as leader', leaderId);
      break;
    case 'candidate':
      assert(node.votedFor === node.id, 'a candidate voted for itself', node.votedFor);
      assert(leaderId === NOBODY, 'a candidate has no leader', leaderId);
      break;
    case 'pre-candidate':
      assert(leaderId === NOBODY, 'a pre-candidate has no leader', leaderId);
      break;
    default:
      assert(leaderId !== node.id, 'only a leader names itself as leader', leaderId);
  }
}
