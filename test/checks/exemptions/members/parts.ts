// Scenarios and edits that the cases of several topics share.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, FaultyTrial, Trial } from '../trial.ts';

type DesignTrial = Extract<Trial, { design: string }>;

/** Requests may stay open at the end. */
export const THREE = 'cluster of 3; no convergence';
/** n0 leads, and all have applied 1@1. */
export const LED = `${THREE}; elect 0; tick 12`;
/** Before a request that need not succeed. */
export const TRY = 'allow error timed-out, not-leader, refused:';

/** The bug is the legal trial with further edits, and perhaps other lines. */
export function pair(
  legal: DesignTrial,
  bug: Pick<FaultyTrial, 'mistake' | 'failsBy'> & Partial<DesignTrial>,
): ExemptionCases {
  return {
    legal,
    bug: { ...legal, ...bug, edits: [...(legal.edits ?? []), ...(bug.edits ?? [])] },
  };
}

export function before(file: string, text: string, code: string): Edit {
  return [file, text, `${code} ${text}`];
}

export function can(capability: string): Edit {
  return before('switches.ts', 'const fixed = fixedOf(on);', `can.push('${capability}');`);
}

export const FAILS_ON_ACT: Edit = ['switches.ts', "failOn: 'convention'", "failOn: 'act'"];

/** Runs in each call, with `node` and `input`. */
export function onCall(code: string): Edit {
  return before('server.ts', "if (input.call === 'start')", code);
}

/** A leader steps down in a tick in which this is true of `node` and `leader`. */
export function resignsIf(condition: string): Edit {
  return before(
    'leader.ts',
    'const since = now',
    `if (${condition}) return node.become({ kind: 'follower' });`,
  );
}

/** A blocking write hides the commit of the same call. */
export const SHOWS_COMMITS_LATE: Edit = before(
  'outbox.ts',
  'const text =',
  'if (answer.write) status.commit = this.shownCommit ?? 0; this.shownCommit = status.commit;',
);
