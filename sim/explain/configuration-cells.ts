// The configuration columns of the table of node states.

import type { Configuration, Entry } from '../../core/index.ts';
import { configurationText } from '../common/text/describe-requests.ts';
import { positionName } from '../common/endpoint.ts';
import { haveSameMembers, isJoint } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import { changesNotInEffect } from '../checks/facts/active-configurations.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

export interface ConfigurationCells {
  /**
   * The node's active configuration: `{0 1 2}`, `joint {0 1 2} to {1 2 3}` or `assumed: {0 1 2}`. `-` if it is
   * empty or unknown.
   */
  readonly configuration?: string;
  /**
   * The entry of the active configuration, and later configuration entries in the log, as in `2@1 committed,
   * 4@2 committed (not applied)`. `-` for none. Absent unless the run has had a membership change.
   */
  readonly configurationEntries?: string;
}

/** Whether a membership change was committed, or is in the log of a node. */
export function hasMembershipChange({
  checker,
  nodes,
  initialConfiguration,
}: CheckedWorld): boolean {
  // Some libraries begin each log with an entry for the initial configuration, which is not a change.
  const isChange = ({ configuration }: Pick<Entry, 'configuration'>): boolean =>
    configuration === null || !haveSameMembers(configuration, initialConfiguration);
  const inLog = ({ core, disk }: HostView): readonly Pick<Entry, 'configuration'>[] => {
    if (core === null) return configurationEntriesIn(disk.read().entries);
    return [...(core.configurationIndex > 0 ? [core] : []), ...changesNotInEffect(core)];
  };
  return checker.configurations.some(isChange) || nodes.some((one) => inLog(one).some(isChange));
}

export function configurationCells(
  world: CheckedWorld,
  host: HostView,
  hasChange: boolean,
): ConfigurationCells {
  const { configuration, entries } =
    host.core === null ? configurationOnDisk(world, host) : configurationInUse(host.core);
  const standIns = host.core === null ? undefined : world.raft.library?.standIns?.(host.core);
  const isAssumed = hasChange && standIns?.members !== undefined;
  const reported = isAssumed ? standIns.reportedMembers : undefined;
  const text = configurationCellText(reported ?? configuration);
  return {
    configuration: isAssumed && reported === undefined ? `assumed: ${text}` : text,
    ...(hasChange && { configurationEntries: entries.join(', ') || '-' }),
  };
}

interface KnownConfiguration {
  readonly configuration: Configuration | null;
  readonly entries: readonly string[];
}

function configurationInUse(node: NodeView): KnownConfiguration {
  const { configuration, configurationIndex: index, commitIndex, log } = node;
  const stage = (at: number): string => (at <= commitIndex ? 'committed' : 'not committed');
  const entry = log.entryAt(index);
  const own =
    entry === undefined
      ? 'committed, in its snapshot'
      : `${indexAndTermText(entry)} ${stage(index)}`;
  const later = changesNotInEffect(node).map(
    (each) => `${indexAndTermText(each)} ${stage(each.index)} (not applied)`,
  );
  return { configuration, entries: [...(index > 0 ? [own] : []), ...later] };
}

/**
 * Reads the configuration of a stopped node from its disk. If configurations take effect when they are applied,
 * the result is unknown, because a stopped node does not know what is committed.
 */
function configurationOnDisk(
  { raft }: CheckedWorld,
  { disk, life, identity }: HostView,
): KnownConfiguration {
  const { snapshot, entries } = disk.read();
  const last = configurationEntriesIn(entries).at(-1);
  const isKnown = raft.about.membersCountOn === 'append' && life.condition === 'down';
  const configuration =
    last?.configuration ?? snapshot?.configuration ?? identity.initialConfiguration;
  return {
    configuration: isKnown ? configuration : null,
    entries: last === undefined ? [] : [`${indexAndTermText(last)} on its disk`],
  };
}

function configurationEntriesIn(entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(({ kind }) => kind === 'configuration');
}

function indexAndTermText({ index, term }: Entry): string {
  return positionName(index, term);
}

function configurationCellText(configuration: Configuration | null): string {
  if (configuration === null) return '-';
  if (isJoint(configuration)) return `joint ${configurationText(configuration)}`;
  const isEmpty = configuration.voters.length + configuration.learners.length === 0;
  return isEmpty ? '-' : configurationText(configuration);
}
