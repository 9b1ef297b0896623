// A library that waits for its disk obeys `campaign … by force` later. That is no disruption.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';

/** The built-in Raft, changed to delay each `campaign` call until its next message, and then to campaign by force. */
function late(): (call: Call) => unknown {
  const answer = answerer();
  let order: Call<'campaign'> | undefined;
  return (call) => {
    if (call.call === 'hello') {
      const hello = answer(call) as HelloAnswer;
      return { ...hello, can: hello.can.filter((name) => name !== 'concurrent-writes') };
    }
    if (call.call === 'campaign') order = call;
    if (call.call === 'campaign') return {};
    if (call.call !== 'step' || call.node !== order?.node) return answer(call);
    const due = { ...order, force: true };
    order = undefined;
    return answer(due);
  };
}

test.each([
  ['campaign 1 by force', undefined],
  ['campaign 1', 'no-disruption'],
])(
  'a forced campaign that a blocking write delays is legal only if the scenario forced it: `%s` (violation: %s)',
  (order, property) => {
    const lines = `cluster of 3; elect 0; tick 10; disk 1 slow 2; client a; tick until 1 has a; ${order}; tick 20`;
    const [one] = parseFile('a', lines.replaceAll('; ', '\n')).tests;
    const { failure } = runTest(one, { raft: new Adapter(() => connectionTo(late)) });
    expect(failure?.finding?.property ?? failure?.message).toBe(property);
  },
);
