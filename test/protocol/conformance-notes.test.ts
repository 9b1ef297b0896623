// Conformance checks of subtle mistakes, and broken rules that are only notes.

import { describe, expect, test } from 'vitest';
import {
  type Call,
  checkConformance,
  connectionTo,
  type HelloAnswer,
} from '../../sim/protocol/index.ts';
import type { Switch } from '../../tools/designs/raft/index.ts';
import { changing, type Habit, libraryWith } from '../designs/habits.ts';
import { slow } from '../setup/tier.ts';

/** `habit` is called once for each process. */
function endOf(
  name: string,
  habit: () => Habit,
  hello: Partial<HelloAnswer> = {},
  switches: Switch[] = [],
): string {
  const open = () => connectionTo(() => libraryWith([habit()], switches, hello));
  const [{ outcome, noteReason }] = checkConformance(open(), name, undefined, open);
  return noteReason ?? outcome;
}

const usual = (): Habit => (inner) => inner;

/** Seeds follow from a counter that only the first nodes of a process move. */
function warmsUp(): Habit {
  let starts = 0;
  return (inner) => (call) =>
    inner(call.call === 'start' ? { ...call, seed: call.seed + Math.min(3, starts++) } : call);
}

function roundsTimersUp(): Habit {
  return (inner) => (call) => {
    if (call.call !== 'start') return inner(call);
    const electionTimeoutTicksMin = call.options.electionTimeoutTicksMin + 1;
    return inner({ ...call, options: { ...call.options, electionTimeoutTicksMin } });
  };
}

/** A follower asks its leader, which answers at once. Only the kinds of the messages matter here. */
function forwardsReads(isLabelled: boolean): Habit {
  return (inner, { id }) => {
    let leader = -1;
    const send = (kind: 'read-request' | 'read-response', to: number, request: string) => ({
      messages: [
        {
          kind: isLabelled ? kind : ('other' as const),
          term: 0,
          to,
          body: `${kind} ${id} ${request}`,
        },
      ],
    });
    return (call) => {
      if (call.call === 'read' && leader !== id) return send('read-request', leader, call.request);
      const [kind, from, request] = bodyOf(call).split(' ');
      if (kind === 'read-request') return send('read-response', Number(from), request);
      if (kind === 'read-response') return { reads: [{ request, index: 2 }] };
      const output = inner(call);
      leader = output.status?.leader ?? leader;
      return output;
    };
  };
}

function bodyOf(call: Call): string {
  return call.call === 'step' && typeof call.body === 'string' ? call.body : '';
}

slow.test.each([
  ['a new process', usual, warmsUp],
  ['timeouts that are close together', usual, roundsTimersUp],
  ['a read at a follower', () => forwardsReads(true), () => forwardsReads(false)],
])('the conformance check "%s" fails a faulty adapter', (name, correct, wrong) => {
  expect([endOf(name, correct), endOf(name, wrong)]).toEqual(['passed', 'failed']);
});

describe('a pre-vote that is granted to a shorter log', () => {
  const ignoresLogs = (): Habit => (inner) => (call) => {
    const isAsked = call.call === 'step' && JSON.stringify(call.body).includes('pre-vote-request');
    return inner(
      isAsked
        ? { ...call, body: { ...(call.body as object), last: { index: 99, term: 99 } } }
        : call,
    );
  };
  const endWith = (habit: () => Habit, hello = {}): string =>
    endOf('what messages say', habit, hello, ['always-pre-vote']);

  test('fails the conformance check only at a `failOn` level where it would fail a run', () => {
    expect(endWith(ignoresLogs)).toBe('because runs only warn of `pre-vote-for-shorter-log`');
    expect(endWith(ignoresLogs, { failOn: 'convention' })).toBe('failed');
  });

  test('is not confused with a rejection that lacks `refused`, which always fails the check', () => {
    const hides = changing(({ messages = [], messagesAfterWrite = [] }) => {
      for (const message of [...messages, ...messagesAfterWrite]) delete message.refused;
    });
    expect(endWith(() => hides)).toBe('failed');
  });
});

test('a library that uses configurations on apply fails conformance if it declares `append`', () => {
  // Its leader commits no change without the new voters, because it hears nothing from a removed node.
  const ignoresRemoved =
    (): Habit =>
    (inner, { members }) => {
      let removed: number[] = [];
      return (call) => {
        if (call.call === 'change')
          removed = members.voters.filter((id) => !call.members.voters.includes(id));
        const isIgnored =
          call.call === 'step' && removed.includes((call.body as { from: number }).from);
        return isIgnored ? {} : inner(call);
      };
    };
  const endWith = (configuration: 'append' | 'apply'): string =>
    endOf('contract.configuration', ignoresRemoved, { contract: { configuration } }, [
      'members-on-apply',
    ]);
  expect([endWith('apply'), endWith('append')]).toEqual(['passed', 'failed']);
});
