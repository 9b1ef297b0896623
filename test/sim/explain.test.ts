// A failed check gives its reasons: first about the node and the property it reads, and about
// entries only if the check concerns them.

import { describe, expect, it } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import { slow } from '../setup/tier.ts';

const LED = 'cluster of 3\nset 0.leaderTimeout to 0\ntick until 0.state is leader\n';

/** The failure of a test that must fail. */
function failure(text: string): { why: readonly string[]; observed: string; expected: string } {
  const { tests, diagnostics } = parseFile('a.raft', text, { read: () => undefined });
  expect(diagnostics).toEqual([]);
  const [test] = tests;
  if (test === undefined) throw new Error('no test');
  const result = runTest(test);
  if (result.failure === undefined) throw new Error('the test holds');
  return result.failure;
}

function why(text: string): readonly string[] {
  return failure(text).why;
}

describe('a failed check about elections explains', () => {
  it('an unexpected term by who won it, and that nobody has campaigned since', () => {
    expect(why('cluster of 3\ntick until one leader\ncheck leader.term is 2\n')).toEqual([
      'n1 won the first election, of term 1, in tick 18; no other node has campaigned since',
    ]);
  });

  it('an unexpected role by the node’s campaign and why it cannot win, without mentioning commits', () => {
    const parted = `${LED}partition 0 | 1 2\nclient 1 writes x = 5\ntick 30\n`;
    const [first, second, ...rest] = why(`${parted}check 0.state is follower\n`);
    expect(first).toBe(
      'n0’s election timer ran out in tick 31, so it asks for pre-votes for term 2',
    );
    expect(second).toMatchInlineSnapshot(
      `"n0 is a pre-candidate in term 1 with 1 of 2 pre-votes; n1 has been cut off from n0 since tick 5; n2 has been cut off from n0 since tick 5"`,
    );
    expect(rest.join('\n')).toMatchInlineSnapshot(`
      "n0 stepped down in tick 14, because no quorum had answered it for an election timeout
      n1 won the election of term 2 in tick 22; n0 asked for pre-votes for term 2 in tick 31
      n0 has been cut off from n1 since tick 5"
    `);
    expect(rest.join('\n')).not.toContain('commitIndex');
  });

  it('that the scenario itself started a node’s campaign', () => {
    const text = 'cluster of 3\nisolate 0\ntick 2\ncampaign 0\ncheck 0.state is follower\n';
    expect(why(text)[0]).toBe(
      'n0 asks for pre-votes for term 1, as the scenario ordered in tick 2',
    );
  });

  it('a missing vote by an earlier vote, or by the lack of requests', () => {
    expect(why('cluster of 3\ntick 2\ncheck 0.votedFor is 1\n')[0]).toMatchInlineSnapshot(
      `"no node has asked n0 for its vote in term 0"`,
    );
    expect(why(`${LED}check 1.votedFor is 2\n`)).toEqual([
      'n1 gave its vote of term 1 to n0, and a node votes once per term (5.2)',
    ]);
  });

  it('since when a crashed node has been down', () => {
    const text = `${LED}always 0.state is leader\ncrash 0\ntick 5\n`;
    expect(why(text)[0]).toBe('n0 has been down since tick 5 (crashed by the scenario)');
  });

  it('only that no tick has passed, if it fails before the first tick', () => {
    expect(why('cluster of 3\ncheck one leader\n')).toMatchInlineSnapshot(`
      [
        "no tick has passed yet",
      ]
    `);
    expect(why('cluster of 3\ncheck 0.votedFor is 1\n')).toMatchInlineSnapshot(`
      [
        "no tick has passed yet",
      ]
    `);
    expect(why('cluster of 3\ncrash leader\n')).toMatchInlineSnapshot(`
      [
        "no tick has passed yet",
      ]
    `);
  });

  it('only the nodes that violate a condition on several nodes', () => {
    const reasons = why(`${LED}tick 5\ncrash 2\ncheck all.state is not down\n`);
    expect(reasons[0]).toMatchInlineSnapshot(
      `"n2 has been down since tick 10 (crashed by the scenario)"`,
    );
    expect(reasons.join('\n')).not.toContain('n1');
  });

  it('that a read-only peer never campaigns, and when its source last answered', () => {
    const attached = `${LED}attach 3 to 1\ntick 20\n`;
    expect(why(`${attached}check 3.state is follower\n`)[0]).toBe(
      'n3 is a read-only peer, which never campaigns; its source, n1, last answered 1 tick ago',
    );
    expect(
      why(`${attached}cut 1 -> 3\ntick 7\ncheck 3.state is leader\n`)[0],
    ).toMatchInlineSnapshot(
      `"n3 is a read-only peer, which never campaigns; its source, n1, last answered 8 ticks ago"`,
    );
  });

  slow.it.each([
    ...[
      ['state', 'pre-candidate'],
      ['term', '77'],
      ['votedFor', '5'],
      ['leader', '5'],
    ],
    ...[
      ['commitIndex', '77'],
      ['lastIndex', '77'],
      ['config', '{0 5}'],
    ],
  ])('`%s` without printing "undefined", for a node in any role', (property, value) => {
    const setup = [
      ...['cluster of 5 with prevote off', 'campaign 0', 'attach 5 to 1', 'tick 9'],
      ...['crash 2', 'pause 1', 'isolate 3 4', 'tick 30'],
    ];
    for (let node = 0; node < 6; node += 1) {
      const check = `check ${node}.${property} is ${value}`;
      const { why: reasons, observed } = failure([...setup, check, ''].join('\n'));
      expect([...reasons, observed].join('\n')).not.toContain('undefined');
    }
  });
});

describe('a failed check about client writes explains', () => {
  it('a key’s value by its last write, and when that was committed', () => {
    const text = `${LED}client 1 writes x = 5\ntick 5\ncheck stateMachine.x is 6\n`;
    expect(why(text)).toMatchInlineSnapshot(`
      [
        "x was last written by c1.1 (x = 5), entry 2@1, committed in tick 8",
      ]
    `);
  });

  it('that a key was never written, or differs only in upper and lower case', () => {
    const text = `${LED}client 1 writes X = 5\ntick 5\n`;
    expect(why(`${text}check stateMachine.x is 5\n`)).toMatchInlineSnapshot(`
      [
        "no client uses the key \`x\`; write \`check stateMachine.X is 5\` if you meant that",
        "there is a key X, but none called x, because case matters in keys",
      ]
    `);
    expect(why(`${text}check stateMachine.y is 5\n`)).toMatchInlineSnapshot(`
      [
        "y has not been written at n0, whose keys are X",
      ]
    `);
  });

  it('an uncommitted write, by its entry and the nodes that it waits for', () => {
    const text = `${LED}crash 1 2\nclient 1 writes x = 5\ntick 5\ncheck stateMachine.x is 5\n`;
    const reasons = why(text).join('\n');
    expect(reasons).toMatchSnapshot();
  });

  it('which logs contain a command, or that no client sent it', () => {
    expect(why(`${LED}client foo\ntick 9\ncheck 1 has not foo\n`)[0]).toMatchInlineSnapshot(
      `"foo is entry 2@1 on n0, n1 and n2, committed in tick 8"`,
    );
    expect(why(`${LED}check 1 has bar\n`)[0]).toMatchInlineSnapshot(`"no client has sent bar"`);
  });

  it('a commitIndex, by the last commit and what prevents the next one', () => {
    const [first, second] = why(
      `${LED}tick 9\ncrash 1 2\nclient foo\ntick 2\ncheck 0.commitIndex is 2\n`,
    );
    expect(first).toBe(
      'n0 knows that 1@1 is committed, since n0 committed it in tick 7; its log ends at index 2',
    );
    expect(second).toMatchInlineSnapshot(
      `"only 1 of 3 voters is running, but 2 are needed; n1 has been down since tick 14 (crashed by the scenario); n2 has been down since tick 14 (crashed by the scenario)"`,
    );
  });

  it('an unexpected log by naming its last entry', () => {
    expect(why(`${LED}client foo\ntick 9\ncheck 0.log is [1 1 1]\n`)[0]).toBe(
      'n0’s log ends with 2@1 foo, of c0.1',
    );
  });
});

describe('a failed statement explains', () => {
  it('which node answered a request that was expected to fail, and how to prevent the redirect', () => {
    const { observed, why: reasons } = failure(
      `${LED}expect error not-leader: client 1 sends foo\n`,
    );
    expect(observed).toMatchInlineSnapshot(`"c1.1 (foo) succeeded: n0, the leader, answered it"`);
    expect(reasons[0]).toMatchInlineSnapshot(
      `"the client followed a redirect to the leader; to prevent that, write for example \`client 1 sends foo to 2 without redirects\`"`,
    );
  });

  it('that a running node must crash before it can restart', () => {
    expect(why('cluster of 3\nrestart 0\n')).toEqual([
      'n0 never crashed; crash it first: `crash 0`, or write `restart crashed`',
    ]);
    expect(why('cluster of 3\ncrash 0\ntick 3\nrestart 0\ntick\nrestart 0\n')).toEqual([
      'n0 has been running since tick 3; crash it first: `crash 0`, or write `restart crashed`',
    ]);
  });

  it('that the entry to corrupt does not exist, and how to wait for it', () => {
    const { observed, why: reasons } = failure(`${LED}corrupt 1 entry 4\n`);
    expect(observed).toBe('n1’s log is empty');
    expect(reasons).toEqual(['wait for it first: `tick until 1.lastIndex >= 4`']);
  });

  it('why there is no leader, if the statement needs one', () => {
    const { expected, why: reasons } = failure('cluster of 3\ntick 3\ncrash leader\n');
    expect(expected).toMatchInlineSnapshot(`"a leader, or a node by its name"`);
    expect(reasons[0]).toMatchInlineSnapshot(
      `"n0 is a follower in term 0; its election timer is at 3 of 18"`,
    );
  });
});
