// On a disk without latency, a node that answers each `written` with another write never lets the tick end.

import { AdapterFailure } from '../connection.ts';
import type { MirroredNode } from './mirror.ts';

/** Writes that may follow each other without another call. Each takes a level of the stack. */
const WRITES_IN_ROW_MAX = 500;

/** Errors: throws at the limit, unless the node is storing its leader's entries, and the disk `canWait` for the next tick. */
export function countWriteInRow(node: MirroredNode, canWait: boolean): void {
  const { id, mirror, currentTerm, log, role } = node;
  if (mirror.writesInRow === 0) {
    mirror.termOfFirstWrite = currentTerm;
    mirror.indexOfFirstWrite = log.lastIndex;
  }
  mirror.writesInRow += 1;
  if (mirror.writesInRow < WRITES_IN_ROW_MAX) return;
  const seen = `n${id} answers \`written\` with another write ${WRITES_IN_ROW_MAX} times in a row`;
  // A write that the adapter reports again and again can raise the term once. More terms point to
  // an election loop in the library.
  if (currentTerm > mirror.termOfFirstWrite + 1) {
    const message = `${seen}, and goes from term ${mirror.termOfFirstWrite} to ${currentTerm} while no time passes: look for an election that starts again without waiting for its timeout`;
    throw new AdapterFailure('unclear', message);
  }
  const isCatchingUp =
    role.kind !== 'leader' &&
    log.lastIndex > mirror.indexOfFirstWrite + 1 &&
    log.lastIndex <= mirror.offeredIndex;
  if (!isCatchingUp || !canWait)
    throw new AdapterFailure('unclear', `${seen}: report each write once`);
  mirror.writesInRow = 0;
  mirror.delaysWrite = true;
}
