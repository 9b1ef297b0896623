import type { Labels } from './label.ts';

export const JETSTREAM: Labels = {
  'By default, a power cut loses confirmed messages': { found: 'reading', status: 'reported' },
  'A power cut can undo the truncation of a log': {
    found: 'fuzz',
    status: 'unreported',
    report: 'removed-block-returns',
  },
  'A full disk can make a node delete its term, its vote and its log': {
    found: 'fuzz',
    status: 'unreported',
  },
  'A majority elects no leader while its best candidate waits for a catch-up': {
    found: 'fuzz',
    status: 'unreported',
  },
};
