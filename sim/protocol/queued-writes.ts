// Advice on two mistakes that adapters make if their library queues writes. Both runs and `check-adapter`
// give it.

import { NOBODY } from '../../core/index.ts';
import type { AdapterOutput } from './messages.ts';

export const LATE_ENTRIES_ADVICE =
  'report each change of the log in `memory` at once, and mark its write `diskOnly`; `host.append` of the JavaScript and asyncio kits does that';

export const IMPLIED_TERM_ADVICE =
  'give every write the `term` and `vote` that the library had saved last when it asked for that write; `host.saveState` or `save_state`, with `host.append`, does that in the JavaScript and asyncio kits';

interface StoredTermAndVote {
  readonly term: number;
  readonly vote: number;
}

/**
 * Whether the `next` write reverts a term or vote that `write` left out, and that was thus `stored` from the
 * status.
 */
export function revertsImpliedTermOrVote(
  write: NonNullable<AdapterOutput['write']>,
  stored: StoredTermAndVote,
  next: StoredTermAndVote,
): boolean {
  if (next.term < stored.term) return write.term === undefined;
  const isChanged = next.term === stored.term && next.vote !== stored.vote;
  return isChanged && stored.vote !== NOBODY && write.vote === undefined;
}
