// Why a node has rejected a request or stepped down. The built-in Raft says so. A library does not, so
// its mirror lists the reasons that the node's state allows, and a reason is known only if it is alone.

import type { CoreEvent } from '../../core/index.ts';

/** Kept beside the events, which go into traces as they are. */
const inferredReasons = new WeakMap<CoreEvent, readonly string[]>();

/** Returns the event of a library, and remembers the reasons that it may have. */
export function withPossibleReasons(event: CoreEvent, reasons: readonly string[]): CoreEvent {
  inferredReasons.set(event, reasons);
  return event;
}

/** Empty for an event that has no reason. */
export function possibleReasonsOf(event: CoreEvent): readonly string[] {
  if (!('reason' in event)) return [];
  return inferredReasons.get(event) ?? [event.reason];
}
