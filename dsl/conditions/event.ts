// The predicate on whether an event has happened: `event stepped-down on 2`.

import { clause, endpointNames, type Server, whyNoSnapshot, type World } from '../../sim/index.ts';
import { nodesOf, type Scope } from '../run/scope.ts';
import type { Name, Operand } from '../syntax/ast.ts';
import { operandText, resolved } from '../syntax/operands.ts';
import { after, optional } from '../syntax/parts.ts';
import { name, selector } from '../syntax/values.ts';
import { EVENTS } from '../syntax/vocabulary.ts';
import { cannot, type Meaning, unclear } from '../syntax/wordings/wording.ts';
import { type EventMarks, predicate } from './predicate-kind.ts';

const EVER: EventMarks = new Map();

/** For events that involve two nodes, the text that explains on which of them the event is recorded. */
const COUNTED_AT: Readonly<Record<string, string>> = {
  'learner-caught-up': 'leader, and not on the learner',
  'snapshot-sent': 'sender, and not on the receiver',
  'timeout-now-sent': 'leader, and not on the target',
  'transfer-started': 'leader, and not on the target',
  'transfer-aborted': 'leader, and not on the target',
  'vote-requested': 'candidate, and not on the voter',
  'vote-granted': 'voter, and not on the candidate',
  'vote-refused': 'voter, and not on the candidate',
  'append-refused': 'follower, and not on the leader',
};

/**
 * Hints for events that do not exist, such as `transfer-completed`. Spelling correction would suggest
 * `transfer-started`, which means something else.
 */
const ending: Meaning = ({ WORD, SUBJECT }) => {
  const [, subject] =
    /^([a-z]+)-(?:complete|finish|done|succe|commit|appl|promot|receiv|load|restor|won)/.exec(
      WORD.toLowerCase(),
    ) ?? [];
  const because = `there is no event \`${WORD}\``;
  const instead = (name: string) =>
    unclear(because, { [`event ${name}${SUBJECT && ` on ${SUBJECT}`}`]: '' });
  switch (subject) {
    case 'transfer':
      return cannot(because, 'a transfer is complete once `NODE.state is leader`', 'one leader');
    case 'learner':
      return cannot(
        because,
        'a promotion is complete once `NODE in leader.settledConfig`',
        'one leader',
      );
    case 'config':
    case 'configuration':
      return cannot(
        because,
        'a change is complete once `leader.settledConfig is {NODE …}`',
        'one leader',
      );
    case 'snapshot':
      return /appl|receiv|load|restor/i.test(WORD)
        ? instead('snapshot-installed')
        : cannot(
            because,
            'a node’s own snapshot is `snapshot-taken`, and one from the leader is `snapshot-installed`',
            'one leader',
          );
    case 'campaign':
    case 'election':
      return instead('elected');
    default:
      return undefined;
  }
};

export const event = predicate({
  syntax: [
    'event',
    { name: name('EVENT', 'event', EVENTS) },
    { on: optional(after('on', selector)) },
  ],
  also: {
    'event EVENT [on/at SUBJECT]': ({ EVENT, SUBJECT }) =>
      `event ${EVENT} ${SUBJECT && `on ${SUBJECT}`}`,
    'event WORD [on/at SUBJECT]': ending,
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
    const earlier = happenedAt(predicate, scope, EVER);
    if (earlier.length > 0)
      return [`${name} happened at ${endpointNames(earlier)} before this line, but not since`];
    const elsewhere = happenedAt({ ...predicate, on: null }, scope, marks);
    const only = elsewhere.length === 0 ? '' : `, only at ${endpointNames(elsewhere)}`;
    return [`no ${name} ${where}${only}`];
  },
  explain({ name, on }, scope, value) {
    const kind = name.text.toLowerCase();
    if (!value && on !== null && Object.hasOwn(COUNTED_AT, kind)) {
      const at = happenedAt({ name, on: null }, scope, EVER);
      if (at.length > 0 && happenedAt({ name, on }, scope, EVER).length === 0) {
        const counted = clause('counted-elsewhere', [], { event: kind, role: COUNTED_AT[kind] });
        return { facts: [[counted]], cause: 'replication' };
      }
    }
    if (value || kind !== 'snapshot-installed') return { facts: [], cause: 'elections' };
    if (happenedAt({ name, on }, scope, EVER).length > 0)
      return { facts: [], cause: 'replication' };
    const followers = scope.world.nodes.filter(({ state }) => state !== 'leader');
    const ids = on === null ? followers.map(({ id }) => id) : nodesOf(on, scope);
    const facts = ids.map((id) => whyNoSnapshot(scope.world, id));
    const isNeeded = facts.some((reasons) => reasons.length === 0);
    return { facts: facts.flat(), cause: isNeeded ? 'replication' : null };
  },
});

/** The nodes on which the event has happened since `marks` was recorded. Empty marks mean since the start. */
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
