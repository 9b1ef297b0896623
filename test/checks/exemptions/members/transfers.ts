// Leadership transfers that fail although nothing else does.

import type { Edit } from '../../../designs/planted.ts';
import type { SomeCases } from '../trial.ts';
import { before, LED, pair, TRY } from './parts.ts';

/** No fault is recent. */
const CALM = `${LED}; tick 20`;
const TRANSFER = `${TRY} transfer leadership to 1`;

const obeysOnlyIf = (condition: string): Edit => [
  'inputs.ts',
  'if (isCurrent) campaign',
  `if (isCurrent && ${condition}) campaign`,
];
const IGNORES_ORDERS = { mistake: 'ignores the TimeoutNow', edits: [obeysOnlyIf('false')] };

/** A transfer keeps no other request out. */
const STAYS_OPEN: Edit = ['requests.ts', 'role.transfer !== null', 'false'];

export const TRANSFERS = {
  'orders-non-voter/former-voter': pair(
    {
      design: 'paper',
      edits: [STAYS_OPEN],
      lines: `${LED}; disk 1 slow 6; client 1 sends a to 0; tick; ${TRANSFER}; allow error timed-out: demote 1; tick 9`,
    },
    {
      mistake: 'accepts a transfer to a node that it has demoted',
      edits: [['requests.ts', '!isVoter(node.members, to)', 'false']],
      lines: `${LED}; demote 1; tick 9; ${TRANSFER}; tick 9`,
    },
  ),
  'transfer-fails/open-change': pair(
    {
      design: 'members-on-apply',
      edits: [obeysOnlyIf('node.log.configurationAt(Infinity).index <= node.applied')],
      lines: `cluster of 3; elect 0; tick 30; demote 2; ${TRANSFER}; tick 30`,
    },
    {
      mistake: 'never gives that transfer up',
      edits: [['leader.ts', 'now >= leader.transfer.until', 'false']],
      failsBy: 'no-write',
    },
  ),
  'transfer-fails/other-transfer': pair(
    {
      design: 'paper',
      edits: [STAYS_OPEN],
      lines: `${CALM}; ${TRANSFER}; ${TRY} transfer leadership to 2; tick 30`,
    },
    IGNORES_ORDERS,
  ),
  'transfer-fails/appended': pair(
    // The leader gives the transfer up with the TimeoutNow. Without `progress`, a write on its way counts as a wait.
    {
      design: 'blocking',
      edits: [before('leader.ts', 'transfer.isOrdered = true;', 'node.role.transfer = null;')],
      lines: `${CALM}; client 1 sends a to 0; ${TRANSFER}; tick 2; ${TRY} client 2 sends b to 0; tick 30`,
    },
    {
      mistake: 'accepts writes from the start of a transfer',
      lines: `${CALM}; ${TRANSFER}; ${TRY} client 2 sends b to 0; tick 30`,
    },
  ),
  'transfer-fails/slow-messages': pair(
    { design: 'paper', lines: `${LED}; set disk.latency to 12; tick 25; ${TRANSFER}; tick 60` },
    IGNORES_ORDERS,
  ),
  'transfer-fails/backlog': pair(
    {
      design: 'paper',
      lines: `${LED}; disk {0 2} slow 70; client 1 sends a to 0; tick 3; disk {0 2} works; tick 25; ${TRANSFER}; tick 90`,
    },
    IGNORES_ORDERS,
  ),
  'transfer-fails/other-candidate': pair(
    // The removed n2 campaigns in a later term just as n1 does.
    {
      design: 'paper',
      lines: `cluster of 3 with preVote off, checkQuorum off; no convergence; elect 0; tick 12; remove 2; set network.latency to 3; tick 49; ${TRANSFER}; tick 30`,
    },
    IGNORES_ORDERS,
  ),
} satisfies SomeCases;
