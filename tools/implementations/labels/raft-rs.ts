import type { Labels } from './label.ts';

export const RAFT_RS: Labels = {
  'A sole voter with a learner can lead the same term twice': {
    found: 'not recorded',
    status: 'unreported',
    report: 'sole-voter-diverges',
  },
  'A crash between entries and the commit index lets an outdated configuration elect a leader': {
    found: 'fuzz',
    status: 'unreported',
    report: 'lost-commit-index',
  },
  'A follower panics if it campaigns while it persists a snapshot': {
    found: 'suite or fuzz',
    status: 'unreported',
  },
  'A voter does not learn from a learner that it is the sole voter': {
    found: 'fuzz',
    status: 'unreported',
    exempt: [
      'by design',
      'A design in which a configuration takes effect when it is applied needs the old voters until the commit is known.',
    ],
  },
  '`RawNode::campaign` makes a non-voter campaign': {
    found: 'suite',
    status: 'unreported',
    exempt: ['by design', 'The node campaigns, as the documentation of the call says.'],
  },
  'A sole voter panics if it campaigns during a write': { found: 'fuzz', status: 'unreported' },
};
