// The requests that a whole server cannot answer. Whitewater does not answer them in its place.

import type { Implementation, Lack, WholeServer } from '../../sim/index.ts';
import type { Action } from '../syntax/ast.ts';
import { stageTopicsOf } from './stage-lacks.ts';

export const NO_STATE_MACHINE_CONTROL: Lack = {
  code: 'server-machine',
  reason: 'a test cannot control the state machine of a server',
};

export function whyUnsupportedOnServer(
  action: Action,
  { server, isHost }: Implementation,
): Lack | undefined {
  if (isHost === true) return missingHostFeature(action);
  return server && missingServerFeature(action, server);
}

/**
 * Skips a test that expects linearizable reads from a server that reads locally. Random runs do send such
 * reads, but leave them out of the checked history.
 */
export function whyReadUnsupported(action: Action, about: Implementation): Lack | undefined {
  if ('statement' in action) return whyReadUnsupported(action.statement.action, about);
  if (
    about.server?.reads !== 'local' ||
    action.kind !== 'clientReads' ||
    action.how?.kind === 'stale'
  )
    return undefined;
  return { code: 'server-reads', reason: 'it reads locally, so a read may be stale' };
}

/** Skips a restart on a server that has no disk. `mayBeDown`: whether an earlier line may have crashed a node. */
export function whyRestartUnsupported(
  action: Action,
  about: Implementation,
  mayBeDown: boolean,
): Lack | undefined {
  if (about.server?.inMemory !== true || !stageTopicsOf(action, mayBeDown).includes('restarts'))
    return undefined;
  return {
    code: 'server-in-memory',
    reason: 'it keeps its state in memory, so no node can restart',
  };
}

const FAULTS_BEYOND_HOST = ['recoveries', 'read-only-peers', 'weak-sources', 'returning-members'];

function missingHostFeature(action: Action): Lack | undefined {
  if ('statement' in action) return missingHostFeature(action.statement.action);
  if (['pauseApply', 'applyNext', 'applyLags', 'retryReads'].includes(action.kind))
    return { code: 'host-itself', reason: 'it applies entries and asks for reads by itself' };
  const isLacking = ({ text }: { readonly text: string }): boolean =>
    FAULTS_BEYOND_HOST.includes(text.toLowerCase());
  if (action.kind === 'runRandom' && action.faults.some(isLacking))
    return { code: 'host-faults', reason: 'it cannot have all of these faults' };
  if (action.kind !== 'set' || action.target.names.at(0)?.text.toLowerCase() !== 'noop')
    return undefined;
  return { code: 'option-noOp', reason: 'its `noOp` cannot be chosen' };
}

function missingServerFeature(action: Action, server: WholeServer): Lack | undefined {
  if ('statement' in action) return missingServerFeature(action.statement.action, server);
  switch (action.kind) {
    case 'clientAppends':
    case 'clientCas':
    case 'retryReads':
      return { code: 'server-requests', reason: 'a server gets only puts, gets and deletes' };
    case 'pauseApply':
    case 'applyNext':
    case 'applyLags':
      return NO_STATE_MACHINE_CONTROL;
    case 'clientReads':
      if (action.how?.kind !== 'stale' || server.reads === 'local') return undefined;
      return { code: 'server-stale-reads', reason: 'it has no stale reads' };
    case 'clientDeletes':
      if (server.functions.includes('delete')) return undefined;
      return { code: 'server-deletes', reason: 'its adapter has no function `delete`' };
    case 'clientRetries':
      if (server.sessions) return undefined;
      return { code: 'server-sessions', reason: 'its adapter declares no `sessions`' };
    default:
      return undefined;
  }
}
