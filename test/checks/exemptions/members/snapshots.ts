// Snapshots of nodes that joined with an empty disk.

import * as core from '../../../../core/index.ts';
import { ELECT } from '../../bugs.ts';
import type { Bug } from '../../case.ts';
import type { SomeCases } from '../trial.ts';
import { before, pair, THREE } from './parts.ts';

/** n3 has joined after nine entries, and has applied none. */
const JOINED = `${THREE}; ${ELECT}; client a b c d e f g h; tick 50; add 3 as learner; pause apply on 3; tick 12`;
const COMPACTING = `${JOINED}; set snapshot.every to 2; set snapshot.keep to 0`;
const APPLIES_SLOWLY =
  'repeat 8 times; apply next 1 entry on 3; tick; end; resume apply on 3; client i j k l m n; tick 40';

const JOINER_NEVER_COMPACTS: Bug = {
  compactLog: (node, upTo, out) => (node.id === 3 ? undefined : core.compactLog(node, upTo, out)),
};

/** n3 has applied what precedes its addition, which cannot commit. */
const JOINING = `${THREE}; elect 0; client a b c; tick 20; disk {1 2} slow 30; add 3; tick 15`;

const JOINER_KNOWS_NOBODY = before(
  'apply.ts',
  'const gain =',
  'if (node.joins && node.log.configurationAt(offered.index).index === 0) offered = { ...offered, members: { voters: [] } };',
);

export const SNAPSHOTS = {
  'snapshot-has-other-members/unknown-configuration': pair(
    {
      design: 'own-snapshots',
      edits: [JOINER_KNOWS_NOBODY],
      lines: `${JOINING}; snapshot 3; snapshot 1; tick`,
    },
    {
      mistake: 'leaves the first configuration out of the snapshot of a first member',
      edits: [['apply.ts', 'node.joins && ', '']],
      lines: `${JOINING}; snapshot 1; tick`,
    },
  ),
  'log-grows/unknown-configuration': {
    legal: { given: COMPACTING, lines: APPLIES_SLOWLY },
    bug: {
      mistake: 'never compacts after it has joined',
      given: COMPACTING,
      lines: APPLIES_SLOWLY,
      bug: JOINER_NEVER_COMPACTS,
    },
  },
} satisfies SomeCases;
