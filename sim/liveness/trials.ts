// Helpers for the final check's experiments, which run in copies of the world.

import type { NodeId } from '../../core/index.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { mergeNonFatalFindings } from '../world/non-fatal-violations.ts';
import type { World } from '../world/world.ts';
import {
  endpointCodes,
  endpointNames,
  WORLD,
  clientEndpoint,
  isProbe,
  FIRST_OPERATOR_CLIENT,
} from '../common/endpoint.ts';
import { crashNode } from '../host/lifecycle.ts';
import { dropInFlight } from '../faults/messages.ts';
import { CarefulOperator } from '../operators/careful-operator.ts';
import { Rejoins } from '../operators/operators.ts';
import { noteFailedCopy, failedCopyOf } from './failed-copy.ts';

/**
 * Copies a world, without the rules about late answers and stalled commits. They would end an experiment
 * before it shows its result.
 */
export function copyWithoutProgressRules(world: World): World {
  const copy = world.copy();
  copy.checker.suspend('responsiveness');
  copy.checker.suspend('commit-progress');
  return copy;
}

/**
 * Carries a copy's results over to the original world: the violations that the copy continued
 * after, and the one that halted it. Returns whether one halted it. `when` begins the violation's
 * message, and names the experiment.
 */
export function adoptViolationsOfCopy(world: World, copy: World, when: string): boolean {
  mergeNonFatalFindings(world, copy);
  if (copy.violation === undefined) return false;
  const message = `${when}, ${copy.violation.message}`;
  world.reportViolation({ ...copy.violation, message });
  if (world.halted) noteFailedCopy(world, failedCopyOf(copy) ?? copy);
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

/**
 * Crashes all nodes except `ids`, and keeps them from restarting. To their peers, that is the same as
 * freezing them.
 */
export function freezeOthers(world: World, ids: readonly NodeId[]): void {
  world.removePart(Rejoins);
  for (const host of world.nodes) {
    if (ids.includes(host.id)) continue;
    if (host.core !== null) {
      crashNode(world, host, 'frozen, because another majority must recover alone');
    }
    host.life.cancelRestart();
  }
  const text = `${endpointNames(ids)} must recover alone`;
  world.noteFault(WORLD, `alone ${endpointCodes(ids)}`, text);
}

/**
 * Drops the messages in flight from all nodes except `ids`, and stops operators, who could add a frozen node.
 */
export function silenceOthers(world: World, ids: readonly NodeId[]): void {
  dropInFlight(world, { from: world.nodes.map(({ id }) => id).filter((id) => !ids.includes(id)) });
  silenceOperators(world);
}

/** Ends the requests of all clients and operators, in a copy of a world that is checked without them. */
export function silenceClients(world: World): void {
  silenceOperators(world);
  for (const client of world.clients.values()) {
    if (client.outstanding === null && client.queue.length === 0) continue;
    dropInFlight(world, { from: [clientEndpoint(client.number)] });
    client.queue = [];
    client.outstanding = null;
  }
}

/** Removes all operators and their messages, from a copy of a world that is checked without them. */
export function silenceOperators(world: World): void {
  world.removePart(CarefulOperator);
  world.clients.setSupervisor(null);
  for (const client of world.clients.values()) {
    if (client.number < FIRST_OPERATOR_CLIENT || isProbe(client.number)) continue;
    dropInFlight(world, { from: [clientEndpoint(client.number)] });
    world.clients.remove(client);
  }
}
