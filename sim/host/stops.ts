// When a library may shut its own node down.

import type { StoppedNotice } from '../common/library.ts';
import { isMember } from '../common/majority.ts';
import {
  type ActiveConfiguration,
  activeConfigurations,
  isFormerMember,
} from '../checks/facts/active-configurations.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Returns the exemption from the rule `crash` that lets a node stop itself, or undefined if the stop is a
 * failure.
 * - `storage-error`: the node got an injected storage error.
 * - `removed`: its removal is committed, or is in a log that may have reached the node.
 * - `lost-addition`: its log has an entry that adds it, but another entry was committed at that index.
 */
export function selfStopExemption(
  world: HostWorld,
  host: SimulatedHost,
  { isUnprovoked = false, offered }: StoppedNotice,
): 'storage-error' | 'removed' | 'lost-addition' | undefined {
  if (!isUnprovoked) return 'storage-error';
  const {
    id,
    observed: { configurations },
  } = host;
  const [committed, ...open] = activeConfigurations(world, world.nodes);
  const includesNode = ({ configuration }: Pick<ActiveConfiguration, 'configuration'>): boolean =>
    isMember(configuration, id);
  const removesNode = ({ configuration }: ActiveConfiguration): boolean =>
    isFormerMember(world, configuration, id);
  const reached = open.filter(
    ({ holder, index }) => holder === id || (holder === offered?.by && index <= offered.index),
  );
  const known = offered === undefined ? open : reached;
  if (includesNode(committed)) return known.some(removesNode) ? 'removed' : undefined;
  if (reached.some((one) => includesNode(one) && mayCommit(world, one))) return undefined;
  if (removesNode(committed)) return 'removed';
  const added = configurations.findLast(includesNode)?.index ?? 0;
  return added > 0 && added <= world.checker.committedIndex ? 'lost-addition' : undefined;
}

/** Whether some log removes a node that is still a committed member. */
export function isBeingRemoved(world: HostWorld, { id }: SimulatedHost): boolean {
  const [hasGone, ...willGo] = activeConfigurations(world, world.nodes).map(({ configuration }) =>
    isFormerMember(world, configuration, id),
  );
  return !hasGone && willGo.includes(true);
}

/**
 * Whether an uncommitted configuration can still commit: its term is not below that of the last committed
 * entry.
 */
function mayCommit({ nodes, checker }: HostWorld, { holder, index }: ActiveConfiguration): boolean {
  const { committed, committedIndex } = checker;
  if (holder === null || index <= committedIndex) return false;
  const { core, disk } = nodes[holder];
  const term = core?.log.termAt(index) ?? disk.writtenAt(index)?.term ?? 0;
  return term >= committed.term[committedIndex];
}
