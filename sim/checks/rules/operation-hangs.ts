import { rule } from '../rule.ts';

export const operationHangs = rule({
  property: 'responsiveness',
  code: 'operation-hangs',
  headline: 'Operation does not return',
  evidence: 'outcome',
  says: 'An adapter’s operation returns on a member of a cluster that has recovered.',
  source: 'common practice',
  needs: ['operations'],
  reports: [],
  on: {
    operationOverdue(check, { id, name }, { name: operation, text, since }, ticks) {
      check.fail(id, {
        facts: [operation],
        message: `\`call ${text}\` on ${name}, from tick ${since}, does not return`,
        expected: 'a result or an error, at the latest when the cluster has recovered',
        observed: `none ${ticks} ticks after the recovery`,
      });
    },
  },
});
