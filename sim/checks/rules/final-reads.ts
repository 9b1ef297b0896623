import { endpointName } from '../../common/endpoint.ts';
import type { MissingRead } from '../../liveness/fresh-reads.ts';
import { excuses } from '../excuses.ts';
import { type Check, reportMissing, rule } from '../rule.ts';

const ABOUT_READS = {
  property: 'convergence',
  evidence: 'outcome',
  source: 'thesis 6.4',
  reports: ['status'],
  needs: ['reads'],
  parts: ['final-reads'],
  exemptions: excuses('slow-messages', 'leader-changed'),
} as const;

export const leaderIgnoresRead = rule({
  ...ABOUT_READS,
  code: 'leader-ignores-read',
  headline: 'Leader does not answer reads',
  says: 'After faults end, the leader answers a new read.',
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === true && !read.isRefused) reportSilence(check, read);
    },
  },
});

export const memberIgnoresRead = rule({
  ...ABOUT_READS,
  code: 'member-ignores-read',
  headline: 'Node does not answer reads',
  says: 'After faults end, every member answers or rejects a new read.',
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === false) reportSilence(check, read);
    },
  },
});

export const leaderRefusesRead = rule({
  ...ABOUT_READS,
  code: 'leader-refuses-read',
  headline: 'Leader rejects reads',
  says: 'After faults end, the leader does not reject a new read.',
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
