// The configuration that a node uses is the newest in its log, committed or not. If that entry is
// truncated, the previous one comes back. Source: paper section 6, thesis section 4.1.

import { type Configuration, sameConfiguration } from './configuration.ts';
import type { ConfigurationAt, Node } from './node.ts';
import type { Output } from './output.ts';
import { syncPeers } from './peers.ts';
import type { LogIndex } from './types.ts';

/** Starts to use the configuration of the entry at `index`, which was just appended. */
export function adoptConfiguration(
  node: Node,
  index: LogIndex,
  configuration: Configuration,
  out: Output,
): void {
  node.configurations.push({ index, configuration });
  enforce(node, { index, configuration });
  out.events.push({ kind: 'configuration-adopted', configuration, index });
}

/** Returns to the configuration before `from`, after the log was truncated from there. */
export function rollBackConfigurations(node: Node, from: LogIndex, out: Output): void {
  if (node.configurationIndex < from) return;
  const { configurations } = node;
  while (configurations.length > 1 && configurations[configurations.length - 1].index >= from) {
    configurations.pop();
  }
  const newest = configurations[configurations.length - 1];
  enforce(node, newest);
  out.events.push({ kind: 'configuration-rolled-back', ...newest });
}

/** Replaces all configurations by that of a snapshot that replaced the log. */
export function resetConfigurations(node: Node, only: ConfigurationAt, out: Output): void {
  // The entry that the log had at that index may have been of another term.
  const isNews =
    only.index !== node.configurationIndex ||
    !sameConfiguration(only.configuration, node.configuration);
  node.configurations = [only];
  enforce(node, only);
  if (isNews) out.events.push({ kind: 'configuration-adopted', ...only });
}

/** The newest configuration at or before `index`. If all known ones are later, the oldest. */
export function configurationAt(node: Node, index: LogIndex): ConfigurationAt {
  return node.configurations.findLast((known) => known.index <= index) ?? node.configurations[0];
}

/** Forgets the configurations before the one at `index`. It is committed, so they never return. */
export function forgetConfigurations(node: Node, index: LogIndex): void {
  const oldest = configurationAt(node, index);
  node.configurations = node.configurations.filter((known) => known.index >= oldest.index);
}

function enforce(node: Node, { index, configuration }: ConfigurationAt): void {
  node.configuration = configuration;
  node.configurationIndex = index;
  if (node.role.kind === 'leader') syncPeers(node, node.role);
}
