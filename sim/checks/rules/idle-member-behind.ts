import { endpointNames } from '../../common/endpoint.ts';
import { EXEMPTION_REASONS } from '../../common/findings/gaps.ts';
import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { reportNotRecovered, rule } from '../rule.ts';

export const idleMemberBehind = rule({
  property: 'convergence',
  code: 'idle-member-behind',
  headline: 'Replica stays behind in an idle cluster',
  evidence: 'outcome',
  says: 'After faults end, every running member applies all committed entries without a new write.',
  source: 'paper 5.3',
  reports: [],
  parts: ['catch-up'],
  exemptions: {
    ...finalCheckExemptions('slow-messages', 'short-terms', 'unknown-leader'),
    'damaged-leader': {
      when: EXEMPTION_REASONS['damaged-leader'],
      still:
        'the other nodes catch up without that node, in a copy of the cluster, unless that copy is exempt too; under a lasting leader, members that have rejected no damaged entry catch up, or reach its commit index if they are no quorum',
    },
    'no-entry-in-term': {
      when: 'the leader has no entry of its term, so it cannot know all that is committed',
      still: 'members apply what that leader knows to be committed',
    },
    'only-commands': {
      when: 'a library hands out no-ops and configurations only with the next command',
      still: 'members commit those entries, and apply every command',
    },
  },
  on: {
    stalled(check, { idleBehind: behind }) {
      if (behind.length === 0) return;
      const verb = behind.length === 1 ? 'does' : 'do';
      reportNotRecovered(
        check,
        `${endpointNames(behind)} ${verb} not apply committed entries while the cluster is idle`,
      );
    },
  },
});
