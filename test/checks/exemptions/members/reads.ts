// Reads at a change of the leader or of the members.

import * as core from '../../../../core/index.ts';
import { holdsLease } from '../../../../core/reads.ts';
import type { Edit } from '../../../designs/planted.ts';
import { ELECT, instead, misreads } from '../../bugs.ts';
import { type Bug, type Case, UNCHANGED } from '../../case.ts';
import type { SomeCases } from '../trial.ts';
import { pair, THREE, TRY } from './parts.ts';

/** n1 gets its ReadIndex from n0 only after another write, and after its own election. */
const OVERTAKEN: Case = {
  given: `${THREE}; ${ELECT}; hold read-response; client 1 reads x from 1; tick 5; client 2 sends a to 0; settle`,
  lines: 'campaign 1 by force; settle; release; tick 3',
};

/** A sole voter reads at once, by the commit index that it has stored. */
const READS_ALONE: Edit = [
  'leader.ts',
  'node.commit < firstIndex',
  'node.commit < firstIndex && peers.size > 0',
];
const READ_AFTER_RESTART = 'crash 0; restart 0; elect 0; tick 2; client 2 reads x from 0; tick 3';

const CONFIRMS_BY_COMMITTED: Edit = [
  'leader.ts',
  'hasMajority(node.members, confirms)',
  'hasMajority(node.log.configurationAt(node.commit).members, confirms)',
];
const ALONE = 'cluster of 1; no convergence; elect 0; tick 3';

/** A leader answers forwarded reads at once while it trusts its lease. */
function vouchesIf(trusts: (node: core.Node) => boolean): Bug {
  return instead('read-request', (node, message, out) => {
    if (!trusts(node)) return core.step(node, message, out);
    const { from: to, id, request } = message;
    out.messages.push({
      kind: 'read-response',
      from: node.id,
      to,
      id,
      request,
      ok: true,
      readIndex: node.commitIndex,
    });
  });
}

const LEASED = `cluster of 5 with leaseReads on; no convergence; ${ELECT}; hold read-response`;
/** n1 still follows n0, and gets its answer only once it knows the next leader. */
const READS_FROM_OLD_LEADER = `clock 1 stops 90; partition 0 1 | 2 3 4; tick 40; client 2 writes x = 5 to 2; tick 9; ${TRY} client 1 reads x from 1 without redirects; tick 3; heal; tick 6; release; tick 2`;

export const READS = {
  'read-before-commit-in-term/earlier-read': {
    legal: OVERTAKEN,
    bug: {
      mistake: 'loses the index of a read that waited for its election',
      ...OVERTAKEN,
      bug: misreads('read-response', () => ({ readIndex: 0 })),
    },
  },
  'read-before-commit-in-term/sole-voter': pair(
    // The sole voter's log has an entry that was never committed.
    {
      design: 'no-no-op',
      edits: [READS_ALONE],
      lines: `cluster of 1 with logs [1]; no convergence; ${READ_AFTER_RESTART}`,
    },
    {
      mistake: 'has not stored its commit index',
      edits: [['node.ts', 'Math.min(start.commit, this.log.last.index)', '0']],
      lines: `${ALONE}; client 1 writes x = 5; tick 4; ${READ_AFTER_RESTART}`,
    },
  ),
  'read-without-quorum/former-configuration': pair(
    {
      design: 'paper',
      edits: [CONFIRMS_BY_COMMITTED],
      lines: `${ALONE}; hold append-response; add 1; tick 3; client 1 reads x from 0; tick 3`,
    },
    {
      mistake: 'confirms by the old voters after the change is committed',
      edits: [
        [
          'leader.ts',
          'configurationAt(node.commit)',
          'configurationAt(node.configuration.index - 1)',
        ],
      ],
      lines: `${ALONE}; add 1; tick until 0.commitIndex is 2; hold append-response; client 1 reads x from 0; tick 3`,
    },
  ),
  'read-outlives-leader/broken-lease': {
    legal: {
      given: LEASED,
      lines: `clock 0 stops 90; ${READS_FROM_OLD_LEADER}`,
      adapter: UNCHANGED,
      bug: vouchesIf((node) => node.role.kind === 'leader' && holdsLease(node, node.role)),
    },
    bug: {
      mistake: 'trusts a lease that has ended',
      given: LEASED,
      lines: READS_FROM_OLD_LEADER,
      adapter: UNCHANGED,
      bug: vouchesIf(() => true),
    },
  },
} satisfies SomeCases;
