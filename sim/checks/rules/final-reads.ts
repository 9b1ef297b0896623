import { endpointName } from '../../common/endpoint.ts';
import { OMISSIONS } from '../../common/findings/gaps.ts';
import type { MissingRead } from '../../liveness/fresh-reads.ts';
import { excuses } from '../excuses.ts';
import { type Check, reportMissing, rule } from '../rule.ts';

const exemptions = {
  ...excuses('slow-messages'),
  'leader-changed': {
    when: OMISSIONS['leader-changed'],
    still: 'one of three more tries succeeds, unless leaders also change without reads',
  },
};

export const leaderIgnoresRead = rule({
  property: 'convergence',
  code: 'leader-ignores-read',
  headline: 'Leader does not answer reads',
  evidence: 'outcome',
  says: 'After faults end, the leader answers a new read.',
  source: 'thesis 6.4',
  reports: ['status'],
  needs: ['reads'],
  parts: ['final-reads'],
  exemptions,
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === true && !read.isRefused) reportSilence(check, read);
    },
  },
});

export const memberIgnoresRead = rule({
  property: 'convergence',
  code: 'member-ignores-read',
  headline: 'Node does not answer reads',
  evidence: 'outcome',
  says: 'After faults end, every member answers or rejects a new read.',
  source: 'thesis 6.4',
  reports: ['status'],
  needs: ['reads'],
  parts: ['final-reads'],
  exemptions,
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === false) reportSilence(check, read);
    },
  },
});

export const leaderRefusesRead = rule({
  property: 'convergence',
  code: 'leader-refuses-read',
  headline: 'Leader rejects reads',
  evidence: 'outcome',
  says: 'After faults end, the leader does not reject a new read.',
  source: 'thesis 6.4',
  reports: ['status'],
  needs: ['reads'],
  parts: ['final-reads'],
  exemptions,
  on: {
    stalled(check, { read }) {
      if (read?.isRefused === true)
        reportMissing(check, `${endpointName(read.node)} leads and rejects a new read`);
    },
  },
});

function reportSilence(check: Check, { node }: MissingRead): void {
  reportMissing(check, `${endpointName(node)} does not answer a new read`);
}
