// The members that a mirrored node goes by.

import type { Configuration, LogIndex, Node, Output } from '../../../core/index.ts';
import type { StandIns } from '../../index.ts';
import type { AdapterOutput } from '../messages.ts';
import { configurationFrom } from '../translate.ts';
import type { MirroredNode } from './mirror.ts';

/** `assumedFrom` is absent if the library has reported these members with their entry. */
export function adoptMembers(
  node: MirroredNode,
  index: LogIndex,
  configuration: Configuration,
  assumedFrom?: StandIns['members'],
): void {
  if (assumedFrom === undefined || index !== node.configurationIndex)
    node.mirror.assumedMembers = assumedFrom;
  node.configuration = configuration;
  node.configurationIndex = index;
  // After a restart, an entry is handed out again.
  const { index: last = -1 } = node.configurations.at(-1) ?? {};
  if (index > last) node.configurations.push({ index, configuration });
}

/** A node has a configuration from its disk, and has yet to apply the entries up to there again. */
export function takeStoredMembers(
  node: MirroredNode,
  { index, members }: NonNullable<AdapterOutput['storedMembers']>,
  out: Output,
): void {
  if (index <= node.configurationIndex) return;
  const configuration = configurationFrom(members);
  node.mirror.storedMembersIndex = index;
  node.mirror.notify({ kind: 'stored-members', members: { index, configuration } });
  adoptMembers(node, index, configuration);
  out.events.push({ kind: 'configuration-adopted', configuration, index });
}

/** Keeps an earlier configuration than the one in effect, for a snapshot that ends in between. */
export function rememberMembers(node: Node, index: LogIndex, configuration: Configuration): void {
  const others = node.configurations.filter((known) => known.index !== index);
  node.configurations = [...others, { index, configuration }].sort((a, b) => a.index - b.index);
}

/** Returns to the members before `from`, because the log was truncated there. */
export function rollBackMembers(node: MirroredNode, from: LogIndex, out: Output): void {
  if (node.configurationIndex < from) return;
  node.configurations = node.configurations.filter(({ index }, at) => at === 0 || index < from);
  const newest = node.configurations[node.configurations.length - 1];
  adoptMembers(node, newest.index, newest.configuration, 'truncation');
  out.events.push({ kind: 'configuration-rolled-back', ...newest });
}
