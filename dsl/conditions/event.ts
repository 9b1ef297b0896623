// The predicate on whether an event has happened: `event stepped-down on 2`, `event elected happened twice`.

import { clause, endpointName, endpointNames, whyNoSnapshot } from '../../sim/index.ts';
import { nodesOf, numberOf, type Scope } from '../scope/scope.ts';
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
import { countsOf, type EventCount, type NamedEvent, occurrencesOf } from './event-counts.ts';
import { checkEventDetails, peerClause, reasonClause } from './event-details.ts';
import { EVENT_VERB_HINTS } from './event-verbs.ts';
import { combineTruths, unanimousResult } from './truth.ts';

/** The most combinations of node, peer and reason that a report lists. */
const OCCURRENCES_MAX = 6;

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
    { to: peerClause },
    { because: reasonClause },
    { times: optional(times) },
  ],
  also: {
    'event EVENT [on/at SUBJECT]': ({ EVENT, SUBJECT }) =>
      `event ${EVENT} ${SUBJECT && `on ${SUBJECT}`}`,
    'event WORD [on/at SUBJECT]': hintForCompletionEvent,
    ...EVENT_VERB_HINTS,
    'SUBJECT [has] install~/installed/receive~/received [a] snapshot':
      'event snapshot-installed on SUBJECT',
    // Only an event is valid with these clauses, so they match no other `TERM`.
    'TERM to SUBJECT': 'TERM to SUBJECT',
    'TERM from SUBJECT': rejectWithChoices('an event’s peer follows `to`', {
      'TERM to SUBJECT': '',
    }),
    'TERM because WORD': 'TERM because WORD',
    'TERM (because of | [with] reason | due to) WORD': rejectWithChoices(
      'an event’s reason follows `because`',
      { 'TERM because WORD': '' },
    ),
  },
  check(predicate, by) {
    if (predicate.on !== null) by.nodesIn(predicate.on);
    checkEventDetails(predicate, by);
  },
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
    const results = (predicate.on === null ? totalsByPeer(counts) : counts).map(
      ({ count, untold }) =>
        unanimousResult(Array.from({ length: untold + 1 }, (_, more) => fits(count + more))),
    );
    return results.length > 0 && combineTruths(results, { every });
  },
  observe(predicate, scope, marks) {
    const sentence = observeEvent(predicate, scope, marks);
    const hasDetails = predicate.to !== null || predicate.because !== null;
    const all = hasDetails ? occurrencesOf(predicate, scope, marks) : [];
    if (all.length === 0) return [sentence];
    const shown = all.length > OCCURRENCES_MAX ? [...all.slice(0, OCCURRENCES_MAX), '…'] : all;
    return [sentence, `${predicate.name.text.toLowerCase()} happened ${shown.join(', ')}`];
  },
  explain({ name, on }, scope, value) {
    const here: NamedEvent = { name, on, to: null, because: null };
    const kind = name.text.toLowerCase();
    if (!value && on !== null && Object.hasOwn(EVENT_RECORDED_ON, kind)) {
      const at = nodesWithEvent({ ...here, on: null }, scope, SINCE_TEST_START);
      if (at.length > 0 && nodesWithEvent(here, scope, SINCE_TEST_START).length === 0) {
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
    if (nodesWithEvent(here, scope, SINCE_TEST_START).length > 0)
      return { facts: [], cause: 'replication' };
    const followers = scope.world.nodes.filter(({ state }) => state !== 'leader');
    const ids = on === null ? followers.map(({ id }) => id) : nodesOf(on, scope);
    const facts = ids.map((id) => whyNoSnapshot(scope.world, id));
    const isNeeded = facts.some((reasons) => reasons.length === 0);
    return { facts: facts.flat(), cause: isNeeded ? 'replication' : null };
  },
});

function nodesWithEvent(event: NamedEvent, scope: Scope, marks: EventCountBaseline): number[] {
  const ids = countsOf(event, scope, marks).flatMap(({ id, count }) => (count > 0 ? id : []));
  return [...new Set(ids)];
}

/** The counts of all nodes together, for each peer. */
function totalsByPeer(counts: readonly EventCount[]): readonly Omit<EventCount, 'id'>[] {
  return [...Map.groupBy(counts, ({ peer }) => peer)].map(([peer, some]) => ({
    peer,
    count: some.reduce((sum, { count }) => sum + count, 0),
    untold: some.reduce((sum, { untold }) => sum + untold, 0),
  }));
}

/** Where and how often the event has happened. */
function observeEvent(
  predicate: NamedEvent & { readonly times: object | null },
  scope: Scope,
  marks: EventCountBaseline,
): string {
  const name = labelOf(predicate, scope);
  const counts = countsOf(predicate, scope, marks).filter(({ count }) => count > 0);
  if (predicate.times !== null && counts.length > 0) {
    const each = counts.map(({ id, count }) => `${timesText(count)} at ${endpointName(id)}`);
    return `${name} happened ${each.join(', ')}`;
  }
  const at = nodesWithEvent(predicate, scope, marks);
  if (at.length > 0) {
    const rest =
      predicate.on === null ? [] : nodesOf(predicate.on, scope).filter((id) => !at.includes(id));
    const but = rest.length === 0 ? '' : `, but not at ${endpointNames(rest)}`;
    return `${name} happened at ${endpointNames(at)}${but}`;
  }
  const where =
    predicate.on === null
      ? 'anywhere'
      : `at ${operandText(withVariablesResolved(predicate.on, scope.variables))}`;
  const earlier = nodesWithEvent(predicate, scope, SINCE_TEST_START);
  if (earlier.length > 0)
    return `${name} happened at ${endpointNames(earlier)} before this line, but not since`;
  const elsewhere = nodesWithEvent({ ...predicate, on: null }, scope, marks);
  const only = elsewhere.length === 0 ? '' : `, only at ${endpointNames(elsewhere)}`;
  return `no ${name} ${where}${only}`;
}

/** An event's name, with the peer and the reason that the condition names. */
function labelOf({ name, to, because }: NamedEvent, { variables }: Scope): string {
  const peer = to === null ? '' : ` to ${operandText(withVariablesResolved(to, variables))}`;
  const reason = because === null ? '' : ` because ${because.text.toLowerCase()}`;
  const label = `${name.text.toLowerCase()}${peer}${reason}`;
  return to === null && because === null ? label : `\`${label}\``;
}

function timesText(count: number): string {
  return ['once', 'twice'][count - 1] ?? `${count} times`;
}
