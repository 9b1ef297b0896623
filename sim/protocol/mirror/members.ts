// The members that a mirrored node goes by.

import type { Configuration, LogIndex, Node, Output } from '../../../core/index.ts';

export function adoptMembers(node: Node, index: LogIndex, configuration: Configuration): void {
  node.configuration = configuration;
  node.configurationIndex = index;
  // After a restart, an entry is handed out again.
  const { index: last = -1 } = node.configurations.at(-1) ?? {};
  if (index > last) node.configurations.push({ index, configuration });
}

/** Returns to the members before `from`, because the log was truncated there. */
export function rollBackMembers(node: Node, from: LogIndex, out: Output): void {
  if (node.configurationIndex < from) return;
  node.configurations = node.configurations.filter(({ index }, at) => at === 0 || index < from);
  const newest = node.configurations[node.configurations.length - 1];
  adoptMembers(node, newest.index, newest.configuration);
  out.events.push({ kind: 'configuration-rolled-back', ...newest });
}
