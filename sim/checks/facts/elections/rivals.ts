// Which nodes could still be elected without an entry, by what is on the disks.

import type { Configuration, LogIndex, NodeId } from '../../../../core/index.ts';
import { hasMajority, mayVote } from '../../../common/majority.ts';
import { isMoreUpToDate } from './receivers.ts';
import type { HostView } from '../../../state/view.ts';

export interface ElectableRival {
  readonly host: HostView;
  readonly configuration: Configuration;
  /** The nodes that would vote for the rival. */
  readonly voters: readonly NodeId[];
}

/**
 * The nodes that lack an entry and could still win an election. By default, only nodes without the entry
 * vote. With `amongAll`, nodes that have it may vote too, as they do for a log that ends in a later term.
 */
export function electableWithoutEntry(
  nodes: readonly HostView[],
  isStored: (id: NodeId) => boolean,
  amongAll = false,
): readonly ElectableRival[] {
  // A disk that the test has damaged no longer shows what its node has acknowledged.
  const intact = nodes.filter(({ disk }) => !disk.wiped && !disk.isSpoilt);
  const others = intact.filter(({ id }) => !isStored(id));
  return others.flatMap((host) => {
    const members = host.observed.configurations.findLast(
      ({ index }) => index <= host.disk.lastIndex,
    );
    if (members === undefined || !mayVote(members.configuration, host.id)) return [];
    const voters = (amongAll ? intact : others)
      .filter((voter) => !hasRejoinedSince(voter, members.index) && wouldVote(voter, host))
      .map(({ id }) => id);
    const { configuration } = members;
    const wins =
      voters.includes(host.id) && hasMajority(configuration, (id) => voters.includes(id));
    return wins ? [{ host, configuration, voters }] : [];
  });
}

/** Whether a voter's disk is no more up to date than a candidate's (5.4.1). */
function wouldVote({ disk }: HostView, { disk: other }: HostView): boolean {
  return !isMoreUpToDate(disk.lastIndex, disk.readableTerm, other.lastIndex, other.readableTerm);
}

/**
 * Whether the configuration at `index` refers to an earlier node with this id, which was since wiped and
 * added again.
 */
export function hasRejoinedSince(
  { options: { memberAfterIndex } }: HostView,
  index: LogIndex,
): boolean {
  return memberAfterIndex > 0 && index <= memberAfterIndex;
}
