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
    termOrVoteChanged(check, { id, name, disk }, before, now) {
      if (now.term >= before.term) return;
      check.fail(id, {
        ...(now === disk ? { facts: ['on-disk'] } : { facts: [], evidence: 'convention' }),
        about: { term: before.term },
        message: `${name}’s term${now === disk ? ' on its disk' : ''} falls from ${before.term} to ${now.term}`,
        expected: `a term of at least ${before.term}`,
        observed: `term ${now.term}`,
      });
    },
  },
});
