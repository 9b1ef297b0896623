// Rules that are newer than version 1 of the protocol do not misread its adapters.

import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type AdapterOutput, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { createAdapter } from '../../tools/kits/javascript-adapter.ts';

const [SCENARIO] = parseFile(
  'a.raft',
  `no convergence
cluster of 3
campaign 0
settle
hold append-request from 0 to 2
tick 4
campaign 1
settle
crash 2
restart 2
deliver append-request from 0 to 2
`,
).tests;

const STATUS = { role: 'follower', term: 2, vote: 1, leader: -1, commit: 1 } as const;

/** n2 restarts in term 2 with a commit index, and gives `answer` to a heartbeat of term 1. */
function runWith(answer: AdapterOutput) {
  const create = () => {
    const usual = createAdapter() as (call: Call) => object;
    let restarted = -1;
    return (call: Call): unknown => {
      if (call.call === 'hello') return { ...usual(call), failOn: undefined, protocol: 1 };
      if (call.call === 'step' && call.node === restarted) return answer;
      if (call.call !== 'start' || call.term === 0) return usual(call);
      restarted = call.node;
      return { ...usual(call), status: STATUS, committed: call.entries.slice(0, 1) };
    };
  };
  return runTest(SCENARIO, { raft: new Adapter(() => connectionTo(create)) });
}

const RESPONSE = { kind: 'append-response', to: 0, term: 2, index: 1, body: {} } as const;

test.each<[string, AdapterOutput]>([
  ['ignores', {}],
  ['repeats its status after', { status: STATUS }],
  ['rejects', { messages: [{ ...RESPONSE, refused: true }] }],
])('a restarted node that %s a request of an earlier term passes', (_, answer) => {
  const { verdict, failure } = runWith(answer);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

test.each<[string, AdapterOutput]>([
  ['commits', { status: { ...STATUS, commit: 2 } }],
  ['appends', { write: { entries: [{ index: 3, term: 2, kind: 'no-op' }] } }],
  ['acknowledges', { messages: [RESPONSE] }],
])(
  'a restarted node that %s on a request of an earlier term violates `old-leader-obeyed`',
  (_, answer) => {
    expect(runWith(answer).failure?.finding?.rule).toBe('old-leader-obeyed');
  },
);

test.each([
  ['0.5', 1, 'not-leader'],
  ['0.6', 1, 'refused'],
  ['0.5', 2, 'refused'],
])(
  'edition %s, protocol %i: a read that is rejected during a disk write gets the error %s',
  (edition, protocol, error) => {
    const create = () => {
      const usual = createAdapter() as (call: Call) => object;
      return (call: Call): unknown => {
        if (call.call === 'hello')
          return { ...usual(call), failOn: undefined, protocol, can: ['campaign', 'reads'] };
        return call.call === 'read' ? { refused: 'no leader', write: {} } : usual(call);
      };
    };
    const text = `edition ${edition}
no convergence
cluster of 3
campaign 0
settle
expect error ${error}: client 1 reads x from 0 without redirects
`;
    const raft = new Adapter(() => connectionTo(create));
    expect(runTest(parseFile('a.raft', text).tests[0], { raft }).verdict).toBe('passed');
  },
);

test.each([
  ['0.5', 1, 'passed'],
  ['0.6', 1, 'failed'],
  ['0.5', 2, 'failed'],
])(
  'edition %s, protocol %i: `check event vote-refused` on an ignored vote request has %s',
  (edition, protocol, verdict) => {
    const create = () => {
      const usual = createAdapter() as (call: Call) => object;
      return (call: Call): unknown => {
        if (call.call === 'hello') return { ...usual(call), failOn: undefined, protocol };
        return call.call === 'step' ? {} : usual(call);
      };
    };
    const text = `edition ${edition}\nno convergence\ncluster of 3\ncampaign 0\nsettle\ncheck event vote-refused on 1\n`;
    const raft = new Adapter(() => connectionTo(create));
    expect(runTest(parseFile('a.raft', text).tests[0], { raft }).verdict).toBe(verdict);
  },
);
