// Predicates on a client's last request: `client 1 is answered`, `client 1 is waiting`,
// `client 1 got not-leader`.

import type { Client, Ended } from '../../core/client/index.ts';
import { NOBODY } from '../../core/index.ts';
import {
  askText,
  clause,
  clientName,
  errorNameIn,
  requestName,
  whyClientsWait,
  type World,
} from '../../sim/index.ts';
import { numberOf, type Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { nearest, spellingHint } from '../syntax/diagnostics.ts';
import { CLIENTS_MAX } from '../syntax/operand-checker.ts';
import { withVariablesResolved, valueText } from '../syntax/operands.ts';
import { either, flag, oneOf, optional, asSharedRule } from '../syntax/parts.ts';
import { count, valueWithPlaceholder } from '../syntax/values.ts';
import { namesError, UNSET_VALUE_WORDS, REQUEST_ERRORS } from '../words/vocabulary.ts';
import { predicate } from './predicate-kind.ts';

export const client = predicate({
  syntax: [
    'client',
    { number: optional(count('the number of a client', 0, CLIENTS_MAX - 1)) },
    {
      asked: asSharedRule(
        either({
          is: ['is', { not: flag('not') }, { state: oneOf('answered', 'waiting') }],
          got: ['got/gets', { answer: valueWithPlaceholder('ANSWER') }],
        }),
      ),
    },
  ],
  also: {
    'REQUEST OUTCOME': 'REQUEST OUTCOME',
    'REQUEST [has] got/get~/receive~/received/see~/saw/read/returned/return~ [value] ANSWER | REQUEST reads/is/= DIGITS | REQUEST got/saw/see~ USED = ANSWER | REQUEST [OF] result/value/response/lastread/answer BE ANSWER':
      ({ REQUEST, BE, ANSWER, DIGITS }) =>
        `${BE === 'is not' ? 'not ' : ''}${REQUEST} got ${ANSWER}${DIGITS}`,
    'REQUEST got error WORD': 'REQUEST got WORD',
  },
  check({ asked }, by) {
    for (const answer of asked.kind === 'got' ? by.valuesOf(asked.answer) : []) {
      if (answer.kind !== 'word' || REQUEST_ERRORS.includes(answer.text.toLowerCase())) continue;
      const { text, span } = answer;
      if (!/-|^(?:error|answer)/i.test(text) && nearest(text, REQUEST_ERRORS, 2) === undefined)
        continue;
      const message = `there is no error \`${text}\`; a value like this needs double quotes`;
      by.accept('unknown-name', span, message, spellingHint(text, REQUEST_ERRORS));
    }
  },
  holds({ number, asked }, { scope, every, marks }) {
    const id = clientNumberOf(number, scope);
    const client = scope.world.clients.get(id);
    const last = client?.ended.at(-1);
    const isWaiting = client !== undefined && hasPendingRequest(client);
    if (asked.kind === 'got') {
      // `got` is false while a newer request is pending, except under `never`, which must not miss any
      // response.
      return (
        last !== undefined &&
        !(isWaiting && every) &&
        matchesExpectedAnswer(
          withVariablesResolved(asked.answer, scope.variables),
          last,
          scope.world,
        )
      );
    }
    // Like an event, an answer counts for `never` from its line on.
    const seesEach = !every && !asked.not;
    const isNews = seesEach && (client?.ended.length ?? 0) > (marks.get(ANSWERS)?.[id] ?? 0);
    const isAnswered = (!isWaiting || isNews) && last !== undefined && last.answeredBy !== NOBODY;
    return (asked.state === 'waiting' ? isWaiting : isAnswered) !== asked.not;
  },
  observe({ number }, scope) {
    const id = clientNumberOf(number, scope);
    const client = scope.world.clients.get(id);
    const last = client?.ended.at(-1);
    const next = client?.outstanding ?? client?.queue[0];
    const ended = last === undefined ? [] : [requestOutcomeSentence(last, scope.world)];
    if (next === undefined)
      return last === undefined ? [`${clientName(id)} has made no request`] : ended;
    return [
      ...ended,
      `${clientName(id)} has been waiting since tick ${next.submittedAt} (${askText(next.operation.ask)})`,
    ];
  },
  explain({ number, asked }, scope, value) {
    const client = scope.world.clients.get(clientNumberOf(number, scope));
    const forbidden = value && asked.kind === 'got' ? client?.ended.at(-1) : undefined;
    const isServed = forbidden?.operation.ask.kind === 'read' && forbidden.outcome.status === 'ok';
    return {
      facts: [
        ...(isServed ? [[clause('forbidden-read', [forbidden.answeredBy])]] : []),
        ...(client === undefined ? [] : whyClientsWait(scope.world, [client])),
      ],
      cause: 'replication',
    };
  },
});

/** The name under which a baseline has `answerCounts`. */
export const ANSWERS = 'answers';

/** By client: how many of its requests have ended. */
export function answerCounts({ clients }: World): readonly number[] {
  const counts: number[] = [];
  for (const [id, { ended }] of clients) counts[id] = ended.length;
  return counts;
}

/** Without a number, `client` is the default client. */
function clientNumberOf(number: Operand | null, scope: Scope): number {
  return number === null ? 0 : numberOf(number, scope);
}

function hasPendingRequest({ outstanding, queue }: Client): boolean {
  return outstanding !== null || queue.length > 0;
}

/** Whether a finished request matches the operand of `got`: an error name, `ok`, or the value of a read or of a service's command. */
function matchesExpectedAnswer(
  answer: Operand,
  { outcome, operation }: Ended,
  { setup }: World,
): boolean {
  const word = answer.kind === 'word' ? answer.text.toLowerCase() : '';
  if (outcome.status !== 'ok') return namesError(word, outcome.reason);
  if (word === 'ok') return true;
  return (
    (operation.ask.kind === 'read' || setup.service !== undefined) &&
    outcome.value === (UNSET_VALUE_WORDS.includes(word) ? '' : valueText(answer))
  );
}

/** A sentence for reports on how and when a request ended. */
export function requestOutcomeSentence(
  { request, operation: { ask }, outcome, endedAt }: Ended,
  world: World,
): string {
  const hasValue =
    ask.kind === 'read' || (ask.kind === 'command' && world.setup.service !== undefined);
  const success = hasValue ? `returned ${outcome.value || 'nothing'}` : 'succeeded';
  const how =
    outcome.status === 'ok' ? success : `ended with ${errorNameIn(world, outcome.reason)}`;
  return `${requestName(request)} (${askText(ask)}) ${how} at tick ${endedAt}`;
}
