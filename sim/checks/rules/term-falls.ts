import { omitsSomeReport } from '../../common/declared/model.ts';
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
    termOrVoteChanged(check, { id, name, disk, life }, before, now) {
      if (now.term >= before.term) return;
      // A term that falls only in memory usually breaks just a convention, because `answers-below-vote`
      // reports any unsafe act that follows. That rule is off if the adapter reports less, so the fall itself
      // then counts as an act. But a candidate may take back a term that it has not used, and any node a term
      // that it could not store.
      const { raft } = check.world;
      const { role } = check.world.before;
      const isOnlySign =
        omitsSomeReport(raft.about) && !role.endsWith('candidate') && !life.hasStorageError;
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
