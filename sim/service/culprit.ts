// Finds the command that has broken an invariant of the whole cluster. One event can apply many
// commands, so the invariant is asked again while a node shows one of its earlier states.

import { commandLines } from './command-checks.ts';
import { OwnCodeFailure } from './custom-state-machine.ts';
import { replayed } from './diagnose.ts';
import { applyProbe } from './observation.ts';
import type { Service, ServiceCall } from './service.ts';
import { pathTo } from './step.ts';

/** How many commands one event is taken to apply at most. */
const COMMANDS_BACK_MAX = 64;

/**
 * The lines of a report about that command, which becomes the service's last call. Empty if no earlier
 * state makes the invariant hold.
 */
export function culpritLines(service: Service, holds: () => boolean): string[] {
  const replica = service.lastCall?.replica;
  if (replica === undefined) return [];
  for (const { parent, entry } of pathTo(replica.step, COMMANDS_BACK_MAX).reverse()) {
    if (entry.kind !== 'command') break;
    const earlier = replayed(service, parent ?? service.root);
    if (!replica.showing(earlier, parent ?? service.root, holds)) continue;
    const { command: text } = entry;
    service.lastCall = { replica, after: parent ?? service.root, method: 'apply', text, entry };
    const before = { ...(parent ?? service.root), text: earlier.snapshot() };
    return commandLines(text, before, applyProbe(entry).run(earlier));
  }
  return [];
}

/** What a new copy answers to a failed call's command, and its snapshot then. Undefined if it gives no answer. */
export function outcomeOfCall(service: Service, { after, entry }: ServiceCall) {
  if (entry?.kind !== 'command') return undefined;
  try {
    const copy = replayed(service, after);
    return { ...copy.apply(entry), text: copy.snapshot() };
  } catch (error) {
    if (error instanceof OwnCodeFailure) return undefined;
    throw error;
  }
}
