// The cases of votes, pre-votes, election timers and TimeoutNow.

import { NOBODY } from '../../../core/index.ts';
import {
  pickByComparison,
  isOutdatedCampaign,
  ROLE_AXIS,
  voterShareOf,
  VOTER_SHARES,
  MESSAGE_TERM_AXIS,
} from './axes.ts';
import type { NodeStep } from './step.ts';
import { axis, type CaseTable, caseTable } from './table.ts';

type VoteRequestStep = NodeStep<'vote-request' | 'pre-vote-request'>;

const LAST_LOG_TERM_AXIS = axis(
  {
    lower: 'ends in an earlier term',
    same: 'ends in the same term',
    higher: 'ends in a later term',
  },
  ({ input, node }: VoteRequestStep) =>
    pickByComparison(input.lastLogTerm, node.log.lastTerm, ['lower', 'same', 'higher']),
);

const LOG_LENGTH_AXIS = axis(
  { shorter: 'and is shorter', equal: 'and is as long', longer: 'and is longer' },
  ({ input, node }: VoteRequestStep) =>
    pickByComparison(input.lastLogIndex, node.log.lastIndex, ['shorter', 'equal', 'longer']),
);

const VOTE_RESULT_AXIS = axis(
  { granted: 'gets a granted', rejected: 'gets a rejected' },
  ({ input }: NodeStep<'vote-response' | 'pre-vote-response'>) =>
    input.granted ? 'granted' : 'rejected',
);

/**
 * Whether only the log comparison decides the vote: the request has a newer term, and the voter hears no
 * leader.
 */
function isFreeToVote({ input, node, past }: VoteRequestStep): boolean {
  const hearsLeader =
    node.role.kind === 'leader' ||
    (node.role.kind === 'follower' &&
      past.followedIn === node.currentTerm &&
      past.quietTicks < node.options.electionTimeoutTicksMin);
  return !hearsLeader && input.term > node.currentTerm;
}

/** Whether neither an earlier vote nor the logs forbid a vote. */
function deservesVote({ input, node: { votedFor, log } }: VoteRequestStep): boolean {
  return (
    votedFor === NOBODY && input.lastLogTerm >= log.lastTerm && input.lastLogIndex >= log.lastIndex
  );
}

export const ELECTION_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'vote-request',
    source: 'paper 5.1',
    on: ['vote-request'],
    sentence: [ROLE_AXIS, 'gets a RequestVote', MESSAGE_TERM_AXIS],
  }),
  caseTable({
    name: 'vote-log',
    source: 'paper 5.4.1',
    on: ['vote-request'],
    needs: ['writes'],
    when: isFreeToVote,
    sentence: [
      axis(
        { entries: 'A node', compacted: ['A node whose log ends with its snapshot', 'snapshots'] },
        ({ node }: NodeStep) =>
          node.snapshot?.index === node.log.lastIndex ? 'compacted' : 'entries',
      ),
      'is free to vote, and the candidate’s log',
      LAST_LOG_TERM_AXIS,
      LOG_LENGTH_AXIS,
    ],
    impossible: {
      'compacted/higher/shorter|equal':
        'An entry of a later term comes after each committed entry.',
    },
  }),
  caseTable({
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
        ({ node, past, host }: NodeStep) => {
          if (past.followedIn === node.currentTerm) return 'led';
          return host.life.incarnation > 1 && past.startTerm === node.currentTerm
            ? 'restarted'
            : 'plain';
        },
      ),
      'gets a RequestVote of its term, and has voted for',
      axis(
        { nobody: 'nobody', sender: 'the sender', rival: 'another candidate', itself: 'itself' },
        ({ input, node: { id, votedFor } }: VoteRequestStep) => {
          if (votedFor === NOBODY) return 'nobody';
          if (votedFor === id) return 'itself';
          return votedFor === input.from ? 'sender' : 'rival';
        },
      ),
    ],
  }),
  caseTable({
    name: 'stale-vote',
    source: 'paper 5.1',
    on: ['vote-request'],
    needs: ['writes'],
    when: (step) => step.input.term < step.node.currentTerm && deservesVote(step),
    sentence: [
      'A node with a free vote gets a RequestVote of an earlier term, with an up-to-date log',
    ],
  }),
  caseTable({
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
  caseTable({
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
  caseTable({
    name: 'vote-response',
    source: 'paper 5.1',
    on: ['vote-response'],
    sentence: [ROLE_AXIS, VOTE_RESULT_AXIS, 'vote', MESSAGE_TERM_AXIS],
    impossible: { '*/granted/newer': 'A vote has the term of its request.' },
  }),
  caseTable({
    name: 'vote-count',
    source: 'paper 5.2',
    on: ['vote-response'],
    when: ({ input, node }) =>
      input.granted && input.term === node.currentTerm && node.role.kind === 'candidate',
    sentence: [
      axis(
        { first: 'A candidate gets a new vote', repeated: 'A candidate gets a vote again' },
        ({ input, past }: NodeStep<'vote-response'>) =>
          past.votes.includes(input.from) ? 'repeated' : 'first',
      ),
      ', and then has',
      axis(VOTER_SHARES, ({ input, node, past }: NodeStep<'vote-response'>) =>
        voterShareOf(node, (id) => id === input.from || past.votes.includes(id)),
      ),
    ],
    impossible: { 'repeated/majority': 'The first copy of the vote has ended the election.' },
  }),
  caseTable({
    name: 'pre-vote-request',
    source: 'thesis 9.6',
    on: ['pre-vote-request'],
    needs: ['pre-vote'],
    sentence: [ROLE_AXIS, 'is asked for a pre-vote', MESSAGE_TERM_AXIS],
  }),
  caseTable({
    name: 'pre-vote-log',
    source: 'thesis 9.6',
    on: ['pre-vote-request'],
    needs: ['pre-vote', 'writes'],
    when: isFreeToVote,
    sentence: [
      'A node is free to grant a pre-vote, and the sender’s log',
      LAST_LOG_TERM_AXIS,
      LOG_LENGTH_AXIS,
    ],
  }),
  caseTable({
    name: 'pre-vote-response',
    source: 'thesis 9.6',
    on: ['pre-vote-response'],
    needs: ['pre-vote'],
    sentence: [ROLE_AXIS, VOTE_RESULT_AXIS, 'pre-vote', MESSAGE_TERM_AXIS],
  }),
  caseTable({
    name: 'timeout',
    source: 'paper 5.2',
    on: ['timeout'],
    sentence: [ROLE_AXIS, 'reaches the end of an election timeout'],
  }),
  caseTable({
    name: 'leader-contact',
    source: 'thesis 6.2',
    on: ['timeout'],
    needs: ['messages'],
    when: ({ input }) => input.role === 'leader',
    sentence: [
      'For an election timeout, a leader is in contact with',
      axis(VOTER_SHARES, ({ node, past }: NodeStep) =>
        voterShareOf(node, (id) => past.heard.includes(id)),
      ),
    ],
  }),
  caseTable({
    name: 'timeout-now',
    source: 'thesis 3.10',
    on: ['timeout-now'],
    needs: ['transfer'],
    sentence: [ROLE_AXIS, 'gets a TimeoutNow', MESSAGE_TERM_AXIS],
    impossible: {
      '*/newer': 'The target has acknowledged entries in the sender’s term.',
      'leader/same': 'A term has one leader.',
      'candidate/same': 'The target has followed the sender in this term.',
    },
  }),
];
