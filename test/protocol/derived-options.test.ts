// A heartbeat that follows from the election timeout changes with it.

import { expect, test } from 'vitest';
import { Adapter, type Call, connectionTo, type HelloAnswer } from '../../sim/protocol/index.ts';
import { run } from '../dsl/helpers.ts';
import { answerer } from './core-adapter.ts';

function create() {
  const answer = answerer();
  return (call: Call) => {
    if (call.call !== 'hello') return answer(call);
    const hello = answer(call) as HelloAnswer;
    return { ...hello, contract: { ...hello.contract, heartbeatsPerTimeout: 5 } };
  };
}

test.each([
  ['set 0.electionTimeout to 5..10\ncheck 0.heartbeat is 1 and 1.heartbeat is 8', 'passed'],
  ['set 0.heartbeat to 3', 'skipped'],
])(
  'a derived heartbeat interval follows the election timeout, and cannot be set directly: %s',
  (lines, outcome) => {
    const raft = new Adapter(() => connectionTo(create));
    const text = `cluster of 3 with electionTimeout 40..80\n${lines}`;
    const { verdict, skipped } = run(text, { raft });
    expect(verdict).toBe(outcome);
    expect(skipped?.reason).toMatchSnapshot();
  },
);
