// The cases of votes, pre-votes, election timers and TimeoutNow.

import { NOBODY } from '../../../core/index.ts';
import { compared, isOutdatedCampaign, ROLE, shareOf, SHARES, TERM } from './axes.ts';
import type { Step } from './step.ts';
import { axis, type Table, table } from './table.ts';

type Asked = Step<'vote-request' | 'pre-vote-request'>;

const LAST_TERM = axis(
  {
    lower: 'ends in an earlier term',
    same: 'ends in the same term',
    higher: 'ends in a later term',
  },
  ({ input, node }: Asked) =>
    compared(input.lastLogTerm, node.log.lastTerm, ['lower', 'same', 'higher']),
);

const LENGTH = axis(
  { shorter: 'and is shorter', equal: 'and is as long', longer: 'and is longer' },
  ({ input, node }: Asked) =>
    compared(input.lastLogIndex, node.log.lastIndex, ['shorter', 'equal', 'longer']),
);

const GRANT = axis(
  { granted: 'gets a granted', rejected: 'gets a rejected' },
  ({ input }: Step<'vote-response' | 'pre-vote-response'>) =>
    input.granted ? 'granted' : 'rejected',
);

/**
 * Whether only the log comparison decides the vote: the request has a newer term, and the voter hears no
 * leader.
 */
function isFree({ input, node, past }: Asked): boolean {
  const hearsLeader =
    node.role.kind === 'leader' ||
    (node.role.kind === 'follower' &&
      past.followedIn === node.currentTerm &&
      past.quietTicks < node.options.electionTimeoutTicksMin);
  return !hearsLeader && input.term > node.currentTerm;
}

/** Whether neither an earlier vote nor the logs forbid a vote. */
function deservesVote({ input, node: { votedFor, log } }: Asked): boolean {
  return (
    votedFor === NOBODY && input.lastLogTerm >= log.lastTerm && input.lastLogIndex >= log.lastIndex
  );
}

export const ELECTIONS: readonly Table[] = [
  table({
    name: 'vote-request',
    source: 'paper 5.1',
    on: ['vote-request'],
    sentence: [ROLE, 'gets a RequestVote', TERM],
  }),
  table({
    name: 'vote-log',
    source: 'paper 5.4.1',
    on: ['vote-request'],
    needs: ['writes'],
    when: isFree,
    sentence: [
      axis(
        { entries: 'A node', compacted: ['A node whose log ends with its snapshot', 'snapshots'] },
        ({ node }: Step) => (node.snapshot?.index === node.log.lastIndex ? 'compacted' : 'entries'),
      ),
      'is free to vote, and the candidate’s log',
      LAST_TERM,
      LENGTH,
    ],
    impossible: {
      'compacted/higher/shorter|equal':
        'An entry of a later term comes after each committed entry.',
    },
  }),
  table({
    name: 'second-vote',
    source: 'paper 5.2',
    on: ['vote-request'],
    when: ({ input, node }) => input.term === node.currentTerm && node.role.kind === 'follower',
    sentence: [
      axis(
        {
          plain: 'A follower',
          restarted: 'A follower that has restarted in its term',
          led: 'A follower that has heard the leader of its term',
        },
        ({ node, past, server }: Step) => {
          if (past.followedIn === node.currentTerm) return 'led';
          return server.incarnation > 1 && past.startTerm === node.currentTerm
            ? 'restarted'
            : 'plain';
        },
      ),
      'gets a RequestVote of its term, and has voted for',
      axis(
        { nobody: 'nobody', sender: 'the sender', rival: 'another candidate', itself: 'itself' },
        ({ input, node: { id, votedFor } }: Asked) => {
          if (votedFor === NOBODY) return 'nobody';
          if (votedFor === id) return 'itself';
          return votedFor === input.from ? 'sender' : 'rival';
        },
      ),
    ],
  }),
  table({
    name: 'stale-vote',
    source: 'paper 5.1',
    on: ['vote-request'],
    needs: ['writes'],
    when: (step) => step.input.term < step.node.currentTerm && deservesVote(step),
    sentence: [
      'A node with a free vote gets a RequestVote of an earlier term, with an up-to-date log',
    ],
  }),
  table({
    name: 'known-term-vote',
    source: 'paper Figure 2',
    on: ['vote-request'],
    needs: ['writes'],
    when: (step) =>
      step.input.term === step.node.currentTerm &&
      step.past.followedIn !== step.node.currentTerm &&
      deservesVote(step),
    sentence: [
      'A node with a free vote and no leader gets a RequestVote of its own term, with an up-to-date log',
    ],
  }),
  table({
    name: 'outdated-candidate',
    source: 'paper Figure 2',
    on: ['vote-request'],
    needs: ['writes'],
    when: ({ input, node, past }) =>
      !node.options.preVote && isOutdatedCampaign(input, node) && past.outdatedCampaigns > 0,
    sentence: [
      'A follower without pre-vote gets one RequestVote of a later term after another, each with an outdated log',
    ],
  }),
  table({
    name: 'vote-response',
    source: 'paper 5.1',
    on: ['vote-response'],
    sentence: [ROLE, GRANT, 'vote', TERM],
    impossible: { '*/granted/newer': 'A vote has the term of its request.' },
  }),
  table({
    name: 'vote-count',
    source: 'paper 5.2',
    on: ['vote-response'],
    when: ({ input, node }) =>
      input.granted && input.term === node.currentTerm && node.role.kind === 'candidate',
    sentence: [
      axis(
        { first: 'A candidate gets a new vote', repeated: 'A candidate gets a vote again' },
        ({ input, past }: Step<'vote-response'>) =>
          past.votes.includes(input.from) ? 'repeated' : 'first',
      ),
      ', and then has',
      axis(SHARES, ({ input, node, past }: Step<'vote-response'>) =>
        shareOf(node, (id) => id === input.from || past.votes.includes(id)),
      ),
    ],
    impossible: { 'repeated/majority': 'The first copy of the vote has ended the election.' },
  }),
  table({
    name: 'pre-vote-request',
    source: 'thesis 9.6',
    on: ['pre-vote-request'],
    needs: ['pre-vote'],
    sentence: [ROLE, 'is asked for a pre-vote', TERM],
  }),
  table({
    name: 'pre-vote-log',
    source: 'thesis 9.6',
    on: ['pre-vote-request'],
    needs: ['pre-vote', 'writes'],
    when: isFree,
    sentence: ['A node is free to grant a pre-vote, and the sender’s log', LAST_TERM, LENGTH],
  }),
  table({
    name: 'pre-vote-response',
    source: 'thesis 9.6',
    on: ['pre-vote-response'],
    needs: ['pre-vote'],
    sentence: [ROLE, GRANT, 'pre-vote', TERM],
  }),
  table({
    name: 'timeout',
    source: 'paper 5.2',
    on: ['timeout'],
    sentence: [ROLE, 'reaches the end of an election timeout'],
  }),
  table({
    name: 'leader-contact',
    source: 'thesis 6.2',
    on: ['timeout'],
    needs: ['messages'],
    when: ({ input }) => input.role === 'leader',
    sentence: [
      'For an election timeout, a leader is in contact with',
      axis(SHARES, ({ node, past }: Step) => shareOf(node, (id) => past.heard.includes(id))),
    ],
  }),
  table({
    name: 'timeout-now',
    source: 'thesis 3.10',
    on: ['timeout-now'],
    needs: ['transfer'],
    sentence: [ROLE, 'gets a TimeoutNow', TERM],
    impossible: {
      '*/newer': 'The target has acknowledged entries in the sender’s term.',
      'leader/same': 'A term has one leader.',
      'candidate/same': 'The target has followed the sender in this term.',
    },
  }),
];
