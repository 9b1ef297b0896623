// Copies of a world in which the final check tries something out.

import type { NodeId } from '../../core/index.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { takeTolerated } from '../tolerance.ts';
import type { World } from '../world.ts';
import { endpointCodes, endpointNames, WORLD } from '../common/endpoint.ts';
import { crashNode } from '../server/server-lifecycle.ts';
import { dropInFlight } from '../faults/messages.ts';
import { silenceOperators } from '../clients/operators.ts';

/** A copy without the rules that would stop it early, and so hide what it fails to do. */
export function patientCopy(world: World): World {
  const copy = world.copy();
  copy.checker.suspend('responsiveness');
  copy.checker.suspend('commit-progress');
  return copy;
}

/** Takes over what a copy went on past, and the violation that stopped it. Returns whether there is one. */
export function takeOutcome(world: World, copy: World, tried: string): boolean {
  takeTolerated(world, copy);
  if (copy.violation === undefined) return false;
  const message = `when the final check tries ${tried}, ${copy.violation.message}`;
  world.reportViolation({ ...copy.violation, message });
  if (world.halted) world.failedCopy = copy.failedCopy ?? copy;
  return true;
}

/** The result of a trial in a copy, or `otherwise` if the library crashes or hangs there. */
export function unlessCrashed<Result>(otherwise: Result, trial: () => Result): Result {
  try {
    return trial();
  } catch (error) {
    if (error instanceof ImplementationFailure) return otherwise;
    throw error;
  }
}

export function runUntil(world: World, tick: number, isOver: () => boolean): void {
  while (!isOver() && world.now < tick && !world.halted) world.tick();
}

/** Crashes all other nodes for good: to the rest, a frozen node looks like a crashed one. */
export function freezeOthers(world: World, ids: readonly NodeId[]): void {
  world.rejoining.clear();
  for (const server of world.nodes) {
    if (ids.includes(server.id)) continue;
    if (server.core !== null) {
      crashNode(world, server, 'frozen, because another majority must recover alone');
    }
    server.restartAt = 0;
  }
  const text = `${endpointNames(ids)} must recover alone`;
  world.noteFault(WORLD, `alone ${endpointCodes(ids)}`, text);
}

/** Messages from frozen nodes must not arrive, and operators must not add frozen nodes. */
export function silenceOthers(world: World, ids: readonly NodeId[]): void {
  dropInFlight(world, { from: world.nodes.map(({ id }) => id).filter((id) => !ids.includes(id)) });
  silenceOperators(world);
}
