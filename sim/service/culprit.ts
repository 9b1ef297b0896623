// Finds the command that has broken an invariant of the whole cluster. One event can apply many
// commands, so the invariant is asked again while a node shows one of its earlier states.

import { commandLines } from './command-checks.ts';
import { replayed } from './diagnose.ts';
import { applyProbe } from './observation.ts';
import type { Service } from './service.ts';
import { pathTo } from './step.ts';

/** How many commands one event is taken to apply at most. */
const COMMANDS_BACK_MAX = 64;

/** The lines of a report about that command. Empty if no earlier state makes the invariant hold. */
export function culpritLines(service: Service, holds: () => boolean): string[] {
  const replica = service.lastCall?.replica;
  if (replica === undefined) return [];
  for (const { parent, entry } of pathTo(replica.step).slice(-COMMANDS_BACK_MAX).reverse()) {
    const earlier = replayed(service, parent ?? service.root);
    if (!replica.showing(earlier, parent ?? service.root, holds)) continue;
    const before = { count: parent?.count ?? 0, text: earlier.snapshot() };
    return commandLines(entry.command, before, applyProbe(entry).run(earlier));
  }
  return [];
}
