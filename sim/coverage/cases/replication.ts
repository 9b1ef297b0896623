// The cases of AppendEntries, its responses, and commitment.

import type { Entry, LogIndex } from '../../../core/index.ts';
import {
  acknowledgedIndexIn,
  APPEND_RESULT_AXIS,
  pickByComparison,
  hasChangeAfter,
  hasCurrentOrNewerTerm,
  reachesLeaderOfSameTerm,
  LEADERSHIP_AXIS,
  ROLE_AXIS,
  voterShareOf,
  VOTER_SHARES,
  MESSAGE_TERM_AXIS,
} from './axes.ts';
import type { NodeStep } from './step.ts';
import { axis, type CaseTable, caseTable } from './table.ts';

type AppendRequestStep = NodeStep<'append-request'>;
type AppendResponseStep = NodeStep<'append-response'>;

function lastIndexOfRequest({ input }: AppendRequestStep): LogIndex {
  return input.prevLogIndex + input.entries.length;
}

function passesConsistencyCheck(step: AppendRequestStep): boolean {
  return (
    hasCurrentOrNewerTerm(step) &&
    step.node.log.holds(step.input.prevLogIndex, step.input.prevLogTerm)
  );
}

/**
 * The first entry of an AppendEntries that conflicts with the follower's log, if the consistency check passes.
 */
export function firstConflictingEntry(step: AppendRequestStep): Entry | undefined {
  if (!passesConsistencyCheck(step)) return undefined;
  const { log } = step.node;
  return step.input.entries.find(
    ({ index, term }) => index <= log.lastIndex && !log.holds(index, term),
  );
}

const ENTRIES_AXIS = axis(
  {
    none: 'no entries',
    known: 'only entries that it has',
    overlap: 'entries that it has and new ones',
    new: 'only new entries',
    conflict: 'a conflict in the first entry',
    'later-conflict': 'a conflict after entries that it has',
  },
  (step: AppendRequestStep) => {
    const { input, node } = step;
    const conflict = firstConflictingEntry(step);
    if (conflict !== undefined)
      return conflict === input.entries[0] ? 'conflict' : 'later-conflict';
    if (input.entries.length === 0) return 'none';
    if (lastIndexOfRequest(step) <= node.log.lastIndex) return 'known';
    return input.prevLogIndex < node.log.lastIndex ? 'overlap' : 'new';
  },
);

const FOLLOWER_TAIL_AXIS = axis(
  {
    nothing: ', its log has nothing after them',
    valid: ', its log goes on with the leader’s entries',
    stale: ', its log goes on with entries that the leader lacks',
  },
  (step: AppendRequestStep) => {
    const { lastIndex, lastTerm } = step.node.log;
    if (lastIndex <= lastIndexOfRequest(step)) return 'nothing';
    const leader = step.world.nodes[step.input.from].core;
    if (leader?.currentTerm !== step.input.term || lastIndex < leader.log.baseIndex)
      return undefined;
    return leader.log.holds(lastIndex, lastTerm) ? 'valid' : 'stale';
  },
);

const COMMIT_VS_REQUEST_AXIS = axis(
  {
    within: ', and leaderCommit is not beyond the request',
    beyond: ', and leaderCommit is news beyond the request',
  },
  (step: AppendRequestStep) => {
    const { leaderCommit } = step.input;
    if (leaderCommit <= lastIndexOfRequest(step)) return 'within';
    return leaderCommit > step.node.commitIndex ? 'beyond' : undefined;
  },
);

const COMMIT_VS_FOLLOWER_AXIS = axis(
  {
    lower: 'is below its commit index',
    same: 'is its commit index',
    higher: 'is above its commit index',
  },
  ({ input, node }: AppendRequestStep) =>
    pickByComparison(input.leaderCommit, node.commitIndex, ['lower', 'same', 'higher']),
);

/** Whether a response is a peer's first acknowledgement of an uncommitted entry. */
export function acknowledgesNewEntry(step: AppendResponseStep): boolean {
  const { input, node, past } = step;
  const known = Math.max(node.commitIndex, past.acknowledged[input.from] ?? 0);
  return reachesLeaderOfSameTerm(step) && acknowledgedIndexIn(input, node) > known;
}

/** Whether peer `id` has acknowledged at least the index that this response acknowledges. */
export function hasAcknowledgedAsMuch({ input, past }: AppendResponseStep, id: number): boolean {
  return id === input.from || (past.acknowledged[id] ?? 0) >= input.matchIndex;
}

export const REPLICATION_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'append-request',
    source: 'paper 5.1',
    on: ['append-request'],
    sentence: [ROLE_AXIS, 'gets an AppendEntries', MESSAGE_TERM_AXIS],
    impossible: { 'leader/same': 'A term has one leader.' },
  }),
  caseTable({
    name: 'append-mismatch',
    source: 'paper 5.3',
    on: ['append-request'],
    needs: ['writes'],
    when: (step) =>
      hasCurrentOrNewerTerm(step) &&
      !passesConsistencyCheck(step) &&
      step.input.prevLogIndex >= step.node.log.baseIndex,
    sentence: [
      'A follower gets an AppendEntries whose previous entry',
      axis(
        {
          next: 'is the first that it lacks',
          far: 'is several entries beyond its log',
          older: 'has an earlier term than its own entry',
          newer: 'has a later term than its own entry',
        },
        ({ input: { prevLogIndex, prevLogTerm }, node: { log } }: AppendRequestStep) => {
          const own = log.termAt(prevLogIndex);
          if (own !== undefined) return prevLogTerm < own ? 'older' : 'newer';
          return prevLogIndex === log.lastIndex + 1 ? 'next' : 'far';
        },
      ),
      axis(
        { old: ', with no new commit', news: ', with a new commit' },
        ({ input, node }: AppendRequestStep) =>
          input.leaderCommit > node.commitIndex ? 'news' : 'old',
      ),
    ],
  }),
  caseTable({
    name: 'append-match',
    source: 'paper 5.3, Figure 2',
    on: ['append-request'],
    needs: ['writes'],
    when: passesConsistencyCheck,
    sentence: [
      'A follower gets a matching AppendEntries with',
      ENTRIES_AXIS,
      FOLLOWER_TAIL_AXIS,
      COMMIT_VS_REQUEST_AXIS,
    ],
    impossible: {
      'overlap|new/valid|stale': 'New entries go beyond the end of the log.',
      'conflict|later-conflict/valid':
        'By log matching, no entry after a conflict is the leader’s.',
    },
  }),
  caseTable({
    name: 'append-commit',
    source: 'paper Figure 2',
    on: ['append-request'],
    needs: ['writes'],
    when: passesConsistencyCheck,
    sentence: [
      'A follower gets a matching AppendEntries that',
      axis(
        { below: 'ends below its commit index', reaches: 'reaches its commit index' },
        (step: AppendRequestStep) =>
          lastIndexOfRequest(step) < step.node.commitIndex ? 'below' : 'reaches',
      ),
      ', and whose leaderCommit',
      COMMIT_VS_FOLLOWER_AXIS,
    ],
  }),
  caseTable({
    name: 'append-response',
    source: 'paper 5.1',
    on: ['append-response'],
    sentence: [LEADERSHIP_AXIS, APPEND_RESULT_AXIS, MESSAGE_TERM_AXIS],
    impossible: { '*/accepted/newer': 'A follower rejects a request of an earlier term.' },
  }),
  caseTable({
    name: 'append-progress',
    source: 'paper 5.3',
    on: ['append-response'],
    when: reachesLeaderOfSameTerm,
    sentence: [
      'A leader',
      APPEND_RESULT_AXIS,
      'of its own term for',
      axis(
        {
          'earlier-leadership': 'a request of its earlier leadership',
          below: 'an index below the peer’s matchIndex',
          at: 'the peer’s matchIndex',
          above: 'an index above the peer’s matchIndex',
        },
        ({ input, past, askedIn = input.term }: AppendResponseStep) => {
          if (askedIn < input.term) return 'earlier-leadership';
          const index = input.success ? input.matchIndex : input.rejectedIndex;
          return pickByComparison(index, past.acknowledged[input.from] ?? 0, [
            'below',
            'at',
            'above',
          ]);
        },
      ),
    ],
    impossible: {
      'accepted/earlier-leadership': 'A follower rejects a request of an earlier term.',
    },
  }),
  caseTable({
    name: 'surplus-rejection',
    source: 'paper 5.3',
    on: ['append-response'],
    needs: ['writes'],
    when: (step) =>
      reachesLeaderOfSameTerm(step) &&
      !step.input.success &&
      (step.past.rejections[step.input.from] ?? 0) >= step.node.log.lastIndex,
    sentence: [
      'A leader gets more rejections in a row from a peer than its log has entries, the last for a request of',
      axis(
        { own: 'its own term', earlier: 'its earlier leadership' },
        ({ input, askedIn = input.term }: AppendResponseStep) =>
          askedIn < input.term ? 'earlier' : 'own',
      ),
    ],
  }),
  caseTable({
    name: 'commit',
    source: 'paper 5.4.2, Figure 8',
    on: ['append-response'],
    needs: ['writes'],
    when: acknowledgesNewEntry,
    sentence: [
      'A leader learns that an uncommitted entry of',
      axis(
        { older: 'an earlier term', own: 'its own term' },
        ({ input, node }: AppendResponseStep) =>
          node.log.holds(input.matchIndex, node.currentTerm) ? 'own' : 'older',
      ),
      axis(
        { last: 'at the end of its log', inner: 'before the end of its log' },
        ({ input, node }: AppendResponseStep) =>
          input.matchIndex < node.log.lastIndex ? 'inner' : 'last',
      ),
      'is on',
      axis(VOTER_SHARES, (step: AppendResponseStep) =>
        voterShareOf(step.node, (id) => hasAcknowledgedAsMuch(step, id)),
      ),
    ],
  }),
  caseTable({
    name: 'elected',
    source: 'paper 5.3',
    on: ['elected'],
    needs: ['writes'],
    sentence: [
      axis(
        { first: 'A node is elected', again: 'A node is elected again without a restart' },
        ({ past }: NodeStep) => (past.wins > 0 ? 'again' : 'first'),
      ),
      ', and its log ends with',
      axis(
        {
          committed: 'a committed entry',
          uncommitted: 'uncommitted entries',
          change: ['an uncommitted membership change', 'changes'],
          snapshot: ['its snapshot', 'snapshots'],
        },
        ({ node, world: { before } }: NodeStep) => {
          if (node.snapshot?.index === before.lastIndex) return 'snapshot';
          if (before.lastIndex === before.commitIndex) return 'committed';
          return hasChangeAfter(node, before.commitIndex) ? 'change' : 'uncommitted';
        },
      ),
    ],
  }),
];
