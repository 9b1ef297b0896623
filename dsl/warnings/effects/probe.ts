// How a statement declares the effect of its fault: as probes, which watch the run from that statement on.

import type { Ended } from '../../../core/client/index.ts';
import type { Packet, Sending, Server, World } from '../../../sim/index.ts';
import type { Place } from '../../run/frames.ts';
import type { Scope } from '../../run/scope.ts';
import { noEffect, type Remark } from '../warning.ts';

/**
 * `at-once`: the statement has its effect before it ends, or it fails. `no-fault`: it repairs or steers. A function is
 * called just before the statement, and may return no probes for a value that ends a fault, such as `lose 0%`.
 */
export type Effect<T> = 'at-once' | 'no-fault' | Probing<T>['probes'];

/** A method, so that the kinds of all statements fit into one map. */
interface Probing<T> {
  probes(fields: T, scope: Scope): readonly Probe[];
}

/** What a probe can see. */
export interface Signs {
  /** After each statement and each tick. */
  readonly state: null;
  readonly tick: null;
  /** A later statement is about to run. */
  readonly statement: Place;
  readonly sent: Packet;
  readonly delivered: Packet;
  readonly diverted: { readonly packet: Packet; readonly how: Diversion };
  readonly writing: Server;
  readonly advanced: Server;
  readonly crashing: Server;
  readonly started: Server;
  readonly readAllowed: { readonly server: Server; readonly read: Server['reads'][number] };
  /** A client's request has its outcome. */
  readonly ended: Ended;
}

export type Diversion = Sending | 'clogged' | 'paused';

/** It keeps no state and no world, because copies of a run share it. */
export interface Probe {
  /** True ends the probe. So does a remark, which says how the statement did something else than it appears to. */
  readonly on: { readonly [K in keyof Signs]?: (world: World, sign: Signs[K]) => boolean | Remark };
  /** Whether the fault is in effect. By default, it is to the end. */
  readonly lasts?: (world: World) => boolean;
  /** Whether it needs no messages yet, which saves time. */
  readonly sleeps?: (world: World) => boolean;
  /** The remark if no sign has ended it. A statement needs such a probe to succeed in only one of its executions. */
  readonly otherwise?: (world: World) => Remark;
}

export function neverTookEffect(reason: string): Remark {
  return { ...noEffect(reason), message: `never took effect: ${reason}` };
}

/** The remark that a statement does less in an edition before 0.9. */
export function ofOlderEdition({ edition }: World, what: string, evidence: string): Remark {
  const message = `${what} in edition ${edition.name}: ${evidence}`;
  return { kind: 'no-effect', message, hint: 'change the test to `edition 0.9`' };
}

export const MISSES_LATER = 'does not cover nodes that join later';
