// Advice for a `compact` or `snapshot` that comes before its node has applied the entries.

import type { NodeId } from '../../core/index.ts';
import { commandText, isReadCommand, type World } from '../../sim/index.ts';
import { quoted } from '../syntax/operands.ts';

/**
 * The line that waits until a node has applied entry `index`, or else the entries that are on their
 * way. Empty if the node does not run, or if no such entries exist, so that waiting would not help.
 */
export function waitFirstAdvice(id: NodeId, index: number | undefined, world: World): string[] {
  const { core, isLive } = world.node(id);
  if (core === null || !isLive) return [];
  const commands = unansweredCommands(world);
  const logged = world.leader()?.core.log.lastIndex ?? 0;
  const wanted = index ?? core.lastApplied + 1;
  if (wanted <= core.lastApplied || wanted > logged + commands.length) return [];
  const last = index === undefined ? commands.at(-1) : undefined;
  const condition =
    last === undefined
      ? `${id}.lastApplied >= ${index ?? logged}`
      : `${id} has applied ${/^[a-z]$/.test(last) ? last : quoted(last)}`;
  return [`this line does not wait for entries; write \`tick until ${condition}\` above it`];
}

function unansweredCommands({ clients }: World): readonly string[] {
  return [...clients.values()]
    .flatMap(({ outstanding, queue }) => (outstanding === null ? queue : [outstanding, ...queue]))
    .flatMap(({ operation: { ask } }) =>
      ask.kind === 'command' && !isReadCommand(ask.command) ? commandText(ask.command) : [],
    );
}
