import { finalCheckExemptions } from '../final-check-exemptions.ts';
import { like, reportNotRecovered, rule } from '../rule.ts';

export const noLeader = rule({
  property: 'convergence',
  code: 'no-leader',
  headline: 'No leader is elected',
  evidence: 'outcome',
  says: 'After faults end, the cluster elects a leader.',
  source: 'paper 5.6',
  reports: ['status'],
  parts: ['recover-alone'],
  exemptions: finalCheckExemptions(
    'no-majority',
    'no-known-majority',
    'open-change',
    'removed-disturber',
    'slow-messages',
    'equal-timeouts',
    'short-terms',
    'withheld-ticks',
  ),
  on: {
    stalled(check, { leader }) {
      if (leader === undefined) reportNotRecovered(check, 'there is no leader');
    },
  },
});

export const noWrite = rule({
  ...like(noLeader),
  code: 'no-write',
  headline: 'Cluster accepts no writes',
  says: 'After faults end, a new write succeeds.',
  reports: [],
  exemptions: finalCheckExemptions(
    'no-majority',
    'open-change',
    'damaged-leader',
    'slow-messages',
    'equal-timeouts',
    'short-terms',
    'lost-data',
    'not-formed',
    'no-intact-majority',
  ),
  on: {
    stalled(check, { hasWritten }) {
      if (!hasWritten) reportNotRecovered(check, 'a new write did not succeed');
    },
  },
});
