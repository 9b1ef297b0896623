// Tracks the configuration that is in effect on a mirrored node.

import type { Configuration, LogIndex, Node, Output } from '../../../core/index.ts';
import { haveSameMembers, type StandIns } from '../../index.ts';
import type { AdapterOutput, Status } from '../messages.ts';
import { configurationFrom } from '../translate.ts';
import type { MirroredNode } from './mirror.ts';

/**
 * Puts a configuration into effect on a mirrored node. `assumedFrom` says what the mirror inferred it from,
 * and is absent if the library has reported it.
 */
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
  // A restarted node applies its entries again, so do not record a configuration twice.
  const { index: last = -1 } = node.configurations.at(-1) ?? {};
  if (index > last) node.configurations.push({ index, configuration });
}

/** Adopts a configuration that a restarted node has loaded from its disk, before it applies that entry again. */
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

/**
 * Records a configuration that is older than the one in effect, because a snapshot between the two will need
 * it.
 */
export function rememberMembers(node: Node, index: LogIndex, configuration: Configuration): void {
  const others = node.configurations.filter((known) => known.index !== index);
  node.configurations = [...others, { index, configuration }].sort((a, b) => a.index - b.index);
}

export function takeReportedMembers({ mirror }: MirroredNode, { members }: Status): void {
  mirror.reportedMembers = members && configurationFrom(members);
}

/**
 * Call it after all answers to a call. A report that agrees with the mirror ends its assumption. The rules get
 * the report once the node has finished a step and its writes, because its status may lag until then.
 */
export function compareReportedMembers({ mirror, configuration }: MirroredNode): void {
  const { reportedMembers: reported, uncheckedStep: after } = mirror;
  if (reported === undefined || mirror.hasStopped) return;
  if (mirror.assumedMembers !== undefined && haveSameMembers(reported, configuration))
    mirror.assumedMembers = undefined;
  if (after === undefined || mirror.writesAsked > mirror.writesDurable) return;
  mirror.uncheckedStep = undefined;
  mirror.notify({ kind: 'uses-configuration', report: { reported, after } });
}

/** Returns to the configuration before `from`, because the log was truncated there. */
export function rollBackMembers(node: MirroredNode, from: LogIndex, out: Output): void {
  if (node.configurationIndex < from) return;
  node.configurations = node.configurations.filter(({ index }, at) => at === 0 || index < from);
  const newest = node.configurations[node.configurations.length - 1];
  adoptMembers(node, newest.index, newest.configuration, 'truncation');
  out.events.push({ kind: 'configuration-rolled-back', ...newest });
}
