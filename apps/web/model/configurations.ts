// Which configuration each node uses, in words.

import type { Configuration } from '../../../core/index.ts';
import { positionName } from '../../../sim/index.ts';
import { logOf } from './queries.ts';
import { isRunning } from './status.ts';
import type { NodeState, Timeline } from './timeline.ts';

/** Nodes that agree on their configuration, and on whether it is committed. */
export interface ConfigurationGroup {
  readonly ids: readonly number[];
  /** `voters {0 1 2}, learners {3}`, or `joint, a majority of {0 1 2} and of {1 2 3}`. */
  readonly members: string;
  /** Its entry and later ones, such as `2@1 committed, 4@2 committed (not in use)`. Empty before the first change. */
  readonly entries: string;
}

/** The newest first. Leaves out nodes that have none. One that is down keeps what it knew last. */
export function configurationGroups(
  timeline: Timeline,
  nodes: readonly NodeState[],
): ConfigurationGroup[] {
  const groups = new Map<string, ConfigurationGroup>();
  const newestFirst = [...nodes.entries()].sort(
    ([, one], [, other]) =>
      other.membersIndex - one.membersIndex || +isRunning(other) - +isRunning(one),
  );
  for (const [id, node] of newestFirst) {
    if (node.members === null) continue;
    const [members, entries] = [membersText(node.members), entriesText(timeline, node)];
    const ids = [...(groups.get(members + entries)?.ids ?? []), id].sort((a, b) => a - b);
    groups.set(members + entries, { ids, members, entries });
  }
  return [...groups.values()];
}

function membersText({ voters, outgoing, learners }: Configuration): string {
  const [next, old, others] = [voters, outgoing, learners].map((ids) => `{${ids.join(' ')}}`);
  const quorum =
    outgoing.length > 0 ? `joint, a majority of ${old} and of ${next}` : `voters ${next}`;
  return learners.length > 0 ? `${quorum}, learners ${others}` : quorum;
}

function entriesText(timeline: Timeline, node: NodeState): string {
  const { membersIndex, commit, base } = node;
  const inLog = logOf(timeline, node, membersIndex, Infinity)
    .filter(({ index, isConfiguration }) => isConfiguration || index === membersIndex)
    .map(({ index, term }) => {
      const stage = index <= commit ? 'committed' : 'not committed';
      return `${positionName(index, term)} ${stage}${index > membersIndex ? ' (not in use)' : ''}`;
    });
  const isInSnapshot = membersIndex > 0 && membersIndex <= base;
  return [...(isInSnapshot ? ['committed, in the snapshot'] : []), ...inLog].join(', ');
}
