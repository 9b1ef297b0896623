// Test cases for the rules that judge a cluster under a steady load.

import * as core from '../../../core/index.ts';
import { ELECT, ignores } from '../bugs.ts';
import type { Bug, Case } from '../case.ts';

/**
 * n2 has missed a compaction. Its snapshot takes longer to send than the next one takes to come.
 */
export function returnsToBusyCluster(): Case {
  return {
    given: `cluster of 3 with snapshotChunkSize 4; ${ELECT}; set snapshot.every to 10; keep 3 clients busy; crash 2; tick 40`,
    lines: 'restart 2; tick 500',
  };
}

export const BUSY = `cluster of 3; ${ELECT}; keep 2 clients busy; tick 40`;

export const COMPACTS_EVERYTHING: Bug = {
  takeSnapshot(node, data, out) {
    const snapshot = core.takeSnapshot(node, data, out);
    core.compactLog(node, node.lastApplied, out);
    return snapshot;
  },
};

/** The leader's clock runs twelve times as fast, so that its quorum check fails. */
export const IMPATIENT_LEADER: Bug = {
  tick(node, timeout, out) {
    for (let count = node.role.kind === 'leader' ? 12 : 1; count > 0; count--)
      core.tick(node, timeout, out);
  },
};

export const LOAD = {
  'behind-under-load': { ...returnsToBusyCluster(), bug: COMPACTS_EVERYTHING },
  'outage-under-load': {
    given: BUSY,
    lines: 'tick 600; no convergence',
    bug: { ...IMPATIENT_LEADER, ...ignores('vote-response') },
    off: ['no-disruption'],
  },
} satisfies Record<string, Case>;
