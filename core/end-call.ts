// What every call that can write, commit or grant a read does last.

import { checkNode } from './check.ts';
import type { Node } from './node.ts';
import type { Output } from './output.ts';

/** Completes the output, and asserts the node's invariants. */
export function endCall(node: Node, out: Output): void {
  if (out.write.needed) out.notePosition(node.currentTerm, node.log.lastIndex, node.log.lastTerm);
  if (node.owesInstall === true) {
    node.owesInstall = false;
    out.install = node.snapshot;
  }
  checkNode(node);
}
