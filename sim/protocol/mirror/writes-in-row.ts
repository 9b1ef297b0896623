// On a disk without latency, a node that answers each `written` with another write never lets the tick end.

import { AdapterFailure } from '../connection.ts';
import type { Mirror, MirroredNode } from './mirror.ts';

/**
 * The most consecutive writes without any other call. The host confirms them recursively, so each takes stack
 * space.
 */
const WRITES_IN_ROW_MAX = 500;

/**
 * The limit on consecutive writes with `unseenSyncs`, where writes cannot be delayed, but take no stack
 * space. One request may bring hundreds of entries, each with several writes.
 */
const UNSEEN_WRITES_MAX = 10_000;

/** How many writes a node may need for each call or tick that it has queued. */
const WRITES_PER_INPUT = 20;

/**
 * Resets the count of consecutive writes at a call or a tick, and adds that input to the backlog of a node
 * that is writing. Inputs during the forced delay at the limit do not count, so endless writes use up the
 * backlog.
 */
export function countInput(mirror: Mirror): void {
  mirror.writesInRow = 0;
  if (mirror.writes.length === 0) mirror.backlog = 0;
  else if (!mirror.delaysWrite) mirror.backlog += 1;
}

/**
 * Counts a write that answers `written`. At the limit, the write is delayed by a tick if the disk `canWait`,
 * and the node is working off a backlog or storing its leader's entries.
 * Errors: throws an `AdapterFailure` at the limit in any other case.
 */
export function countWriteInRow(node: MirroredNode, canWait: boolean): void {
  const { id, mirror, currentTerm, log, role } = node;
  if (mirror.writesInRow === 0) {
    mirror.termOfFirstWrite = currentTerm;
    mirror.indexOfFirstWrite = log.lastIndex;
  }
  mirror.writesInRow += 1;
  if (mirror.writesInRow < WRITES_IN_ROW_MAX) return;
  const raisesTerms = currentTerm > mirror.termOfFirstWrite + 1;
  if (!canWait && !raisesTerms && mirror.writesInRow < UNSEEN_WRITES_MAX) return;
  mirror.backlog -= WRITES_IN_ROW_MAX / WRITES_PER_INPUT;
  if (mirror.backlog >= 0 && canWait) return delayWrite(mirror);
  mirror.backlog = 0;
  const seen = `n${id} answers \`written\` with another write ${mirror.writesInRow} times in a row`;
  // A write that the adapter reports again and again can raise the term once. More terms point to
  // an election loop in the library.
  if (raisesTerms) {
    const message = `${seen}, and goes from term ${mirror.termOfFirstWrite} to ${currentTerm} while no time passes: look for an election that starts again without waiting for its timeout`;
    throw endlessWrites(message);
  }
  const isCatchingUp =
    role.kind !== 'leader' &&
    log.lastIndex > mirror.indexOfFirstWrite + 1 &&
    log.lastIndex <= mirror.offeredIndex;
  if (!isCatchingUp || !canWait) throw endlessWrites(`${seen}: report each write once`);
  delayWrite(mirror);
}

function delayWrite(mirror: Mirror): void {
  mirror.writesInRow = 0;
  mirror.delaysWrite = true;
}

function endlessWrites(message: string): AdapterFailure {
  return Object.assign(new AdapterFailure('unclear', message), {
    headline: 'Too many writes in a row',
  });
}
