// The coarse groups of failures that `lab` reports: rules that detect the same mistake in a student's Raft
// share a topic.

/** By topic: codes of rules, facts of a stall, or the kinds of failure that only the course's adapter sees. */
export const LAB_TOPIC_CODES: Readonly<Record<string, readonly string[]>> = {
  'different-commands': [
    'other-entry-applied',
    'other-entry-committed',
    'commands-differ',
    'states-differ',
    'command-not-proposed',
    'request-applied-twice',
    'stale-read',
    'unexplained-answer',
  ],
  'committed-entry-lost': [
    'entry-removed',
    'entry-replaced',
    'covered-entry-replaced',
    'leader-lacks-entry',
  ],
  'snapshot-lost': ['lost snapshot', 'gap-before-log', 'compacted-beyond-snapshot'],
  'snapshot-keeps-conflict': ['conflict-kept-after-snapshot'],
  'snapshot-wrong': ['snapshot-not-committed', 'other-index', 'other-content'],
  'apply-order': ['applyCh', 'entry-skipped', 'entry-applied-again', 'snapshot-behind-applied'],
  'two-leaders': ['two-leaders'],
  'sends-as-leader': ['sender-does-not-lead'],
  panic: ['panic', 'crash'],
  deadlock: ['deadlock'],
  'endless-loop': ['endless loop'],
  'endless-rpcs': ['endless-tick', 'endless-call', 'endless-log', 'flood'],
  'rejects-before-snapshot': ['member-refuses-entries-at-its-snapshot'],
  'backs-up-for-ever': ['leader-repeats-refused-request', 'member-refuses-entries-that-fit'],
  'snapshot-repeated': ['leader-repeats-snapshot'],
  'no-leader': ['no-leader', 'leaders-change'],
  'no-commit': ['no-write', 'unanswered-command'],
  'follower-behind': ['member-behind', 'idle-member-behind'],
  'logs-differ': [
    'position-reused',
    'earlier-entries-differ',
    'term-falls-along-log',
    'acknowledges-other-entries',
  ],
  'acknowledged-entry-deleted': ['acknowledged-entry-removed'],
  'leader-deletes-entries': ['leader-replaces-entries', 'leader-drops-claimed-entry'],
  'old-term-committed': ['earlier-term-counted'],
  'commit-without-majority': [
    'no-quorum',
    'not-acknowledged',
    'match-not-acknowledged',
    'no-leader-committed',
    'uncommitted-entry-applied',
  ],
  'two-votes': ['two-votes', 'vote-cleared', 'vote-changed', 'sent-vote-erased'],
  'vote-for-older-log': ['vote-for-shorter-log', 'claims-better-log'],
  'leader-without-majority': ['too-few-votes', 'votes-not-arrived', 'vote-not-asked-for'],
  'old-term-obeyed': ['old-leader-obeyed', 'vote-in-old-term', 'answers-below-vote', 'term-falls'],
  'vote-not-saved': ['vote-not-durable', 'own-vote-not-durable'],
  'term-not-saved': ['term-not-durable'],
  'entries-not-saved': ['entries-not-durable', 'own-write-counted-early'],
  'not-restored': ['persist', 'restart-loses-term', 'restart-loses-vote'],
  'start-result': ['Start'],
  'busy-rpcs': ['endless-exchange'],
  'candidate-stays': ['candidate-stays'],
  'early-election': ['times-out-early', 'vote-restarts-no-timer'],
  'index-falls': ['commit-falls', 'match-falls', 'next-not-above-match'],
};

/** The topic of the first of these codes that has a topic. */
export function labTopicOf(codes: readonly string[]): string | undefined {
  const topics = Object.keys(LAB_TOPIC_CODES);
  return codes.flatMap((code) => topics.filter((id) => LAB_TOPIC_CODES[id].includes(code))).at(0);
}
