// How the operator sees that a change or a transfer has taken effect, even if no node has said so.

import { type Answer, type Ask, isDone, type MemberChange } from '../../core/client/index.ts';
import type { Configuration, LogIndex, Term } from '../../core/index.ts';
import type { World } from '../world/world.ts';

/** A request, and the cluster as it was when that request was first sent. */
export interface RequestBaseline {
  readonly ask: Ask;
  readonly tick: number;
  /** The leader's term; undefined without a leader. */
  readonly term: Term | undefined;
  /** The index of the committed configuration. */
  readonly index: LogIndex;
  /**
   * Whether the requested state held already, so that seeing it later does not prove that the request took
   * effect.
   */
  readonly wasSo: boolean;
}

export function requestBaselineOf(world: World, ask: Ask): RequestBaseline {
  const { index, configuration } = world.checker.committedConfiguration;
  const wasSo =
    ask.kind === 'change'
      ? fulfilsOrWillFulfil(configuration, ask.change)
      : targetLeads(world, ask);
  return { ask, tick: world.now, term: world.currentLeader()?.core.currentTerm, index, wasSo };
}

/** The success answer for a request that has taken effect since it was first sent; otherwise undefined. */
export function effectSince(
  world: World,
  { ask, index: since }: RequestBaseline,
): Answer | undefined {
  if (ask.kind !== 'change')
    return targetLeads(world, ask) ? { ok: true, kind: 'transferring' } : undefined;
  const { configurations, committedIndex } = world.checker;
  const done = configurations.find(
    ({ index, configuration }) =>
      index > since && index <= committedIndex && isDone(configuration, ask.change),
  );
  return done && { ok: true, kind: 'changed', index: done.index };
}

function targetLeads(world: World, ask: Ask): boolean {
  return ask.kind === 'transfer' && world.currentLeader()?.id === ask.target;
}

/**
 * Whether a configuration fulfils a change, or is a joint configuration that will do so when it ends by
 * itself.
 */
function fulfilsOrWillFulfil(configuration: Configuration, change: MemberChange): boolean {
  const settled = configuration.staysJoint ? configuration : { ...configuration, outgoing: [] };
  return isDone(settled, change);
}
