// With mapped terms, a TimeoutNow of an earlier leader can begin a term that is higher than the
// present leader's. Voters heed that campaign, as they heed every transfer.

import { expect, test } from 'vitest';
import { createDesign } from '../../tools/designs/designs.ts';
import { edited } from './planted.ts';
import { runText } from './run-text.ts';

/** n1 misses the election of n0. The TimeoutNow that n2 sent it is still held. */
const MISSED_ELECTION = `cluster of 3 with preVote off
no convergence
set 1.leaderTimeout to 100
elect 2
set 1.leaderTimeout to 100
hold all timeout-now to 1
transfer leadership to 1
tick 2
drop all append-request to 1
drop all vote-request to 1
crash 2
restart 2
campaign 0
tick until 0.state is leader
tick 3
check 0.term is 2000 and 1.term is 1002`;

test('a leader may yield to a candidate that obeys a TimeoutNow of its own, earlier term', () => {
  const text = `${MISSED_ELECTION}\nrelease\ntick 2\ncheck 0.term is 2001`;
  const { verdict, failure } = runText(() => createDesign('mapped-terms'), text);
  expect([verdict, failure?.message]).toEqual(['passed', undefined]);
});

test('a leader must still ignore the next campaign of that candidate', async () => {
  const create = await edited('mapped-terms', [
    ['election.ts', 'if (forced || leader === NOBODY', 'if (forced || leader !== from'],
  ]);
  const text = `${MISSED_ELECTION}
drop all vote-request to 2
drop next vote-request to 0
release
tick 2
check 1.term is 2001
campaign 1
tick 2`;
  const { failure } = runText(create, text);
  expect([failure?.finding?.rule, failure?.message]).toEqual([
    'leader-heeds-candidate',
    'n0 adopts term 3001 from the candidate n1, although it leads term 2000',
  ]);
});
