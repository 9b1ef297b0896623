// What statements wait for, and what is reported when it does not happen.

import type { Ended } from '../../core/client/index.ts';
import {
  askText,
  CarefulOperator,
  clientOf,
  endpointName,
  errorNameIn,
  grouped,
  whyValue,
  requestName,
  unfinishedRequests,
  type World,
  Awaited,
} from '../../sim/index.ts';
import { holds, snapshotEventCounts, describeObservedValues } from '../conditions/evaluate.ts';
import { evidenceOfAssertion } from '../conditions/evidence.ts';
import { pitfallHints } from '../conditions/pitfalls.ts';
import { describeUnexpectedValues, explainCondition, whyUnanswered } from '../conditions/why.ts';
import type { Operand } from '../syntax/ast.ts';
import type { Condition } from '../conditions/condition.ts';
import { ANSWER_WAIT_TICKS, DEFAULT_WAIT_TICKS } from '../syntax/limits.ts';
import { forwardingOf } from '../results/legal-refusals.ts';
import { errorOf, isErrorNamed } from './pending.ts';
import type { AwaitedResponse } from './requests.ts';
import { earlyEventHints } from '../conditions/early-events.ts';
import type { Problem } from '../results/result.ts';
import type { Run, Wait } from '../context/run.ts';
import { waitLimitOf } from '../scope/scope.ts';
import { UNSET_VALUE_WORDS } from '../words/vocabulary.ts';

export function untilTick(tick: number): Wait {
  return (world) => (world.now >= tick ? 'over' : 'waiting');
}

/** Waits until a condition is true, for `within` ticks at most. */
export function untilTrue(condition: Condition, within: Operand | null, run: Run): Wait {
  const { place, outcome } = run;
  const most = within === null ? DEFAULT_WAIT_TICKS : waitLimitOf(within, run);
  const marks = snapshotEventCounts(condition, run.world);
  const since = run.world.now;
  const { eventsBeforeAction } = run.state;
  const holdsIn = (world: World): boolean =>
    holds(condition, { world, variables: place.variables }, 'eventually', marks);
  return (world, notes) => {
    const scope = { world, variables: place.variables };
    const value = holds(condition, scope, 'eventually', marks);
    notes?.evaluated(place, { condition, asker: 'eventually', marks, value });
    if (value) return 'over';
    if (world.now - since < most) {
      world.part(Awaited).set(holdsIn);
      return 'waiting';
    }
    const expected = outcome.textOf(condition.span, place);
    const verdict = `was still false after ${grouped(most)} ticks, from tick ${since} to tick ${world.now}`;
    const { kind } = place.statement.action;
    const hasDeadline = within !== null;
    return {
      ...(kind === 'eventually' && {
        evidence: evidenceOfAssertion(condition, { kind, scope, marks, hasDeadline, since }),
      }),
      message: `this ${verdict}`,
      symptom: `\`${expected}\` ${verdict}`,
      expected,
      observed: describeObservedValues(condition, scope, marks).join('; '),
      unexpected: describeUnexpectedValues(condition, false, scope, marks),
      why: [
        ...earlyEventHints(condition, expected, scope, marks, eventsBeforeAction),
        ...pitfallHints(condition, scope),
        ...explainCondition(condition, false, scope, marks),
      ],
    };
  };
}

/** Waits until a request fails with an error. */
export function untilRejected(error: string, awaited: AwaitedResponse): Wait {
  return untilAnswered(awaited, error, (answered, world) => {
    const { outcome } = answered;
    const refusal = errorOf(answered, awaited, world);
    if (isErrorNamed(error, refusal, answered, world)) return 'over';
    const { ask } = answered.operation;
    // The answer to a transfer only says that it began. One that is then abandoned has timed out.
    const isFollowed = world.findPart(CarefulOperator) !== undefined;
    if (ask.kind === 'transfer' && refusal === undefined && error === 'timed-out' && isFollowed) {
      if (world.nodes[ask.target]?.state !== 'leader')
        return unfinishedRequests(world).includes(ask) ? 'waiting' : 'over';
    }
    const wasRedirected = error === 'not-leader' && outcome.status === 'ok';
    const lack = wasRedirected ? forwardingOf(answered, world) : undefined;
    return {
      message: `the request did not fail with ${error}`,
      expected: error,
      observed: requestOutcomeText(answered, world),
      why: wasRedirected ? [REDIRECT_HINT] : retryHints(error, answered),
      ...(lack && { lack }),
      ...(refusal === undefined ? {} : { refusal }),
    };
  });
}

/** Waits until a read returns a value. */
export function untilRead(value: string, awaited: AwaitedResponse): Wait {
  return untilAnswered(awaited, value, (answered, world) => {
    const { outcome, operation } = answered;
    const read = outcome.status === 'ok' ? outcome.value : undefined;
    if (read === value || (read === '' && UNSET_VALUE_WORDS.includes(value.toLowerCase())))
      return 'over';
    if (read === undefined) {
      const observed = requestOutcomeText(answered, world);
      return {
        message: 'the read returned no value',
        expected: value,
        observed,
        isOfCluster: true,
      };
    }
    const key = operation.ask.kind === 'read' ? operation.ask.query : null;
    const isStale = operation.ask.kind === 'read' && operation.ask.manner === 'stale';
    const source = isStale ? answered.answeredBy : world.leader()?.id;
    return {
      message: 'the read returned another value',
      expected: value,
      observed: read === '' ? 'nothing' : read,
      why: source === undefined || key === null ? [] : whyValue(world, source, key),
    };
  });
}

function untilAnswered(
  { client, ended, position, since }: AwaitedResponse,
  expected: string,
  check: (answered: Ended, world: World) => 'over' | 'waiting' | Problem,
): Wait {
  const evidence = 'outcome';
  return (world) => {
    const answered = clientOf(world, client).ended[ended + position];
    if (answered !== undefined) {
      const answer = check(answered, world);
      return typeof answer === 'string' ? answer : { ...answer, evidence };
    }
    if (world.now - since < ANSWER_WAIT_TICKS) return 'waiting';
    const message = `the request got no answer within ${grouped(ANSWER_WAIT_TICKS)} ticks`;
    return {
      evidence,
      message,
      expected,
      observed: 'no answer',
      why: whyUnanswered(world, client),
    };
  };
}

const REDIRECT_HINT =
  'the client followed a redirect to the leader; to prevent that, write for example `client 1 sends foo to 2 without redirects`';

/** Explains why a rejection with the expected error may not have ended the request. */
function retryHints(error: string, { operation, refusal }: Ended): readonly string[] {
  const { kind } = operation.ask;
  if (!operation.redirects || refusal === null) return [];
  if (error === 'change-in-progress' && kind === 'change') {
    const what =
      refusal.reason === error
        ? `an attempt was rejected with ${error}, but the operator retried, because an earlier attempt may have started that change`
        : `the operator retried after ${refusal.reason}, so the changes may have arrived in another order, or too far apart`;
    return [`${what}; before the first change, write \`tick until all follow leader\``];
  }
  if (!RETRIED_ERRORS.includes(error)) return [];
  const once = kind === 'change' || kind === 'transfer' ? 'through NODE' : 'without redirects';
  return [`a client retries after ${error}; to send the request only once, add \`${once}\``];
}

const RETRIED_ERRORS = ['superseded', 'transfer-in-progress', 'no-commit-in-term'];

/** Describes how a request ended, as in "c1.1 (foo) succeeded: n0, the leader, answered it". */
function requestOutcomeText({ request, operation, outcome }: Ended, world: World): string {
  const what = `${requestName(request)} (${askText(operation.ask)})`;
  if (outcome.status !== 'ok') return `${what} ended with ${errorNameIn(world, outcome.reason)}`;
  const { likelyLeader } = clientOf(world, request.client);
  const role = world.leader()?.id === likelyLeader ? ', the leader,' : '';
  const { ask } = operation;
  if (ask.kind === 'transfer') {
    const hasLed = world.nodes[ask.target]?.state === 'leader';
    return `${what} ${hasLed ? `succeeded: ${endpointName(ask.target)} leads` : 'has begun'}`;
  }
  return `${what} succeeded: ${endpointName(likelyLeader)}${role} answered it`;
}
