// Mistakes with snapshots and members, which the small implementation in JavaScript does not have. So
// etcd's raft makes them, once `npm run adapters` has built it.

import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Call } from '../../sim/protocol/index.ts';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { type Answer, answering, failuresOf, type Mistake } from './mistakes.ts';

const PROGRAM = 'adapters/bin/etcd-3.7.0';

const MISTAKES: Readonly<Record<string, readonly [mistake: string, Mistake]>> = {
  'a snapshot for a follower': [
    'changes the data of a snapshot',
    answering(({ write }) => {
      if (write?.snapshot !== undefined) write.snapshot.data += ' ';
    }),
  ],
  'a lost snapshot': [
    'does not tell the library that a snapshot was lost',
    (answer) => (call) => (call.call === 'delivered' ? {} : answer(call)),
  ],
  'an old snapshot': ['installs every snapshot that arrives', installingAll],
  'a log without entries': [
    'ignores the snapshot at the start',
    (answer) => (call) => {
      if (call.call !== 'start') return answer(call);
      const { snapshot: _, ...rest } = call;
      return answer({ ...rest, commit: 0 });
    },
  ],
  'a snapshot for a new member': [
    'keeps the first snapshot',
    (answer) => {
      const known = new Set<number>();
      return (call) => {
        if (call.call !== 'snapshot') return answer(call);
        if (known.has(call.node)) return {};
        known.add(call.node);
        return answer(call);
      };
    },
  ],
  'a new member': [
    'does not report members',
    answering(({ committed = [] }) => {
      for (const entry of committed) delete entry.members;
    }),
  ],
  'a removed member': [
    'never removes a member',
    changing(({ voters, ...rest }) => ({ ...rest, voters: [...new Set([...voters, 0, 1])] })),
  ],
  'a learner': [
    'makes learners voters, and reports them as learners',
    (answer) =>
      answering(({ committed = [] }) => {
        for (const { members } of committed) {
          if (members === undefined || !members.voters.includes(3)) continue;
          members.voters = [0, 1, 2];
          members.learners = [3];
        }
      })(changing(({ voters, learners = [] }) => ({ voters: [...voters, ...learners] }))(answer)),
  ],
  'several changes in one step': [
    'changes one member at most',
    changing(({ voters }) => ({ voters: [...new Set([0, 1, 2, voters.at(-1) ?? 0])] })),
  ],
  'a read': [
    'confirms reads by itself',
    (answer) => (call) =>
      call.call === 'read' ? { reads: [{ request: call.request, index: 99 }] } : answer(call),
  ],
  'a leadership transfer': [
    'ignores `transfer`',
    (answer) => (call) => (call.call === 'transfer' ? {} : answer(call)),
  ],
};

function changing(
  change: (members: Call<'change'>['members']) => Call<'change'>['members'],
): Mistake {
  return (answer) => (call) =>
    answer(call.call === 'change' ? { ...call, members: change(call.members) } : call);
}

/** Starts a node again from a snapshot whenever that arrives. */
function installingAll(answer: Answer): Answer {
  const starts = new Map<number, Call<'start'>>();
  const installed = new Map<string, Call<'start'>>();
  const spied = answering(({ write }, call) => {
    if (call.call === 'start') starts.set(call.node, call);
    const started = 'node' in call ? starts.get(call.node) : undefined;
    const snapshot = write?.snapshot;
    if (started === undefined || snapshot === undefined) return;
    const { index, term, members } = snapshot;
    const disk = { term, members, snapshot, commit: index, entries: [] };
    installed.set(JSON.stringify(call), { ...started, ...disk });
  })(answer);
  return (call) => {
    const start = installed.get(JSON.stringify(call));
    if (start === undefined) return spied(call);
    answer({ call: 'stop', node: start.node });
    return answer(start);
  };
}

describe.skipIf(!existsSync(PROGRAM)).each(Object.entries(MISTAKES))(
  'the conformance check "%s"',
  (name, [what, mistake]) => {
    test(`notices an adapter that ${what}`, () => {
      const adapter = new AdapterProcess([PROGRAM], 30_000);
      const failures = failuresOf(() => mistake((call) => adapter.call(call)));
      adapter.end();
      expect(failures).toContain(name);
    });
  },
);
