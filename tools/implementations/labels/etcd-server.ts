import type { Labels } from './label.ts';

export const ETCD_SERVER: Labels = {
  'A restart brings back overwritten entries, and a committed write is lost': {
    found: 'fuzz',
    status: 'reported',
    report: 'overwritten-entries-return',
  },
  'A removed leader serves stale reads if one voter is left': {
    found: 'fuzz',
    status: 'unreported',
    report: 'removed-leader-stale-read',
  },
  'A new member needs up to a minute to start while the cluster has no quorum': {
    found: 'fuzz',
    status: 'reported',
    exempt: ['by design', 'Each wait has a timeout, and etcd promises no time for a start.'],
  },
};
