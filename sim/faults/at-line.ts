// A fault that strikes after its own line belongs to that line, and not to the one that is running.

import type { World } from '../world/world.ts';

/** Attributes the trace events of `act` to a line of the test. */
export function atLine({ trace }: World, line: number, act: () => void): void {
  if (trace === null) return act();
  const running = trace.line;
  trace.line = line;
  act();
  trace.line = running;
}
