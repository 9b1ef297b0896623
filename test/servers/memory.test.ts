// A view that is read during a write may show a shorter log for two reasons.

import { expect, it } from 'vitest';
import type { Call } from '../../sim/protocol/index.ts';
import { ServerMemoryTracker } from '../../sim/protocol/server/memory.ts';
import type { ServerView } from '../../sim/protocol/server/views.ts';

function viewOf(terms: number[], commit: number): ServerView {
  return {
    role: 'follower',
    term: 3,
    vote: -1,
    commit,
    applied: undefined,
    snapshotIndex: 0,
    snapshotTerm: undefined,
    logStart: 1,
    items: terms.map((term) => ({ term })),
    store: undefined,
  };
}

function nodeWith(terms: number[]) {
  const start = { id: 0, members: { voters: [0, 1, 2] }, entries: [] } as unknown as Call<'start'>;
  const memory = new ServerMemoryTracker(start, { hasSessions: false, membersCountOnAppend: true });
  memory.update(viewOf(terms, 1), false, false, {});
  return memory;
}

it('takes a log whose stale tail was replaced and committed in one step', () => {
  const follower = nodeWith([1, 1, 1, 1, 1]);
  follower.noteHistory(nodeWith([1, 3, 3]).log.last);
  follower.update(viewOf([1, 3, 3], 3), true, false, {});
  expect(follower.log.last.entry).toMatchObject({ index: 3, term: 3 });
});

it('ignores a log that is cut for a snapshot, until its first index has moved too', () => {
  const follower = nodeWith([1, 1, 3, 3, 3]);
  follower.noteHistory(follower.log.last);
  follower.update(viewOf([3, 3, 3], 2), true, false, {});
  expect(follower.log.last.entry).toMatchObject({ index: 5, term: 3 });
});
