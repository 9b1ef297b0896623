// Finds the distinct steps of a run. A step is one node's reaction to a delivery, timer, completed write or
// statement. Its kind leaves out ids, indexes and terms.

import type { NodeId } from '../../core/index.ts';
import type { Packet, TraceEvent } from '../../sim/index.ts';
import { isNodeAction, type TraceSegment } from './timeline.ts';

export interface NodeReaction {
  /** The index of the trace segment that contains the step. */
  readonly at: number;
  readonly node: NodeId;
  readonly events: readonly TraceEvent[];
  /** A summary by which similar steps are grouped: the node's role, the trigger, and what the node did. */
  readonly kind: string;
}

/** The most steps of one kind that are taken from one test. */
const STEPS_OF_A_KIND_MAX = 50;

/**
 * Lists the nodes' steps. Skips one that repeats an earlier step while the cluster is unchanged, as heartbeats
 * do.
 */
export function distinctSteps(stretches: readonly TraceSegment[]): NodeReaction[] {
  const steps: NodeReaction[] = [];
  const roles = new Map<NodeId, string>();
  const counts = new Map<string, number>();
  const sinceChange = new Set<string>();
  for (const [at, stretch] of stretches.entries()) {
    const deeds = stretch.events.filter(isNodeAction);
    for (const node of new Set(deeds.map((event) => event.node))) {
      const events = deeds.filter((event) => event.node === node);
      const kind = `${roles.get(node) ?? 'follower'}: ${summarizeEvents(events).join(', ')}`;
      const peers = events.flatMap(({ message }) => (message ? [message.from, message.to] : []));
      const key = `${node} ${peers.join()} ${kind}`;
      const count = counts.get(kind) ?? 0;
      if (sinceChange.has(key) || count === STEPS_OF_A_KIND_MAX) continue;
      sinceChange.add(key);
      counts.set(kind, count + 1);
      steps.push({ at, node, events, kind });
    }
    for (const { node, change } of stretch.events) {
      if (change !== undefined) sinceChange.clear();
      if (change?.kind === 'role') roles.set(node, change.to);
      if (change?.kind === 'fault' && change.code.startsWith('crash')) roles.delete(node);
    }
  }
  return steps;
}

/** Counts the disk writes that begin in a node's events. A leading `sync` only completes an earlier write. */
export function writesIn(events: readonly TraceEvent[]): number {
  return events.filter(({ kind }, at) => kind === 'write' || (kind === 'sync' && at > 0)).length;
}

function summarizeEvents(events: readonly TraceEvent[]): string[] {
  const [first, ...others] = events;
  const writes = writesIn(events);
  const rest = others.filter(({ kind }) => kind !== 'write' && kind !== 'sync').map(eventLabel);
  const written = writes === 0 ? [] : [writes === 1 ? 'a write' : 'several writes'];
  return [eventLabel(first), ...[...new Set(rest)].sort(), ...written];
}

function eventLabel({ kind, message, change }: TraceEvent): string {
  if (message !== null) return `${kind} ${messageLabel(message)}`;
  if (change?.kind === 'role') return `become ${change.to}`;
  if (change?.kind === 'append') return `append ${change.entry ?? 'entry'}`;
  return change?.kind === 'core' ? change.event.kind : (change?.kind ?? kind);
}

function messageLabel(packet: Packet): string {
  if (packet.kind === 'other') return packet.name;
  if ('entries' in packet && packet.entries.length > 0) return `${packet.kind} with entries`;
  const isRejected =
    ('granted' in packet && !packet.granted) || ('success' in packet && !packet.success);
  return isRejected ? `rejecting ${packet.kind}` : packet.kind;
}
