// The configurations whose quorums may still matter: the newest committed one, and the uncommitted ones after
// it in any log. A node may act on those, although they can still be rolled back.

import type { Configuration, ConfigurationAt, Entry, NodeId } from '../../../core/index.ts';
import { hasMajority, isMember } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { CheckedWorld } from '../checked-world.ts';
import type { HostView } from '../../state/view.ts';

/** An active configuration, and the node whose log holds it. */
export interface ActiveConfiguration extends ConfigurationAt {
  /** The node whose log has the configuration; null for the newest committed configuration. */
  readonly holder: NodeId | null;
}

/**
 * The newest committed configuration, then later ones in the logs of `hosts`, or on their disks
 * when they are down.
 */
export function activeConfigurations(
  world: CheckedWorld,
  hosts: readonly HostView[],
): readonly ActiveConfiguration[] {
  const committed = world.checker.committedConfiguration;
  const open = hosts.flatMap((host) =>
    configurationsIn(host)
      .filter(({ index }) => index > committed.index)
      .map(({ index, configuration }) => ({ index, configuration, holder: host.id })),
  );
  const { index, configuration } = committed;
  return [{ index, configuration, holder: null }, ...open];
}

/** The configurations in which the nodes `ids` do not form a quorum. */
export function configurationsWithoutQuorum(
  configurations: readonly ActiveConfiguration[],
  ids: readonly NodeId[],
): readonly ActiveConfiguration[] {
  return configurations.filter(
    ({ configuration }) => !hasMajority(configuration, (id) => ids.includes(id)),
  );
}

/** Whether a node was in some committed configuration, but is not in `members`. */
export function isFormerMember(
  { checker }: CheckedWorld,
  members: Configuration,
  id: NodeId,
): boolean {
  return (
    !isMember(members, id) &&
    checker.configurations.some(({ configuration }) => isMember(configuration, id))
  );
}

/**
 * The configuration entries in a node's log that have not taken effect yet. There are none unless a
 * configuration takes effect when it is applied.
 */
export function changesNotInEffect({ log, configurationIndex }: NodeView): readonly Entry[] {
  const from = Math.max(configurationIndex, log.baseIndex) + 1;
  if (from > log.lastIndex) return [];
  return log.entriesFrom(from).filter(({ kind }) => kind === 'configuration');
}

function configurationsIn({ core, disk, observed: { configurations } }: HostView): readonly {
  readonly index: number;
  readonly configuration: Configuration;
}[] {
  if (core !== null) return configurations;
  const { snapshot, entries } = disk.read();
  const known: ConfigurationAt[] = [];
  if (snapshot !== null) {
    known.push({ index: snapshot.configurationIndex, configuration: snapshot.configuration });
  }
  for (const { index, configuration } of entries) {
    if (configuration !== null) known.push({ index, configuration });
  }
  return known;
}
