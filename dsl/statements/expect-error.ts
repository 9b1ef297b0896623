import { locateNextResponse } from '../actions/requests.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { numberOf } from '../scope/scope.ts';
import { untilRejected } from '../actions/waits.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import { statementAfterColon, list, name, statement } from './building-blocks.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { REQUEST_ERRORS } from '../words/vocabulary.ts';

const error = name('KIND', 'error', REQUEST_ERRORS);

export const expectError = statement({
  family: 'clients',
  syntax: ['expect error', { error }, ':', { statement: statementAfterColon }],
  help: 'Waits for a request to be rejected with this error.',
  example: 'expect error not-leader: client 1 sends foo to 2 without redirects',
  also: {
    'expect [error] WORD [:] STATEMENT': 'expect error WORD: STATEMENT',
  },
  check: ({ statement: { action, span } }, by) => {
    const isSeveral = action.kind === 'client' && action.commands.length > 1;
    if (isSeveral || !isOperation(action)) reportMissingRequest('expect', span, by);
  },
  act: ({ error, statement }, run) => expectAnswer(statement, error.text.toLowerCase(), run),
});

export const allowError = statement({
  family: 'clients',
  syntax: ['allow error', { errors: list(error, ',') }, ':', { statement: statementAfterColon }],
  help: 'Lets a request succeed or end with one of these errors, and does not wait. `timed-out` allows no response.',
  example: 'allow error cas-mismatch: client 1 cas x from 5 to 6',
  check: ({ statement: { action, span } }, by) => {
    if (!isOperation(action)) reportMissingRequest('allow', span, by);
    if (action.kind !== 'clientReads' || action.expecting === null) return;
    const message = 'a read with `expecting` must succeed, so it cannot follow `allow error`';
    by.accept(
      'wrong-kind',
      span,
      message,
      'leave out `allow error` to require the value, or `expecting` to allow the error',
    );
  },
  act: ({ errors, statement }, run) => {
    const allowed = errors.map(({ text }) => text.toLowerCase());
    const answer = run.perform(statement, allowed);
    if (typeof answer !== 'object' || allowed.includes(answer.refusal ?? '')) return undefined;
    return answer;
  },
});

/** Statements that succeed or are rejected synchronously, so `expect error` has no response to wait for. */
const SYNCHRONOUS_OPERATIONS = [
  'campaign',
  'stepDown',
  'forgetLeader',
  'snapshot',
  'compact',
  'attach',
  'recover',
];

function isOperation(action: Action): boolean {
  const isRequest = 'client' in action || 'through' in action || action.kind === 'client';
  return isRequest || SYNCHRONOUS_OPERATIONS.includes(action.kind);
}

function reportMissingRequest(verb: string, span: Statement['span'], by: OperandChecker): void {
  const message = `\`${verb} error\` needs exactly one request after the colon`;
  const hint = `for example \`${verb} error not-leader: client 1 sends foo to 2 without redirects\``;
  by.accept('wrong-kind', span, message, hint);
}

function expectAnswer(statement: Statement, error: string, run: Run): Problem | undefined {
  const { action } = statement;
  if (SYNCHRONOUS_OPERATIONS.includes(action.kind)) {
    const problem = run.perform(statement, [error]);
    if (typeof problem === 'object') {
      if (problem.refusal === undefined) return problem;
      return problem.refusal === error ? undefined : { ...problem, evidence: 'outcome' };
    }
    return {
      evidence: 'outcome',
      message: `this did not fail with ${error}`,
      expected: error,
      observed: 'it succeeded',
    };
  }
  const client = 'client' in action ? numberOf(action.client, run) : 0;
  const answer = locateNextResponse(client, run.world, action.kind === 'clientRetries');
  // Allow every error here, because the wait below fails on any but the expected one.
  const asked = run.perform(statement, REQUEST_ERRORS, error);
  if (typeof asked === 'object') return asked;
  const awaited =
    asked === undefined ? answer : { ...locateNextResponse(asked, run.world), position: 0 };
  run.wait(untilRejected(error, awaited));
  return undefined;
}
