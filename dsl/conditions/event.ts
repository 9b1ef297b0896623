// The predicate on whether an event has happened: `event stepped-down on 2`, `event elected happened twice`.

import {
  clause,
  endpointName,
  endpointNames,
  type NodeEventKind,
  type SimulatedHost,
  whyNoSnapshot,
} from '../../sim/index.ts';
import { nodesOf, numberOf, type Scope } from '../scope/scope.ts';
import type { Name, Operand } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { after, optional } from '../syntax/parts.ts';
import { name, selector } from '../syntax/values.ts';
import { EVENTS } from '../words/vocabulary.ts';
import {
  rejectAsInexpressible,
  type WordingTranslation,
  rejectWithChoices,
} from '../syntax/wording.ts';
import { type EventCountBaseline, predicate } from './predicate-kind.ts';
import { either, phrase, sequence, type SyntaxPart } from '../syntax/parts.ts';
import { count } from '../syntax/values.ts';
import { bound, isWithin } from './bounds.ts';
import { EVENT_VERB_HINTS } from './event-verbs.ts';
import { combineTruths } from './truth.ts';

type EventTally = Pick<SimulatedHost, 'events'>;

/** The events that each node has had, as a world or a record of one gives them. */
export interface EventTallies {
  readonly nodes: readonly EventTally[];
}

const TIMES = { once: 1, twice: 2 };

const SINCE_TEST_START: EventCountBaseline = new Map();

/** For events that involve two nodes, the text that explains on which of them the event is recorded. */
const EVENT_RECORDED_ON: Readonly<Record<string, string>> = {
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

/** Events for damage in a message, which users also expect for damage on a disk. */
const CHECKSUM_EVENTS: readonly string[] = ['checksum-mismatch', 'snapshot-refused'];

/**
 * Hints for events that do not exist, such as `transfer-completed`. Spelling correction would suggest
 * `transfer-started`, which means something else.
 */
const hintForCompletionEvent: WordingTranslation = ({ WORD, SUBJECT }) => {
  const [, subject] =
    /^([a-z]+)-(?:complete|finish|done|succe|commit|appl|promot|receiv|load|restor|won)/.exec(
      WORD.toLowerCase(),
    ) ?? [];
  const because = `there is no event \`${WORD}\``;
  const instead = (name: string) =>
    rejectWithChoices(because, { [`event ${name}${SUBJECT && ` on ${SUBJECT}`}`]: '' });
  switch (subject) {
    case 'transfer':
      return rejectAsInexpressible(
        because,
        'a transfer is complete once `NODE.state is leader`',
        'one leader',
      );
    case 'learner':
      return rejectAsInexpressible(
        because,
        'a promotion is complete once `NODE in leader.settledConfig`',
        'one leader',
      );
    case 'config':
    case 'configuration':
      return rejectAsInexpressible(
        because,
        'a change is complete once `leader.settledConfig is {NODE …}`',
        'one leader',
      );
    case 'snapshot':
      return /appl|receiv|load|restor/i.test(WORD)
        ? instead('snapshot-installed')
        : rejectAsInexpressible(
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

const happened: SyntaxPart<string> = {
  ...phrase('happened?'),
  form: 'happened',
  leaves: (_, found) => found.push({ words: 'happened' }),
};

/** How often an event has happened: `happened once`, `at least 3 times`. */
const times = sequence([
  { happened },
  { bound: optional(bound) },
  {
    limit: either({
      once: ['once'],
      twice: ['twice'],
      number: [{ amount: count('the number of events', 0, Number.MAX_SAFE_INTEGER) }, 'times/time'],
    }),
  },
]);

export const event = predicate({
  syntax: [
    'event',
    { name: name('EVENT', 'event', EVENTS) },
    { on: optional(after('on', selector)) },
    { times: optional(times) },
  ],
  also: {
    'event EVENT [on/at SUBJECT]': ({ EVENT, SUBJECT }) =>
      `event ${EVENT} ${SUBJECT && `on ${SUBJECT}`}`,
    'event WORD [on/at SUBJECT]': hintForCompletionEvent,
    ...EVENT_VERB_HINTS,
    'SUBJECT [has] install~/installed/receive~/received [a] snapshot':
      'event snapshot-installed on SUBJECT',
  },
  check: ({ on }, by) => (on === null ? undefined : by.nodesIn(on)),
  holds(predicate, { scope, marks, every }) {
    const counts = countsOf(predicate, scope, marks);
    const fits = (count: number): boolean => {
      if (predicate.times === null) return count > 0;
      const { bound, limit } = predicate.times;
      const wanted = limit.kind === 'number' ? numberOf(limit.amount, scope) : TIMES[limit.kind];
      if (bound !== null) return isWithin(count, bound, wanted);
      // A wait or a watch must not miss a count that two events of one step have passed.
      const isFromItsLine = marks.has(predicate.name.text.toLowerCase());
      return isFromItsLine && wanted > 0 ? count >= wanted : count === wanted;
    };
    if (predicate.on === null) return fits(counts.reduce((sum, { count }) => sum + count, 0));
    const results = counts.map(({ count }) => fits(count));
    return results.length > 0 && combineTruths(results, { every });
  },
  observe(predicate, scope, marks) {
    const name = predicate.name.text.toLowerCase();
    const counts = countsOf(predicate, scope, marks).filter(({ count }) => count > 0);
    if (predicate.times !== null && counts.length > 0) {
      const each = counts.map(({ id, count }) => `${timesText(count)} at ${endpointName(id)}`);
      return [`${name} happened ${each.join(', ')}`];
    }
    const at = nodesWithEvent(predicate, scope, marks);
    if (at.length > 0) {
      const rest =
        predicate.on === null ? [] : nodesOf(predicate.on, scope).filter((id) => !at.includes(id));
      const but = rest.length === 0 ? '' : `, but not at ${endpointNames(rest)}`;
      return [`${name} happened at ${endpointNames(at)}${but}`];
    }
    const where =
      predicate.on === null
        ? 'anywhere'
        : `at ${operandText(withVariablesResolved(predicate.on, scope.variables))}`;
    const earlier = nodesWithEvent(predicate, scope, SINCE_TEST_START);
    if (earlier.length > 0)
      return [`${name} happened at ${endpointNames(earlier)} before this line, but not since`];
    const elsewhere = nodesWithEvent({ ...predicate, on: null }, scope, marks);
    const only = elsewhere.length === 0 ? '' : `, only at ${endpointNames(elsewhere)}`;
    return [`no ${name} ${where}${only}`];
  },
  explain({ name, on }, scope, value) {
    const kind = name.text.toLowerCase();
    if (!value && on !== null && Object.hasOwn(EVENT_RECORDED_ON, kind)) {
      const at = nodesWithEvent({ name, on: null }, scope, SINCE_TEST_START);
      if (at.length > 0 && nodesWithEvent({ name, on }, scope, SINCE_TEST_START).length === 0) {
        const counted = clause('counted-elsewhere', [], {
          event: kind,
          role: EVENT_RECORDED_ON[kind],
        });
        return { facts: [[counted]], cause: 'replication' };
      }
    }
    if (!value && CHECKSUM_EVENTS.includes(kind)) {
      const ids = on === null ? scope.world.nodes.map(({ id }) => id) : nodesOf(on, scope);
      const corrupt = ids.filter((id) => scope.world.node(id).state === 'corrupt');
      const facts = corrupt.map((id) => [clause('found-on-disk', [id], { event: kind, id })]);
      if (facts.length > 0) return { facts, cause: null };
    }
    if (value || kind !== 'snapshot-installed') return { facts: [], cause: 'elections' };
    if (nodesWithEvent({ name, on }, scope, SINCE_TEST_START).length > 0)
      return { facts: [], cause: 'replication' };
    const followers = scope.world.nodes.filter(({ state }) => state !== 'leader');
    const ids = on === null ? followers.map(({ id }) => id) : nodesOf(on, scope);
    const facts = ids.map((id) => whyNoSnapshot(scope.world, id));
    const isNeeded = facts.some((reasons) => reasons.length === 0);
    return { facts: facts.flat(), cause: isNeeded ? 'replication' : null };
  },
});

interface NamedEvent {
  readonly name: Name;
  readonly on: Operand | null;
}

/** How often the event has happened on each of its nodes since `marks` was recorded. Empty marks mean since the start. */
function countsOf(
  { name, on }: NamedEvent,
  scope: Scope,
  marks: EventCountBaseline,
): readonly { readonly id: number; readonly count: number }[] {
  const kind = name.text.toLowerCase();
  const ids = on === null ? scope.world.nodes.map(({ id }) => id) : nodesOf(on, scope);
  const before = marks.get(kind);
  return ids.map((id) => ({
    id,
    count: countAt(scope.world.node(id), kind) - (before?.[id] ?? 0),
  }));
}

function nodesWithEvent(event: NamedEvent, scope: Scope, marks: EventCountBaseline): number[] {
  return countsOf(event, scope, marks).flatMap(({ id, count }) => (count > 0 ? id : []));
}

function timesText(count: number): string {
  return ['once', 'twice'][count - 1] ?? `${count} times`;
}

/** How often an event has happened at each node. */
export function eventCounts(name: string, { nodes }: EventTallies): number[] {
  return nodes.map((node) => countAt(node, name));
}

function countAt({ events }: EventTally, name: string): number {
  return (events.counts.get(name as NodeEventKind) ?? 0) + (events.derivedCounts[name] ?? 0);
}
