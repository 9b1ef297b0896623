// A status from before a blocked call, or from its middle.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import { before, led, MINORITY, WRITE } from './common.ts';

/** A status shows a call only once its writes have ended. */
export const HOLDS_STATUS: Edit[] = [
  ['outbox.ts', 'this.closed.push(this.close());', 'this.closed.push(this.open); this.open = {};'],
  before(
    'node.ts',
    'this.outbox.store(write,',
    'write = { term: this.term, vote: this.hard.vote, ...write };',
  ),
];

const FORGETS_NEW_TERM: Edit = [
  'server.ts',
  'receive(node, input.body as Message);',
  `{ const { hard, role, leader } = node;
     receive(node, input.body);
     if (input.body.entries && node.term > hard.term) Object.assign(node, { hard, role, leader }); }`,
];

/** The first that a node learns of term 2 is an entry that replaces its own. */
export const replacedOn = (id: number): string =>
  `${MINORITY}; ${WRITE}; hold all to {0 1}; hold all from {0 1}; heal; campaign 2; settle; ` +
  `disk ${id} slow 2; deliver next append-request from 2 to ${id}; tick 6`;

function behindItsDisk(id: number): ExemptionCases {
  const legal = { design: 'blocking', edits: HOLDS_STATUS, lines: replacedOn(id) };
  const mistake = 'stores the newer leader’s term and entries, and goes on in its old term';
  return { legal, bug: { ...legal, edits: [...HOLDS_STATUS, FORGETS_NEW_TERM], mistake } };
}

/** A node changes its term, stores it, and only then changes its role. */
const TERM_FIRST = before('node.ts', 'this.store({ term, vote, ...state });', 'this.hard = hard;');
const KEEPS_LEADING = before(
  'inputs.ts',
  "node.become({ kind: 'follower' });",
  "if (node.id !== 0 || node.role.kind !== 'leader')",
);

function deposed(meanwhile: string, waive: string[] = []): ExemptionCases {
  const lines = `${led(3)}; isolate 0; ${meanwhile}; hold append-request to 0; heal; tick 6`;
  const legal = { design: 'blocking', edits: [TERM_FIRST], lines };
  const mistake = 'adopts a newer term and keeps leading';
  return {
    legal,
    bug: { ...legal, edits: [TERM_FIRST, KEEPS_LEADING], options: { waive }, mistake },
  };
}

/** A sole voter does this before it writes an entry. */
function beforeOwnWrite(code: string) {
  return {
    design: 'blocking',
    edits: [
      before('node.ts', 'this.store({ entries });', `this.commit = this.log.last.index; ${code}`),
    ],
    lines: `${led(1).replace('campaign', 'disk 0 slow 2; campaign')}; ${WRITE}`,
    options: { failOn: 'act' } as const,
  };
}

export const STATUSES = {
  'leader-replaces-entries/during-write': behindItsDisk(0),
  'acknowledged-entry-removed/during-write': behindItsDisk(1),
  'two-leaders/during-write': deposed('campaign 1; settle'),
  'too-few-votes/during-write': deposed('hold vote-request; campaign 1'),
  'leader-lacks-entry/during-write': deposed(
    'campaign 1; settle; hold vote-request; crash 1; campaign 2',
    ['too-few-votes', 'own-vote-not-durable'],
  ),
  'own-write-counted-early/during-write': {
    legal: beforeOwnWrite(''),
    bug: {
      ...beforeOwnWrite('this.outbox.open.committed = entries; this.applied = this.commit;'),
      mistake: 'also applies the entry before its write',
    },
  },
} satisfies SomeCases;
