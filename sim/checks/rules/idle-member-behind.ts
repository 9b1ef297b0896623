import { endpointNames } from '../../common/endpoint.ts';
import { reportMissing, rule } from '../rule.ts';

export const idleMemberBehind = rule({
  property: 'convergence',
  code: 'idle-member-behind',
  headline: 'Replica stays behind in an idle cluster',
  evidence: 'outcome',
  says: 'After faults end, every running member applies all committed entries without a new write.',
  source: 'paper 5.3',
  reports: [],
  parts: ['catch-up'],
  on: {
    stalled(check, { idleBehind: behind }) {
      if (behind.length === 0) return;
      const verb = behind.length === 1 ? 'does' : 'do';
      reportMissing(
        check,
        `${endpointNames(behind)} ${verb} not apply committed entries while the cluster is idle`,
      );
    },
  },
});
