// What a view says about a log, if it is read during a write or after several messages.

import { expect, it } from 'vitest';
import type { Call } from '../../sim/protocol/index.ts';
import { LogHistory } from '../../sim/protocol/server/history.ts';
import { ServerMemoryTracker } from '../../sim/protocol/server/memory.ts';
import type { DerivedOutput } from '../../sim/protocol/server/output.ts';
import { ViewedMembers } from '../../sim/protocol/server/members.ts';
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
    members: undefined,
  };
}

function nodeWith(terms: number[]) {
  const start = { id: 0, members: { voters: [0, 1, 2] }, entries: [] } as unknown as Call<'start'>;
  const memory = new ServerMemoryTracker(start, { hasSessions: false, membersCountOnAppend: true });
  memory.update(viewOf(terms, 1), false, false, {});
  return memory;
}

it('keeps the learners and the joint configuration of an entry, also through a restart', () => {
  const members = { voters: [1, 3], outgoing: [0, 1, 2], learners: [4] };
  const node = nodeWith([]);
  const items = [{ term: 1, members: () => members }];
  node.update({ ...viewOf([], 0), items }, false, false, {});
  const { entry } = node.log.last;
  expect(entry.members).toEqual(members);
  const start = { id: 0, members: { voters: [0] }, entries: [entry] } as unknown as Call<'start'>;
  const semantics = { hasSessions: false, membersCountOnAppend: true };
  expect(new ServerMemoryTracker(start, semantics).log.last.members).toEqual(members);
});

it('lets a configuration differ from the log’s only during a write, or while the server awaits I/O', () => {
  const semantics = { hasSessions: false, membersCountOnAppend: true };
  const viewed = new ViewedMembers(nodeWith([1]), { semantics, reportsMembers: true }, 4);
  const members = { voters: [0, 1] };
  const reportAt = (ticks: number, isWriting: boolean) => {
    const out: DerivedOutput = {};
    viewed.report({ ...viewOf([1], 1), members }, isWriting, ticks, out);
    return out.status?.members;
  };
  const early = [reportAt(0, true), reportAt(9, true), reportAt(10, false), reportAt(13, false)];
  expect(early.filter(Boolean)).toEqual([]);
  expect(reportAt(14, false)).toEqual(members);
});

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

it.each([
  [undefined, 3],
  [3, 3],
  [4, 4],
])(
  'takes no-ops that seem shifted by a compaction, if it confirms index %s: up to %i',
  (index, last) => {
    const follower = nodeWith([3, 3, 3]);
    follower.noteSent([
      index === undefined ? undefined : { kind: 'append-response', term: 3, index },
    ]);
    const compacted = { ...viewOf([3, 3, 3], 1), snapshotIndex: 1, snapshotTerm: 3, logStart: 2 };
    follower.update(compacted, true, false, {});
    expect(follower.log.last.index).toBe(last);
  },
);

it('explains a late snapshot after it has heard a node that restarted from a newer one', () => {
  const { last } = nodeWith([1, 3, 3]).log;
  const semantics = { hasSessions: false, membersCountOnAppend: true };
  const follower = nodeWith([1]);
  follower.noteHistory(last);
  follower.noteHistory(LogHistory.beginning(last.members, semantics, last.toSnapshot()));
  const installed = { ...viewOf([], 2), snapshotIndex: 2, snapshotTerm: 3, logStart: 3 };
  follower.update(installed, false, false, {});
  expect(follower.log.last.entry).toMatchObject({ index: 2, term: 3 });
});

const APPEND = { kind: 'append-request', term: 3, index: 1, entries: 2 } as const;
const HEARTBEAT = { ...APPEND, index: 3, entries: 0 };
const SNAPSHOT = { kind: 'snapshot-request', term: 3, index: 3 } as const;

it.each([
  ['installed', [SNAPSHOT, HEARTBEAT]],
  ['taken', [APPEND, HEARTBEAT]],
])('tells that a snapshot was %s, although a heartbeat came during its write', (how, requests) => {
  const follower = nodeWith([1]);
  follower.noteHistory(nodeWith([1, 3, 3]).log.last);
  for (const request of requests) follower.noteLeader(1, 3, request);
  const out: DerivedOutput = {};
  const view = { ...viewOf([], 3), snapshotIndex: 3, snapshotTerm: 3, logStart: 4 };
  follower.update(view, false, false, out);
  expect(out.memory?.[0].snapshot === undefined ? 'taken' : 'installed').toBe(how);
});
