// In the built-in Raft, followers respect their leader's lease, and a candidate stops campaigning while its disk is full.

import { describe, expect, it } from 'vitest';
import { run } from '../dsl/helpers.ts';

const LED = `cluster of 3 with leaseReads on, preVote off
campaign 0
settle
tick 3
client 1 writes x = 1
tick 6
`;

function expectPass(text: string): void {
  const { verdict, failure, notes } = run(text);
  expect([verdict, failure?.message, notes]).toEqual(['passed', undefined, []]);
}

describe('while the leader’s lease is valid', () => {
  it('a follower refuses to forget its leader', () => {
    const { verdict, failure } = run(`edition 0.6\n${LED}isolate 0\nforget leader 1`);
    expect(verdict).toBe('failed');
    expect(failure?.message).toMatchInlineSnapshot(
      `"this cannot be done with n1: the lease of its leader may count on it; turn \`leaseReads\` off, or use \`campaign … by force\`"`,
    );
  });

  it.each([
    ['campaigns', 'campaign 1 2\nsettle\ncampaign 2'],
    ['short timers', 'set {1 2}.leaderTimeout to 0\ntick 1\nset 2.leaderTimeout to 0\ntick 1'],
  ])('%s on the followers do not elect another leader', (_what, orders) => {
    expectPass(`edition 0.6\n${LED}isolate 0\n${orders}\nsettle\ncheck 2.state is not leader`);
  });

  it('a candidate counts its own vote only once the lease has ended', () => {
    expectPass(`edition 0.6\n${LED}set 1.leaderTimeout to 500
cut 0 <-> 1
tick 15
isolate 0
campaign 2
settle
check 1.votedFor is 2 and 2.state is candidate
set 2.leaderTimeout to 500
tick 10
check 2.state is leader`);
  });

  it('a follower that learns a higher term from a late rejection still helps elect no other leader', () => {
    expectPass(`cluster of 3 with leaseReads on, preVote off
hold vote-request from 1
campaign 1
campaign 0
settle
set 2.leaderTimeout to 500
tick 5
cut 0 <-> 2
tick 15
isolate 0
campaign 2
hold vote-request from 2
deliver vote-request from 1 to 2
settle
check 1.term is 2
deliver vote-request from 2 to 1
settle
check 2.state is not leader`);
  });
});

it.each(['on', 'off'])(
  'a candidate with a full disk stops raising its term, and wins once the disk works, with preVote %s',
  (preVote) => {
    expectPass(`cluster of 1 with preVote ${preVote}
disk 0 full
tick 2000
check 0.term <= 8
disk 0 works
eventually 0.state is leader`);
  },
);
