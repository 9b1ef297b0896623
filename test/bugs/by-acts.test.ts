// With `--fail-on act`, no bug of the built-in Raft goes unnoticed in its own scenario. Its assertions are off.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { sweep } from '../setup/sweep.ts';
import { BUGS, bugIds, withoutExpectation, runText, scenarioOf } from './planted.ts';

/**
 * Bugs that only warn, each with its rule. Their scenarios end before anything unsafe happens, or
 * they only disturb or delay the cluster.
 */
const ONLY_WARN: Record<string, string> = {
  'applied-over-stale-log': 'other-entry-committed',
  'campaign-on-live-leader': 'steps-down-with-quorum',
  'campaign-with-pending-snapshot': 'learner-campaigns',
  'commit-index-regress': 'commit-falls',
  'commit-waits-for-own-disk': 'quorum-is-ready',
  'compaction-waits-for-slowest-peer': 'log-grows',
  'disruptive-removed-server': 'pre-votes-against-leader',
  'every-campaign-by-force': 'leader-heeds-candidate',
  'full-disk-leader-blocks-quorum': 'full-disk',
  'heartbeat-contact-not-recorded': 'times-out-early',
  'lagging-learner-promoted': 'promoted-too-early',
  'late-request-rejection-counts': 'next-not-above-match',
  'leader-grants-prevote': 'pre-votes-against-leader',
  'learner-campaigns': 'learner-campaigns',
  'learner-restarts-as-voter': 'learner-campaigns',
  'lease-without-vote-stickiness': 'leader-heeds-candidate',
  'match-index-regress': 'match-falls',
  'next-index-not-above-match': 'next-not-above-match',
  'no-contact-credit-during-snapshot': 'steps-down-with-quorum',
  'no-prevote-partial-partition': 'campaign-without-pre-votes',
  'old-leader-kept-in-new-term': 'leader-of-earlier-term',
  'old-leader-refuses-transferee': 'transfer-fails',
  'prevote-has-side-effects': 'term-without-campaign',
  'prevote-without-checkquorum': 'leads-without-quorum',
  'promotion-needs-the-whole-log': 'no-promotion',
  'proposals-accepted-during-transfer': 'transfer-fails',
  'reconfig-does-not-release-waiting-reads': 'unanswered-read',
  'removed-leader-never-steps-down': 'removed-leader-leads',
  'removed-leader-steps-down-early': 'steps-down-early',
  'self-vote-not-recorded': 'two-votes',
  'single-server-no-term-barrier': 'no-commit-in-term',
  'stale-prevote-after-winning': 'campaign-without-pre-votes',
  'stale-timeoutnow-after-abort': 'leader-heeds-candidate',
  'timeout-now-before-entries-arrive': 'transfer-fails',
  'transfer-blocked-by-prevote-or-lease': 'transfer-fails',
  'transfer-to-learner': 'orders-non-voter',
  'vote-cleared-on-same-term-role-change': 'vote-cleared',
};

const bugs = bugIds
  .map((id) => loadBug(join(BUGS, id)))
  .filter(({ edits }) => edits.every(({ file }) => file.startsWith('core/')));

const third = bugs.filter((_, at) => at % 3 === 1);

test.each(sweep(sweep(bugs, third), bugs.slice(0, 1), 'long'))(
  'under `--fail-on act`, the planted bug $id fails its scenario, or gives its listed warning',
  async (bug) => {
    const text = withoutExpectation(scenarioOf(bug.id));
    const engine = await plantBug(bug);
    const { verdict, warnings = [] } = runText(engine, text, { failOn: 'act', lenient: true });
    if (bug.id in ONLY_WARN)
      expect([verdict, warnings[0].rule]).toEqual(['passed', ONLY_WARN[bug.id]]);
    else expect(['violated', 'stalled', 'broken']).toContain(verdict);
  },
);
