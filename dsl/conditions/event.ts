// `event stepped-down on 2`

import { endpointNames, type Server, whyNoSnapshot, type World } from '../../sim/index.ts';
import { nodesOf, type Scope } from '../run/scope.ts';
import type { Name, Operand } from '../syntax/ast.ts';
import { operandText, resolved } from '../syntax/operands.ts';
import { after, optional } from '../syntax/parts.ts';
import { name, selector } from '../syntax/values.ts';
import { EVENTS } from '../syntax/vocabulary.ts';
import { type EventMarks, predicate } from './predicate-kind.ts';

export const event = predicate({
  syntax: [
    'event',
    { name: name('EVENT', 'event', EVENTS) },
    { on: optional(after('on', selector)) },
  ],
  also: {
    'event EVENT [on/at SUBJECT]': ({ EVENT, SUBJECT }) =>
      `event ${EVENT} ${SUBJECT && `on ${SUBJECT}`}`,
    'SUBJECT [has] install~/installed/receive~/received [a] snapshot':
      'event snapshot-installed on SUBJECT',
  },
  check: ({ on }, by) => (on === null ? undefined : by.nodesIn(on)),
  holds: (predicate, { scope, marks }) => happenedAt(predicate, scope, marks).length > 0,
  observe(predicate, scope, marks) {
    const name = predicate.name.text.toLowerCase();
    const at = happenedAt(predicate, scope, marks);
    if (at.length > 0) return [`${name} happened at ${endpointNames(at)}`];
    const where =
      predicate.on === null
        ? 'anywhere'
        : `at ${operandText(resolved(predicate.on, scope.variables))}`;
    return [`no ${name} ${where}`];
  },
  explain({ name, on }, scope, value) {
    if (value || name.text.toLowerCase() !== 'snapshot-installed')
      return { facts: [], cause: 'elections' };
    const followers = scope.world.nodes.filter(({ state }) => state !== 'leader');
    const ids = on === null ? followers.map(({ id }) => id) : nodesOf(on, scope);
    const facts = ids.map((id) => whyNoSnapshot(scope.world, id));
    const isNeeded = facts.some((reasons) => reasons.length === 0);
    return { facts: facts.flat(), cause: isNeeded ? 'replication' : null };
  },
});

/** The nodes at which an event has happened since its marks were set, or ever. */
function happenedAt(
  { name, on }: { readonly name: Name; readonly on: Operand | null },
  scope: Scope,
  marks: EventMarks,
): number[] {
  const kind = name.text.toLowerCase();
  const ids = on === null ? scope.world.nodes.map(({ id }) => id) : nodesOf(on, scope);
  const before = marks.get(kind);
  return ids.filter((id) => eventCount(scope.world.node(id), kind) > (before?.[id] ?? 0));
}

/** How often an event has happened at each node. */
export function eventCounts(name: string, world: World): readonly number[] {
  return world.nodes.map((server) => eventCount(server, name));
}

function eventCount(server: Server, name: string): number {
  for (const [kind, count] of server.eventCounts) if (kind === name) return count;
  return 0;
}
