// A node that leads term 1 without votes, because it has founded the cluster.

import type { SomeCases } from '../trial.ts';
import { beside } from './edits.ts';

export const FOUNDERS = {
  'too-few-votes/founder': beside(
    { design: 'founder', lines: 'cluster of 3; client a; tick 5; crash 0; restart 0; tick 5' },
    {
      mistake: 'takes the next term without votes after a restart',
      edits: [
        ['inputs.ts', '!joins && node.term === 0) found', '!joins) found'],
        ['election.ts', 'node.enterTerm(1, ', 'node.enterTerm(node.term + 1, '],
      ],
    },
  ),
} satisfies SomeCases;
