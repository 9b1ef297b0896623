// Notes on requests and operations whose outcome comes from the host, and not from the library under test.

import type { Refusal } from '../../../core/client/index.ts';
import { NOBODY } from '../../../core/index.ts';
import { sanitizedLine, originOfRefusal } from '../../../sim/index.ts';
import { namedNodes } from '../../scope/members.ts';
import type { StatementContext } from '../../syntax/statement-context.ts';
import type { Scope } from '../../scope/scope.ts';
import type { Action } from '../../syntax/ast.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';

/** Errors that only pass on the library's status or its own rejection, and so need no note. */
const ERRORS_FROM_LIBRARY: readonly string[] = ['not-leader', 'refused'];

/**
 * A note if the host produced or inferred the `error` that a request ended with. `refusal` is its last
 * rejection.
 */
export function rejectionOriginRemark(
  { statement, allowed = [] }: StatementContext,
  error: string,
  refusal: Refusal,
): Remark | undefined {
  const { reason } = refusal;
  const origin = originOfRefusal(refusal);
  // After `refused`, a client tries again until it times out.
  if (origin === undefined || (reason !== error && reason !== 'refused')) return undefined;
  if ('because' in origin) return rejectedByHost(reason, origin.because);
  if (ERRORS_FROM_LIBRARY.includes(reason) || origin.words === reason) return undefined;
  // A line that allows both the inferred error and the generic `refused` does not depend on the inference.
  const takesBoth = allowed.includes(reason) && allowed.includes('refused');
  if (statement.action.kind === 'allowError' && takesBoth) return undefined;
  return substitutionRemark(
    `was rejected with “${sanitizedLine(origin.words)}”, and Whitewater inferred \`${reason}\` from the node’s state`,
    'check that both mean the same',
  );
}

/** By statement: the error that the host returns when it does not call the library, and the explanation. */
const HOST_REJECTIONS: Partial<Record<Action['kind'], readonly [error: string, because: string]>> =
  {
    campaign: ['leads-already', 'the host tells no leader to campaign'],
    stepDown: ['not-leader', 'the host tells only a leader to step down'],
    forgetLeader: ['no-change', 'the host asks only a follower that names a leader'],
    snapshot: ['no-change', 'the host has no new state to offer'],
    compact: ['refused', 'the host compacts only what a running node has applied'],
  };

export function hostRejectionRemark({ kind }: Action, error: string): Remark | undefined {
  const rejection = HOST_REJECTIONS[kind];
  return rejection?.[0] === error ? rejectedByHost(...rejection) : undefined;
}

/**
 * A note if a node was told to step down or forget its leader, and the line passed although the library did
 * not.
 */
export function ignoredOperationRemark(action: Action, scope: Scope): Remark | undefined {
  if (action.kind !== 'stepDown' && action.kind !== 'forgetLeader') return undefined;
  const { world } = scope;
  for (const id of action.nodes.flatMap((nodes) => namedNodes(nodes, scope))) {
    const { name, core } = world.node(id);
    if (core === null) continue;
    const words = world.raft.library?.standIns?.(core).refusedStepDown;
    if (action.kind === 'stepDown' && words !== undefined)
      return substitutionRemark(
        `counts as done, but the library rejected it on ${name} with “${sanitizedLine(words)}”`,
        `require its effect with \`eventually ${id}.state is not leader\``,
      );
    if (action.kind === 'forgetLeader' && core.leaderId !== NOBODY)
      return substitutionRemark(
        `counts as done, because the library did not reject it, but ${name} still names a leader`,
        `require its effect with \`check ${id}.leader is nobody\``,
      );
  }
  return undefined;
}

function rejectedByHost(error: string, because: string): Remark {
  return substitutionRemark(
    `got \`${error}\` from the simulated host, not from the library: ${because}`,
    'test that rejection in the library’s own tests',
  );
}
