import type { Unreachable } from './unreachable.ts';

export const ELECTIONS: readonly Unreachable[] = [
  {
    cases: 'pre-vote-response/candidate|leader/granted/newer',
    because: 'A node that asks for pre-votes gives up the election of its present term.',
  },
  {
    cases: 'outdated-candidate',
    in: (on) => on.has('always-pre-vote'),
    because: 'Pre-vote cannot be turned off.',
  },
];
