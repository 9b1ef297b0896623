// A leader that only a late message shows, when it has a newer term and other configurations.

import type { Edit } from '../../../designs/planted.ts';
import { ELECT, PLAIN } from '../../bugs.ts';
import { TRY } from '../members/parts.ts';
import type { ExemptionCases, FaultyTrial, SomeCases } from '../trial.ts';
import { before, beside, eachTick } from './edits.ts';

/** A leader neither sends nor shows its role until its first entry is durable. */
const LEADS_AFTER_WRITE: readonly Edit[] = [
  ['node.ts', 'outbox.durable.term < term', 'outbox.isWriting'],
  before(
    'node.ts',
    'const isHint =',
    "if (this.role.firstIndex > this.outbox.durable.index) return { role: 'candidate', term, vote, leader: NOBODY, commit: this.commit };",
  ),
];

const WINS_BY_WAITING = eachTick(
  "if (node.role.kind === 'candidate' && node.id === 1) node.role.votes.add(2);",
);

/** n2 elects n1. During the first write of n1, n2 takes over, and adds two voters. n1 applies only the first. */
const scenario = (ballot: string): string =>
  [
    `${PLAIN}; no convergence; ${ELECT}; drop all append-response to 0; ${TRY} add 3; tick 3`,
    `cut 1 -> 0; campaign 1; disk 1 slow 40; ${ballot}; tick 2`,
    'campaign 2; campaign 2; tick until 2 is leader; tick 8; add 4 through 2; tick 35',
  ].join('; ');

const lateLeader = (lost: string, failsBy: NonNullable<FaultyTrial['failsBy']>): ExemptionCases =>
  beside(
    { design: 'members-on-apply', edits: LEADS_AFTER_WRITE, lines: scenario('tick 1') },
    {
      mistake: `leads unseen although the ${lost} was lost`,
      edits: [WINS_BY_WAITING],
      lines: scenario(`drop all ${lost}; tick 1`),
      failsBy,
    },
  );

export const LATE_LEADERS = {
  'too-few-votes/late-leader': lateLeader('vote-request from 1', 'too-few-votes'),
  'votes-not-arrived/late-leader': lateLeader('vote-response to 1', 'votes-not-arrived'),
  'elected-by-old-members/late-leader': lateLeader('vote-request from 1', 'too-few-votes'),
} satisfies SomeCases;
