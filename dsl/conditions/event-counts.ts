// Counts the events that a condition names: by node, and by peer and reason if it names those.

import { endpointName, type NodeEventKind, type SimulatedHost } from '../../sim/index.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Name, Operand } from '../syntax/ast.ts';
import type { EventCountBaseline } from './predicate-kind.ts';

type EventTally = Pick<SimulatedHost, 'events'>;

/** The events that each node has had, as a world or a record of one gives them. */
export interface EventTallies {
  readonly nodes: readonly EventTally[];
}

export interface NamedEvent {
  readonly name: Name;
  readonly on: Operand | null;
  readonly to: Operand | null;
  readonly because: Name | null;
}

/** How often an event has happened on one node, with one peer if the condition names any. */
export interface EventCount {
  readonly id: number;
  readonly peer: number | null;
  readonly count: number;
  /** How many more there may be, because a library has not told their reason. */
  readonly untold: number;
}

/** How often an event has happened at each node. */
export function eventCounts(name: string, { nodes }: EventTallies): number[] {
  return nodes.map((node) => countAt(node, name));
}

/** The entries of a baseline from which an event counts. */
export function baselineOf(
  { name, to, because }: NamedEvent,
  tallies: EventTallies,
): (readonly [string, readonly number[]])[] {
  const kind = name.text.toLowerCase();
  const keys = new Set<string>();
  if (to !== null || because !== null)
    for (const { events } of tallies.nodes)
      for (const details of events.details) if (details.kind === kind) keys.add(details.key);
  const countsAt = (key: string): number[] =>
    tallies.nodes.map(({ events }) => events.details.find((one) => one.key === key)?.count ?? 0);
  return [
    [kind, eventCounts(kind, tallies)],
    ...[...keys].map((key) => [key, countsAt(key)] as const),
  ];
}

/** The counts of an event since `marks` was recorded. Empty marks mean since the start. */
export function countsOf(
  event: NamedEvent,
  scope: Scope,
  marks: EventCountBaseline,
): readonly EventCount[] {
  const kind = event.name.text.toLowerCase();
  const ids = idsOf(event, scope);
  if (event.to === null && event.because === null) {
    const before = marks.get(kind);
    return ids.map((id) => {
      const count = countAt(scope.world.node(id), kind) - (before?.[id] ?? 0);
      return { id, peer: null, count, untold: 0 };
    });
  }
  const reason = event.because?.text.toLowerCase();
  const peers = event.to === null ? [null] : nodesOf(event.to, scope);
  return ids.flatMap((id) => {
    const all = detailsSince(kind, id, scope, marks);
    return peers
      .filter((peer) => peer !== id)
      .map((peer) => {
        const total = { id, peer, count: 0, untold: 0 };
        for (const { peer: its, reasons, count } of all) {
          if (its !== (peer ?? its) || (reason !== undefined && !reasons.includes(reason)))
            continue;
          if (reason === undefined || reasons.length === 1) total.count += count;
          else total.untold += count;
        }
        return total;
      });
  });
}

/** Each way in which an event has happened on its nodes, such as `at n1 to n2 because voted`. */
export function occurrencesOf(
  event: NamedEvent,
  scope: Scope,
  marks: EventCountBaseline,
): readonly string[] {
  const kind = event.name.text.toLowerCase();
  return idsOf(event, scope).flatMap((id) =>
    detailsSince(kind, id, scope, marks).map(({ peer, reasons }) => {
      const to = peer < 0 ? '' : ` to ${endpointName(peer)}`;
      const because = reasons.length === 0 ? '' : ` because ${reasons.join(' or ')}`;
      return `at ${endpointName(id)}${to}${because}`;
    }),
  );
}

function idsOf({ on }: NamedEvent, scope: Scope): readonly number[] {
  return on === null ? scope.world.nodes.map(({ id }) => id) : nodesOf(on, scope);
}

function detailsSince(
  kind: string,
  id: number,
  { world }: Scope,
  marks: EventCountBaseline,
): { readonly peer: number; readonly reasons: readonly string[]; readonly count: number }[] {
  return world.node(id).events.details.flatMap(({ key, ...details }) => {
    const count = details.kind === kind ? details.count - (marks.get(key)?.[id] ?? 0) : 0;
    return count > 0 ? { ...details, count } : [];
  });
}

function countAt({ events }: EventTally, name: string): number {
  return (events.counts.get(name as NodeEventKind) ?? 0) + (events.derivedCounts[name] ?? 0);
}
