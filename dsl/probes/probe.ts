// How a statement declares the effect of its fault: as probes, which watch the run from that statement on.

import type { Ended } from '../../core/client/index.ts';
import type { Packet, Sending, World, HostView } from '../../sim/index.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Scope } from '../scope/scope.ts';
import { noEffect } from '../results/note.ts';
import type { Remark } from '../results/result.ts';

/**
 * How to tell whether a statement took effect.
 *
 * - `at-once`: the statement either takes effect immediately or fails.
 * - `no-fault`: the statement repairs a fault or steers the run.
 * - A function returns probes, and is called just before the statement. It may return none for a value that
 *   ends a fault, such as `lose 0%`.
 */
export type Effect<T> = 'at-once' | 'no-fault' | ProbeFactory<T>['probes'];

/** Declared as a method, whose parameters are bivariant, so that statements of all types fit into one map. */
interface ProbeFactory<T> {
  probes(fields: T, scope: Scope): readonly Probe[];
}

/** The events that a probe can handle, each with its payload. */
export interface ProbeEvents {
  /** Raised after each statement and each tick, so that a probe can inspect the world. */
  readonly state: null;
  readonly tick: null;
  /** A later statement is about to run. */
  readonly statement: StatementContext;
  readonly sent: Packet;
  readonly delivered: Packet;
  readonly diverted: { readonly packet: Packet; readonly how: PacketFate };
  readonly writing: HostView;
  readonly advanced: HostView;
  readonly crashing: HostView;
  readonly started: HostView;
  readonly readAllowed: {
    readonly host: HostView;
    readonly read: HostView['requests']['reads'][number];
  };
  /** A client's request has its outcome. */
  readonly ended: Ended;
}

export type PacketFate = Sending | 'clogged' | 'paused';

/**
 * Watches a run for the effect of one statement. For example, the probe of `cut 0 -> 1` succeeds when the cut
 * stops a message, and warns if the link heals first. A probe must keep neither mutable state nor a world,
 * because copies of a run share it.
 */
export interface Probe {
  /**
   * Event handlers. False keeps the probe open, true closes it as a success, and a remark closes it with a
   * note. A probe that must remember the event returns its successor.
   */
  readonly on: {
    readonly [K in keyof ProbeEvents]?: (
      world: World,
      sign: ProbeEvents[K],
    ) => boolean | Remark | Probe;
  };
  /** Whether the fault is still active. Default: until the end of the test. */
  readonly lasts?: (world: World) => boolean;
  /** Whether the probe can do without message events for now, which keeps the simulator on its fast path. */
  readonly sleeps?: (world: World) => boolean;
  /** The note if no handler closes the probe. It is dropped if any execution of the statement took effect. */
  readonly otherwise?: (world: World) => Remark;
  /** A note on what the probe has seen, once the fault or the test has ended. */
  readonly summary?: (world: World) => Remark | undefined;
}

export function neverTookEffect(reason: string): Remark {
  return { ...noEffect(reason), message: `never took effect: ${reason}` };
}
