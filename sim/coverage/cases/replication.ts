// The cases of AppendEntries, its responses, and commitment.

import type { Entry, LogIndex } from '../../../core/index.ts';
import {
  acknowledgedIn,
  ANSWER,
  compared,
  hasChangeAfter,
  isCurrent,
  isToItsLeader,
  LEADS,
  ROLE,
  shareOf,
  SHARES,
  TERM,
} from './axes.ts';
import type { Step } from './step.ts';
import { axis, type Table, table } from './table.ts';

type Append = Step<'append-request'>;
type Response = Step<'append-response'>;

function endOf({ input }: Append): LogIndex {
  return input.prevLogIndex + input.entries.length;
}

function matches(step: Append): boolean {
  return isCurrent(step) && step.node.log.holds(step.input.prevLogIndex, step.input.prevLogTerm);
}

/**
 * The first entry of an AppendEntries that conflicts with the follower's log, if the consistency check passes.
 */
export function conflictIn(step: Append): Entry | undefined {
  if (!matches(step)) return undefined;
  const { log } = step.node;
  return step.input.entries.find(
    ({ index, term }) => index <= log.lastIndex && !log.holds(index, term),
  );
}

const BATCH = axis(
  {
    none: 'no entries',
    known: 'only entries that it has',
    overlap: 'entries that it has and new ones',
    new: 'only new entries',
    conflict: 'a conflict in the first entry',
    'later-conflict': 'a conflict after entries that it has',
  },
  (step: Append) => {
    const { input, node } = step;
    const conflict = conflictIn(step);
    if (conflict !== undefined)
      return conflict === input.entries[0] ? 'conflict' : 'later-conflict';
    if (input.entries.length === 0) return 'none';
    if (endOf(step) <= node.log.lastIndex) return 'known';
    return input.prevLogIndex < node.log.lastIndex ? 'overlap' : 'new';
  },
);

const TAIL = axis(
  {
    nothing: ', its log has nothing after them',
    valid: ', its log goes on with the leader’s entries',
    stale: ', its log goes on with entries that the leader lacks',
  },
  (step: Append) => {
    const { lastIndex, lastTerm } = step.node.log;
    if (lastIndex <= endOf(step)) return 'nothing';
    const leader = step.world.nodes[step.input.from].core;
    if (leader?.currentTerm !== step.input.term || lastIndex < leader.log.baseIndex)
      return undefined;
    return leader.log.holds(lastIndex, lastTerm) ? 'valid' : 'stale';
  },
);

const COMMIT = axis(
  {
    within: ', and leaderCommit is not beyond the request',
    beyond: ', and leaderCommit is news beyond the request',
  },
  (step: Append) => {
    const { leaderCommit } = step.input;
    if (leaderCommit <= endOf(step)) return 'within';
    return leaderCommit > step.node.commitIndex ? 'beyond' : undefined;
  },
);

const NEWS = axis(
  {
    lower: 'is below its commit index',
    same: 'is its commit index',
    higher: 'is above its commit index',
  },
  ({ input, node }: Append) =>
    compared(input.leaderCommit, node.commitIndex, ['lower', 'same', 'higher']),
);

/** Whether a response is a peer's first acknowledgement of an uncommitted entry. */
export function isProgress(step: Response): boolean {
  const { input, node, past } = step;
  const known = Math.max(node.commitIndex, past.acknowledged[input.from] ?? 0);
  return isToItsLeader(step) && acknowledgedIn(input, node) > known;
}

/** Whether peer `id` has acknowledged at least the index that this response acknowledges. */
export function hasAsMuch({ input, past }: Response, id: number): boolean {
  return id === input.from || (past.acknowledged[id] ?? 0) >= input.matchIndex;
}

export const REPLICATION: readonly Table[] = [
  table({
    name: 'append-request',
    source: 'paper 5.1',
    on: ['append-request'],
    sentence: [ROLE, 'gets an AppendEntries', TERM],
    impossible: { 'leader/same': 'A term has one leader.' },
  }),
  table({
    name: 'append-mismatch',
    source: 'paper 5.3',
    on: ['append-request'],
    needs: ['writes'],
    when: (step) =>
      isCurrent(step) && !matches(step) && step.input.prevLogIndex >= step.node.log.baseIndex,
    sentence: [
      'A follower gets an AppendEntries whose previous entry',
      axis(
        {
          next: 'is the first that it lacks',
          far: 'is several entries beyond its log',
          older: 'has an earlier term than its own entry',
          newer: 'has a later term than its own entry',
        },
        ({ input: { prevLogIndex, prevLogTerm }, node: { log } }: Append) => {
          const own = log.termAt(prevLogIndex);
          if (own !== undefined) return prevLogTerm < own ? 'older' : 'newer';
          return prevLogIndex === log.lastIndex + 1 ? 'next' : 'far';
        },
      ),
      axis(
        { old: ', with no new commit', news: ', with a new commit' },
        ({ input, node }: Append) => (input.leaderCommit > node.commitIndex ? 'news' : 'old'),
      ),
    ],
  }),
  table({
    name: 'append-match',
    source: 'paper 5.3, Figure 2',
    on: ['append-request'],
    needs: ['writes'],
    when: matches,
    sentence: ['A follower gets a matching AppendEntries with', BATCH, TAIL, COMMIT],
    impossible: {
      'overlap|new/valid|stale': 'New entries go beyond the end of the log.',
      'conflict|later-conflict/valid':
        'By log matching, no entry after a conflict is the leader’s.',
    },
  }),
  table({
    name: 'append-commit',
    source: 'paper Figure 2',
    on: ['append-request'],
    needs: ['writes'],
    when: matches,
    sentence: [
      'A follower gets a matching AppendEntries that',
      axis(
        { below: 'ends below its commit index', reaches: 'reaches its commit index' },
        (step: Append) => (endOf(step) < step.node.commitIndex ? 'below' : 'reaches'),
      ),
      ', and whose leaderCommit',
      NEWS,
    ],
  }),
  table({
    name: 'append-response',
    source: 'paper 5.1',
    on: ['append-response'],
    sentence: [LEADS, ANSWER, TERM],
    impossible: { '*/accepted/newer': 'A follower rejects a request of an earlier term.' },
  }),
  table({
    name: 'append-progress',
    source: 'paper 5.3',
    on: ['append-response'],
    when: isToItsLeader,
    sentence: [
      'A leader',
      ANSWER,
      'of its own term for',
      axis(
        {
          'earlier-leadership': 'a request of its earlier leadership',
          below: 'an index below the peer’s matchIndex',
          at: 'the peer’s matchIndex',
          above: 'an index above the peer’s matchIndex',
        },
        ({ input, past, askedIn = input.term }: Response) => {
          if (askedIn < input.term) return 'earlier-leadership';
          const index = input.success ? input.matchIndex : input.rejectedIndex;
          return compared(index, past.acknowledged[input.from] ?? 0, ['below', 'at', 'above']);
        },
      ),
    ],
    impossible: {
      'accepted/earlier-leadership': 'A follower rejects a request of an earlier term.',
    },
  }),
  table({
    name: 'surplus-rejection',
    source: 'paper 5.3',
    on: ['append-response'],
    needs: ['writes'],
    when: (step) =>
      isToItsLeader(step) &&
      !step.input.success &&
      (step.past.rejections[step.input.from] ?? 0) >= step.node.log.lastIndex,
    sentence: [
      'A leader gets more rejections in a row from a peer than its log has entries, the last for a request of',
      axis(
        { own: 'its own term', earlier: 'its earlier leadership' },
        ({ input, askedIn = input.term }: Response) => (askedIn < input.term ? 'earlier' : 'own'),
      ),
    ],
  }),
  table({
    name: 'commit',
    source: 'paper 5.4.2, Figure 8',
    on: ['append-response'],
    needs: ['writes'],
    when: isProgress,
    sentence: [
      'A leader learns that an uncommitted entry of',
      axis({ older: 'an earlier term', own: 'its own term' }, ({ input, node }: Response) =>
        node.log.holds(input.matchIndex, node.currentTerm) ? 'own' : 'older',
      ),
      axis(
        { last: 'at the end of its log', inner: 'before the end of its log' },
        ({ input, node }: Response) => (input.matchIndex < node.log.lastIndex ? 'inner' : 'last'),
      ),
      'is on',
      axis(SHARES, (step: Response) => shareOf(step.node, (id) => hasAsMuch(step, id))),
    ],
  }),
  table({
    name: 'elected',
    source: 'paper 5.3',
    on: ['elected'],
    needs: ['writes'],
    sentence: [
      axis(
        { first: 'A node is elected', again: 'A node is elected again without a restart' },
        ({ past }: Step) => (past.wins > 0 ? 'again' : 'first'),
      ),
      ', and its log ends with',
      axis(
        {
          committed: 'a committed entry',
          uncommitted: 'uncommitted entries',
          change: ['an uncommitted membership change', 'changes'],
          snapshot: ['its snapshot', 'snapshots'],
        },
        ({ node, world: { before } }: Step) => {
          if (node.snapshot?.index === before.lastIndex) return 'snapshot';
          if (before.lastIndex === before.commitIndex) return 'committed';
          return hasChangeAfter(node, before.commitIndex) ? 'change' : 'uncommitted';
        },
      ),
    ],
  }),
];
