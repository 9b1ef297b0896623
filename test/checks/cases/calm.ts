// Test cases for the rules on a calm cluster, and on what a server confirms.

import * as core from '../../../core/index.ts';
import { LED, onTick } from '../bugs.ts';
import type { Bug, Case } from '../case.ts';

/** Long enough for a cluster to count as calm. */
export const REST = 'tick 60';

/** The leader rejects its first request of a kind. */
export function rejectsFirst(call: 'propose' | 'readIndex'): Bug {
  const seen = new WeakSet<core.Node>();
  const slips = (node: core.Node): boolean => !seen.has(node) && seen.add(node).has(node);
  const refusal = { ok: false, reason: 'not-leader', leader: 0 } as const;
  return call === 'propose'
    ? { propose: (node, ...rest) => (slips(node) ? refusal : core.propose(node, ...rest)) }
    : { readIndex: (node, ...rest) => (slips(node) ? refusal : core.readIndex(node, ...rest)) };
}

/** n0 sends no more heartbeats. */
export const FALLS_SILENT: Bug = onTick(0, () => undefined);

export const CALM = {
  'first-try-fails': {
    given: `${LED}; ${REST}`,
    lines: 'client 1 sends a to 0; tick 9',
    bug: rejectsFirst('propose'),
  },
  'idle-leader-deposed': { given: `${LED}; ${REST}`, lines: 'tick 40', bug: FALLS_SILENT },
  'applied-write-unconfirmed': {
    given: 'cluster of 3; elect 0',
    lines: 'client 1 sends a to 0; tick 30',
    server: { bug: 'misses its first write' },
  },
  'deposed-leader-keeps-request': {
    given: 'cluster of 3; elect 0',
    lines: 'isolate 0; client 1 sends a to 0; tick 2; elect 1; heal; tick 150',
    server: { bug: 'leaves clients waiting' },
  },
  'uncommitted-change-confirmed': {
    given: 'cluster of 3; elect 0; tick 9',
    lines: 'remove 2; tick 9',
    server: { bug: 'confirms at once', declares: { functions: ['change'] } },
  },
} satisfies Record<string, Case>;
