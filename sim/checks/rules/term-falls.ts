import { reportsLess } from '../../common/declared/model.ts';
import { rule } from '../rule.ts';

export const termFalls = rule({
  property: 'term-and-vote-monotone',
  code: 'term-falls',
  headline: 'Term goes backwards',
  evidence: 'act',
  says: 'A node’s term never decreases, in memory or on disk.',
  source: 'paper Figure 2',
  reports: ['status'],
  on: {
    termOrVoteChanged(check, { id, name, disk, hasStorageError }, before, now) {
      if (now.term >= before.term) return;
      // With all reports, `answers-below-vote` shows the harm. A candidate may take back a term that it has not
      // used, and any node may take back one that it could not store.
      const {
        raft,
        before: { role },
      } = check.world;
      const isOnlySign = reportsLess(raft.about) && !role.endsWith('candidate') && !hasStorageError;
      check.fail(id, {
        facts: now === disk ? ['on-disk'] : [],
        ...(now !== disk && !isOnlySign && { evidence: 'convention' }),
        about: { term: before.term },
        message: `${name}’s term${now === disk ? ' on its disk' : ''} falls from ${before.term} to ${now.term}`,
        expected: `a term of at least ${before.term}`,
        observed: `term ${now.term}`,
      });
    },
  },
});
