// Edits to the Raft of tools/designs that several topics share.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, FaultyTrial, Trial } from '../trial.ts';

type DesignTrial = Extract<Trial, { design: string }>;

/** The bug has the design and the edits of the legal trial. It adds edits, and may have other lines. */
export function beside(
  legal: DesignTrial,
  bug: Pick<FaultyTrial, 'mistake' | 'failsBy'> & Partial<DesignTrial>,
): ExemptionCases {
  const edits = [...(legal.edits ?? []), ...(bug.edits ?? [])];
  return { legal, bug: { ...legal, ...bug, edits } };
}

export function before(file: string, text: string, code: string): Edit {
  return [file, text, `${code} ${text}`];
}

export const eachTick = (code: string): Edit =>
  before('inputs.ts', "if (node.role.kind === 'leader') tickLeader", code);

export const eachCall = (code: string): Edit =>
  before('server.ts', "if (input.call === 'start') start(", code);

export const FORCED_CAMPAIGNS: readonly Edit[] = [
  ['switches.ts', "'campaign', 'timeouts'", "'campaign', 'timeouts', 'forced-campaigns'"],
  ['server.ts', 'campaign(node);', 'campaign(node, input.force);'],
];

/** As in hashicorp/raft, only a request that a follower accepts resets its timer. */
export const TIMER_NEEDS_ACCEPTANCE: readonly Edit[] = [
  ['follower.ts', 'node.heardAt = node.timerStartedAt = node.now;', 'node.heardAt = node.now;'],
  before('follower.ts', 'if (fresh.length > 0)', 'node.timerStartedAt = node.now;'),
];

/** A node discards the requests that reach it during a write. */
export const DROPS_WHILE_BLOCKED = before(
  'server.ts',
  'const earlier =',
  "if (input.body?.kind === 'append-request') return;",
);
