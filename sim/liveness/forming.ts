// A server may declare `formsWithAll`: its Raft group begins only while all voters run, and a voter with an empty
// log cannot make a majority. The cluster has formed once a majority of the voters has an entry.

import type { NodeId } from '../../core/index.ts';
import { endpointNames } from '../common/endpoint.ts';
import { hasMajority } from '../common/majority.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import type { World } from '../world/world.ts';

/** Whether the cluster has yet to form. With `ids`, only the entries of those nodes count. */
export function needsAllToForm(world: World, ids?: readonly NodeId[]): boolean {
  if (world.raft.about.server?.formsWithAll !== true) return false;
  const { configuration } = world.checker.committedConfiguration;
  const hasEntry = (id: NodeId): boolean => {
    const { core, disk } = world.node(id);
    return (core?.log.lastIndex ?? disk.coveredIndex) > 0;
  };
  return !hasMajority(configuration, (id) => ids?.includes(id) !== false && hasEntry(id));
}

/** The exemption `not-formed`, if a voter has gone for good before the cluster could form. Ask once faults have ended. */
export function lostFounderExemption(world: World): AppliedExemption | undefined {
  if (!needsAllToForm(world)) return undefined;
  const { voters } = world.checker.committedConfiguration.configuration;
  const lost = voters.filter((id) => !world.node(id).isLive);
  if (lost.length === 0) return undefined;
  const detail = `no majority has an entry without ${endpointNames(lost)}, and the adapter declares that the cluster then needs all voters`;
  return { code: 'not-formed', detail };
}
