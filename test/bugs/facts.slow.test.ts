// Different causes of one failure get different facts, so that a known bug hides no other.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { BUGS, withoutExpectation, runText, scenarioOf } from './planted.ts';
import { sampleOf } from '../setup/sweep.ts';

const FINDINGS = {
  'leader-local-read-no-quorum': 'stale-read: no-peer-asked replaced-leader',
  'read-quorum-off-by-one': 'stale-read: answers-not-awaited replaced-leader',
  'readindex-context-reuse': 'stale-read: quorum-answered replaced-leader',
  'learner-counted-in-checkquorum-or-lease': 'stale-read: non-voter-answered replaced-leader',
  'readindex-before-noop-commit': 'stale-read: no-commit-in-term',
  'pending-reads-not-failed-on-stepdown': 'stale-read: read-from-earlier-term',
  'removed-leader-serves-readindex': 'stale-read: no-leader',
  'lease-kept-after-timeout-now': 'stale-read: after-transfer by-lease replaced-leader',
  'lease-without-checkquorum': 'stale-read: by-lease lease-outlasts-timeout replaced-leader',
  'lease-starts-at-acknowledgement': 'stale-read: by-lease quorum-answered replaced-leader',
  'restarted-follower-forgets-lease-promise':
    'stale-read: by-lease replaced-leader voter-restarted',
  'snapshot-state-exit-needs-equality':
    'member-behind: leader-repeats-snapshot member-lacks-entries',
  'inflight-quota-leak': 'member-behind: leader-sends-no-entries member-lacks-entries',
  'learners-are-sent-nothing': 'member-behind: member-is-sent-nothing',
  'higher-term-response-ignored': 'member-behind: member-answers member-in-later-term',
  'low-term-append-ignored-silently': 'member-behind: member-in-later-term member-is-silent',
  'transfer-flag-never-cleared': 'no-write: leader-refuses log-is-committed',
  'candidate-ignores-prevote': 'no-leader: lacks-pre-votes possible-winner-loses',
  'prevote-without-log-check': 'no-leader: lacks-votes possible-winner-loses',
};

/** The invariant violations that precede those user-visible failures. */
const EARLIER: Record<string, string> = {
  'leader-local-read-no-quorum': 'read-without-quorum: too-few-answers',
  'read-quorum-off-by-one': 'read-without-quorum: too-few-answers',
  'readindex-context-reuse': 'read-without-quorum: earlier-requests-answered',
  'learner-counted-in-checkquorum-or-lease': 'read-without-quorum: non-voter-answered',
  'removed-leader-serves-readindex': 'read-without-quorum: not-the-leader',
  'readindex-before-noop-commit': 'read-before-commit-in-term: ',
  'prevote-without-log-check': 'pre-vote-for-shorter-log: ',
};

it.each(sampleOf(Object.entries(FINDINGS), 2, 'long'))(
  'the planted bug %s is reported with the rule and facts %s',
  async (id, expected) => {
    const planted = await plantBug(loadBug(join(BUGS, id)));
    const find = (disabled: string[]) => {
      const { failure } = runText(planted, withoutExpectation(scenarioOf(id)), {
        lenient: true,
        disabled,
      });
      return failure!.finding!;
    };
    const textOf = ({ rule, facts }: ReturnType<typeof find>) => `${rule}: ${facts.join(' ')}`;
    const first = find([]);
    expect(textOf(first)).toBe(EARLIER[id] ?? expected);
    // The bug that counts learners also makes a leader step down while a quorum of voters answers, so
    // `no-disruption` is left out too.
    if (id in EARLIER) expect(textOf(find([first.property, 'no-disruption']))).toBe(expected);
  },
);
