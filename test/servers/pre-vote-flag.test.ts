// A server whose pre-vote is a vote request with a flag.

import { expect, test } from 'vitest';
import type { ServerHello } from '../../sim/protocol/schema/server.ts';
import { describeRequest, describeResponse } from '../../sim/protocol/server/rpcs.ts';

function kindsOf(preVote: { name: string; preVote?: string }, flags: object) {
  const rpcs = { vote: { name: 'vote' }, preVote };
  const server: ServerHello = { reads: 'log', functions: [], ids: [], rpcs };
  const rpc = (fields: object) => ({ id: '1', name: '/vote', fields: JSON.stringify(fields) });
  const position = { last_log_index: 0, last_log_term: 0 };
  const request = describeRequest(rpc({ term: 2, ...position, ...flags }), server)!;
  const response = describeResponse(rpc({ term: 1, vote_granted: true }), request, 1, server)!;
  return [request.kind, response.kind];
}

const PRE_VOTE = ['pre-vote-request', 'pre-vote-response'];
const VOTE = ['vote-request', 'vote-response'];

test.each([
  [{ name: 'vote' }, { pre_vote: true }, PRE_VOTE],
  [{ name: 'vote' }, { pre_vote: false }, VOTE],
  [{ name: 'vote' }, {}, VOTE],
  [{ name: 'vote', preVote: 'trial' }, { trial: true }, PRE_VOTE],
  [{ name: 'poll' }, { pre_vote: true }, VOTE],
])('with `preVote` as %j, a request with %j and its response are %j', (preVote, flags, kinds) => {
  expect(kindsOf(preVote, flags)).toEqual(kinds);
});
