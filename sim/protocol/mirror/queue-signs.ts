// Signs that an adapter reports queued writes wrongly. A bug of the library could give the same answers, so
// they change no verdict: a later failure only points at the adapter first.

import type { AdapterOutput } from '../messages.ts';
import {
  IMPLIED_TERM_ADVICE,
  LATE_ENTRIES_ADVICE,
  revertsImpliedTermOrVote,
} from '../queued-writes.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * Flags a write that reverts the term or vote which the previous write took from the status. Call it before
 * `mirror.stored` is updated.
 */
export function flagRevertedTerm(
  node: MirroredNode,
  write: NonNullable<AdapterOutput['write']>,
): void {
  const { id, mirror } = node;
  const { lastWrite } = mirror;
  mirror.lastWrite = write;
  if (lastWrite === undefined || !mirror.hasLog) return;
  const stored = { term: mirror.stored.currentTerm, vote: mirror.stored.votedFor };
  const { term = node.currentTerm, vote = node.votedFor } = write;
  // If the term or vote of the status itself has gone back, the library is to blame, and not the
  // adapter.
  const isOld = term < node.currentTerm || vote !== node.votedFor;
  if (!isOld || !revertsImpliedTermOrVote(lastWrite, stored, { term, vote })) return;
  mirror.notify({
    kind: 'adapter-sign',
    seen: `n${id} began to write an older term or vote than its write before, which had none and so stored that of the status`,
    advice: IMPLIED_TERM_ADVICE,
  });
}

/**
 * Flags a node that sends or applies an entry which its adapter has not reported yet. Call it after the
 * mirror's log is updated.
 */
export function flagUnreportedEntries(
  { id, mirror, log }: MirroredNode,
  output: AdapterOutput,
): void {
  // An answer with a write is skipped, because its messages may have been sent before that write
  // shortened the log.
  const isWaiting = output.write === undefined && mirror.writesAsked > mirror.writesDurable;
  if (!mirror.hasLog || !isWaiting) return;
  let last = output.committed?.at(-1)?.index ?? 0;
  for (const { kind, index = 0, entries = 0 } of output.messages ?? [])
    if (kind === 'append-request') last = Math.max(last, index + entries);
  if (last <= log.lastIndex) return;
  mirror.notify({
    kind: 'adapter-sign',
    seen: `n${id} used entry ${last} during a write, when the adapter had reported its log only up to ${log.lastIndex}`,
    advice: LATE_ENTRIES_ADVICE,
  });
}
