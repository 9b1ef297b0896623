// Each conformance check catches the mistake that it is for. The faulty adapters are correct ones
// whose calls or answers are altered.

import { describe, expect, test } from 'vitest';
import type { AdapterOutput, Call, TickAnswer } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';
import { type Answer, answering, failuresOf, type Mistake, starting } from './mistakes.ts';
import { sampleOf } from '../setup/sweep.ts';

let starts = 0;

const MISTAKES: Readonly<Record<string, readonly [mistake: string, Mistake]>> = {
  'a node starts': [
    'leaves out the status at the start',
    answering((output, { call }) => {
      if (call === 'start') delete output.status;
    }),
  ],
  'quiet ticks': [
    'has a clock that is twice as fast',
    (answer) => (call) => {
      if (call.call !== 'tick') return answer(call);
      const answered = answer({ ...call, count: 2 * call.count }) as TickAnswer;
      return { ...answered, ticks: Math.ceil(answered.ticks / 2) };
    },
  ],
  'the first tick with output': [
    'goes on after the first output',
    (answer) => (call) => {
      if (call.call !== 'tick') return answer(call);
      let output;
      for (let ticks = 0; ticks < call.count; ticks++) output = answer({ ...call, count: 1 });
      return Object.assign(output as object, { ticks: call.count });
    },
  ],
  'the same calls twice': [
    'has random numbers of its own',
    starting(() => ({ seed: (starts += 7919) })),
  ],
  'different seeds': ['ignores the seed', starting(() => ({ seed: 1 }))],
  'a candidate’s own vote': [
    'does not write its vote',
    answering((output) => {
      if (output.write?.entries?.length === 0) delete output.write;
    }),
  ],
  'a vote': ['does not wait for its writes', answering(sendAtOnce)],
  'a slow disk': ['does not wait for its writes', answering(sendAtOnce)],
  'an election timeout of 0': [
    'ignores `timeout`',
    (answer) => (call) => (call.call === 'timeout' ? {} : answer(call)),
  ],
  'a campaign': [
    'ignores `campaign`',
    (answer) => (call) => (call.call === 'campaign' ? {} : answer(call)),
  ],
  'an election': [
    'does not report the leader',
    answering(({ status }) => {
      if (status !== undefined) status.leader = -1;
    }),
  ],
  'messages that are late or arrive twice': [
    'applies entries again if a message arrives again',
    (answer) => {
      const applied = new Map<string, unknown>();
      return answering((output, call) => {
        const key = JSON.stringify(call);
        if (call.call === 'step' && applied.has(key)) output.committed = applied.get(key) as [];
        else if (output.committed !== undefined) applied.set(key, output.committed);
      })(answer);
    },
  ],
  'a lost write': ['continues with a log of its own after a restart', keepingLog],
  'a restart': ['applies nothing again after a restart', keepingStateMachine],
  'a log on the disk': ['forgets its log', starting(() => ({ entries: [] }))],
  'a vote before a restart': ['forgets its vote', starting(() => ({ vote: -1 }))],
  'what messages say': [
    'does not say that a response is a refusal',
    answering(({ messagesAfterWrite = [] }) => {
      for (const message of messagesAfterWrite) delete message.refused;
    }),
  ],
  commands: [
    'trims commands',
    (answer) => (call) =>
      answer(call.call === 'propose' ? { ...call, data: call.data.trim() } : call),
  ],
  'a command for a follower': [
    'does not say that it refuses',
    answering((output) => {
      delete output.refused;
    }),
  ],
  'replaced entries': [
    'reports only entries that make the log longer',
    (answer) => {
      const lengths = new Map<number, number>();
      return answering(({ write }, call) => {
        if (write?.entries === undefined || !('node' in call)) return;
        const length = lengths.get(call.node) ?? 0;
        write.entries = write.entries.filter(({ index }) => index > length);
        lengths.set(call.node, Math.max(length, write.entries.at(-1)?.index ?? 0));
      })(answer);
    },
  ],
};

function sendAtOnce(output: AdapterOutput): void {
  const { messages = [], messagesAfterWrite = [] } = output;
  output.messages = [...messages, ...messagesAfterWrite];
  delete output.messagesAfterWrite;
}

/** An adapter that takes the log at the last `write` for the one on the disk. */
function keepingLog(answer: Answer): Answer {
  const ids = new Map<number, number>();
  const logs = new Map<number, Call<'start'>['entries']>();
  const spied = answering(({ write }, call) => {
    if (!('node' in call) || write?.entries === undefined) return;
    const id = ids.get(call.node) ?? 0;
    const [first] = write.entries;
    const kept = (logs.get(id) ?? []).filter(({ index }) => index < (first?.index ?? Infinity));
    logs.set(id, [...kept, ...write.entries]);
  })(answer);
  return (call) => {
    if (call.call !== 'start') return spied(call);
    ids.set(call.node, call.id);
    if (call.entries.length === 0) logs.delete(call.id);
    return spied({ ...call, entries: logs.get(call.id) ?? call.entries });
  };
}

/** An adapter that hands out only entries after those that were committed before the restart. */
function keepingStateMachine(answer: Answer): Answer {
  const applied = new Map<number, number>();
  return answering((output, call) => {
    if (call.call === 'start') applied.set(call.node, call.commit);
    if (!('node' in call) || output.committed === undefined) return;
    const before = applied.get(call.node) ?? 0;
    output.committed = output.committed.filter(({ index }) => index > before);
  })(answer);
}

test('a correct adapter passes all conformance checks', () => {
  expect(failuresOf(createAdapter)).toEqual([]);
});

test('the conformance check "different seeds" accepts a fixed first election timeout', () => {
  const withFirstTimeout =
    (answer: Answer): Answer =>
    (call) => {
      const output = answer(call);
      if (call.call === 'start') answer({ call: 'timeout', node: call.node, ticks: 12 });
      return output;
    };
  expect(failuresOf(() => withFirstTimeout(createAdapter()))).not.toContain('different seeds');
});

describe.each(sampleOf(Object.entries(MISTAKES), 3))(
  'the conformance check "%s"',
  (name, [what, mistake]) => {
    test(`notices an adapter that ${what}`, () => {
      expect(failuresOf(() => mistake(createAdapter()))).toContain(name);
    });
  },
);
