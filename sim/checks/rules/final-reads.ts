import { endpointName } from '../../common/endpoint.ts';
import type { UnservedRead } from '../final-check-facts.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { type Check, reportNotRecovered, rule } from '../rule.ts';

const FINAL_READ_RULE_FIELDS = {
  property: 'convergence',
  evidence: 'outcome',
  source: 'thesis 6.4',
  reports: ['status'],
  needs: ['reads'],
  parts: ['final-reads'],
  exemptions: finalCheckExemptions('slow-messages', 'leader-changed'),
} as const;

export const leaderIgnoresRead = rule({
  ...FINAL_READ_RULE_FIELDS,
  code: 'leader-ignores-read',
  headline: 'Leader does not answer reads',
  says: 'After faults end, the leader answers a new read.',
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === true && !read.isRefused) reportUnansweredRead(check, read);
    },
  },
});

export const memberIgnoresRead = rule({
  ...FINAL_READ_RULE_FIELDS,
  code: 'member-ignores-read',
  headline: 'Node does not answer reads',
  says: 'After faults end, every member answers or rejects a new read.',
  on: {
    stalled(check, { read }) {
      if (read?.isAtLeader === false) reportUnansweredRead(check, read);
    },
  },
});

export const leaderRefusesRead = rule({
  ...FINAL_READ_RULE_FIELDS,
  code: 'leader-refuses-read',
  headline: 'Leader rejects reads',
  says: 'After faults end, the leader does not reject a new read.',
  on: {
    stalled(check, { read }) {
      if (read?.isRefused === true)
        reportNotRecovered(check, `${endpointName(read.node)} leads and rejects a new read`);
    },
  },
});

function reportUnansweredRead(check: Check, { node }: UnservedRead): void {
  reportNotRecovered(check, `${endpointName(node)} does not answer a new read`);
}
