// What counts of a view while a goroutine is paused in the middle of an update.

import { expect, it } from 'vitest';
import type { Call } from '../../sim/protocol/index.ts';
import type { KitOutput, KitView } from '../../sim/protocol/schema/server.ts';
import { type ServerProcess, ViewedNode } from '../../sim/protocol/server/viewed-node.ts';
import { RPCS } from './kit.ts';

const LEADER = { role: 'leader', term: 1, vote: '0', commit: 0, kept: 0, log: [] };
const paused = (waits: boolean) => [{ place: 'setTerm/1', where: 'raft.go:9', waits }];

function nodeWith(raft: KitView): ViewedNode {
  const server = { reads: 'log', functions: [], ids: [['0'], ['1'], ['2']], rpcs: RPCS };
  const semantics = { hasSessions: false, membersCountOnAppend: true };
  const options = { electionTimeoutTicksMin: 10 };
  const start = { id: 0, members: { voters: [0, 1, 2] }, entries: [], options };
  const node = new ViewedNode(
    { server, semantics, reportsMembers: false } as unknown as ServerProcess,
    start as unknown as Call<'start'>,
  );
  node.derive({ raft });
  return node;
}

function heartbeat(term: number): KitOutput {
  const fields = JSON.stringify({ term, index: 0, logTerm: 0, entries: [], commit: 0 });
  const rpc = { id: '1', name: 'append', fields };
  return { messages: [{ kind: 'other', to: 1, term: 0, body: '', rpc }] };
}

it.each([{ vote: '' }, { term: 2 }, { log: [{ term: 2 }] }])(
  'half of an update, %j, counts only once its goroutine goes on',
  (half) => {
    const node = nodeWith(LEADER);
    const during = [{ raft: { ...LEADER, ...half }, paused: paused(true) }, heartbeat(1)];
    for (const output of during) {
      const { status, memory } = node.derive(output);
      expect(status).toBeUndefined();
      expect(memory).toBeUndefined();
    }
    const raft = { ...LEADER, role: 'follower', term: 2, vote: '' };
    const { status } = node.derive({ raft, paused: paused(false) });
    expect(status).toMatchObject({ role: 'follower', term: 2 });
  },
);

it('half of an update counts if it is still there after the pause', () => {
  const node = nodeWith(LEADER);
  node.derive({ raft: { ...LEADER, term: 2 }, paused: paused(true) });
  expect(node.derive({ paused: paused(false) }).status).toMatchObject({ role: 'leader', term: 2 });
});

it('half of an update counts at once if another goroutine acts on it', () => {
  const node = nodeWith(LEADER);
  node.derive({ raft: { ...LEADER, term: 2 }, paused: paused(true) });
  expect(node.derive(heartbeat(2)).status).toMatchObject({ role: 'leader', term: 2 });
});

it('a vote for the next term does not count in the old one, even if the node acts', () => {
  const voter = { ...LEADER, role: 'follower', vote: '1' };
  const node = nodeWith(voter);
  const raft = { ...voter, role: 'candidate', vote: '0' };
  const answers = [{ request: '1' }];
  expect(node.derive({ raft, answers, paused: paused(true) }).status).toBeUndefined();
});

it('a goroutine that is paused between updates hides nothing', () => {
  const node = nodeWith(LEADER);
  node.derive({ paused: paused(true) });
  const raft = { ...LEADER, role: 'follower', term: 2, vote: '' };
  expect(node.derive({ raft }).status).toMatchObject({ role: 'follower', term: 2 });
});

it('a store may lag during a pause, but not long after it', () => {
  const value = '_1_x_c1r1_';
  const node = nodeWith({ ...LEADER, commit: 1, log: [{ term: 1, value }], store: {} });
  const faultsAfter = (ticks: number, output: KitOutput) => {
    node.countTicks(ticks);
    return (node.derive(output).notices ?? []).filter(({ kind }) => kind === 'view-fault');
  };
  expect(faultsAfter(0, { paused: paused(true) })).toEqual([]);
  expect(faultsAfter(50, {})).toEqual([]);
  expect(faultsAfter(0, { paused: paused(false) })).toEqual([]);
  expect(faultsAfter(20, {})).toMatchObject([{ fault: { rule: 'store-differs' } }]);
});
