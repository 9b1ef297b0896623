import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { reportNotRecovered, rule } from '../rule.ts';

export const peerBehind = rule({
  property: 'convergence',
  code: 'peer-behind',
  headline: 'Read-only peer does not catch up',
  evidence: 'outcome',
  says: 'After faults end, a read-only peer that knows an intact member catches up.',
  source: 'paper 5.6',
  needs: ['read-only-peers'],
  parts: ['read-only-peers'],
  exemptions: finalCheckExemptions('no-source', 'unfit-source', 'slow-messages'),
  on: {
    stalled(check, { arePeersUpToDate }) {
      if (!arePeersUpToDate)
        reportNotRecovered(check, 'a read-only peer does not get what is committed');
    },
  },
});
