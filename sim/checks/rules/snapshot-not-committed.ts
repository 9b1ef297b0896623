import { positionName } from '../../common/endpoint.ts';
import { isCommittedSnapshot } from '../facts/replication/logs.ts';
import { rule } from '../rule.ts';

export const snapshotNotCommitted = rule({
  property: 'state-machine-safety',
  code: 'snapshot-not-committed',
  headline: 'Snapshot of uncommitted entries',
  evidence: 'act',
  says: 'A snapshot covers only committed entries.',
  source: 'paper 7',
  reports: ['status', 'writes'],
  on: {
    holdsSnapshot(check, { id, name }, snapshot) {
      if (isCommittedSnapshot(check.ledger, snapshot)) return;
      const { committedIndex } = check.ledger;
      const { index, term } = snapshot;
      const end = positionName(index, term);
      check.fail(id, {
        facts: [index > committedIndex ? 'beyond-commit' : 'other-term'],
        about: { index },
        message: `${name} has a snapshot up to ${end}, which is not committed`,
        expected: `a snapshot of what is committed, up to index ${committedIndex}`,
        observed: `a snapshot up to ${end}`,
      });
    },
  },
});
