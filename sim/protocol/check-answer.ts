// Checks that an answer is what the protocol allows, and says in a sentence what is wrong with it.

import type { TSchema } from '@sinclair/typebox';
import { type TypeCheck, TypeCompiler } from '@sinclair/typebox/compiler';
import { ValueErrorType } from '@sinclair/typebox/errors';
import { AdapterFailure, adapterFault } from './connection.ts';
import { type AnswerTo, type Call, PROTOCOL, type TickAnswer } from './messages.ts';
import { withoutNulls } from './nulls.ts';
import { KIT_ANSWERS, type KitOutput } from './schema/server.ts';

let compiledSchemas:
  | {
      readonly hello: TypeCheck<TSchema>;
      readonly tick: TypeCheck<TSchema>;
      readonly other: TypeCheck<TSchema>;
    }
  | undefined;

/**
 * Validates an answer against the schema for its call, and returns it.
 * Errors: throws an `AdapterFailure` that names the field.
 */
export function checkAnswer<C extends Call>({ call }: C, answer: unknown): AnswerTo<C['call']> {
  compiledSchemas ??= {
    hello: TypeCompiler.Compile(KIT_ANSWERS.hello),
    tick: TypeCompiler.Compile(KIT_ANSWERS.tick),
    other: TypeCompiler.Compile(KIT_ANSWERS.other),
  };
  // A promise has no fields of its own, so the schema would accept it as an empty output.
  if (isPromise(answer)) throw asyncAdapterFailure(call);
  const check =
    call === 'hello'
      ? compiledSchemas.hello
      : call === 'tick'
        ? compiledSchemas.tick
        : compiledSchemas.other;
  if (check.Check(answer)) {
    forEachOutput(answer, refuseKitError);
    return answer as AnswerTo<C['call']>;
  }
  const { adapterError } = (answer ?? {}) as { readonly adapterError?: unknown };
  if (typeof adapterError === 'string') throw adapterCodeFailure(`in \`${call}\``, adapterError);
  const meant = withoutNulls(check.Schema(), answer);
  if (!check.Check(meant)) throw new AdapterFailure('unclear', problemOf(call, check, meant));
  return meant as AnswerTo<C['call']>;
}

/**
 * Checks that an answer to `tick` fits the call's `nodes` and `count`.
 * Errors: throws an `AdapterFailure`.
 */
export function checkTicks(
  { ticks, outputs }: TickAnswer,
  nodes: readonly number[],
  count: number,
): void {
  const unasked = outputs?.find(({ node }) => !nodes.includes(node));
  if (unasked !== undefined) {
    const message = `the adapter answered \`tick\` for node ${unasked.node}, which was not asked`;
    throw new AdapterFailure('unclear', message);
  }
  if (ticks < 1 || ticks > count) {
    const asked = count === 1 ? '1' : `1 to ${count}`;
    throw new AdapterFailure('unclear', `the adapter made ${ticks} ticks instead of ${asked}`);
  }
}

/** Visits the output of a checked answer, or for `tick` that of each node. */
export function forEachOutput(answer: unknown, visit: (output: KitOutput) => void): void {
  const { outputs } = answer as { readonly outputs?: readonly KitOutput[] };
  if (outputs === undefined) visit(answer as KitOutput);
  else for (const output of outputs) visit(output);
}

/** It throws before a rule or a twin can take the kit's failure for the server's. */
function refuseKitError({ inKit, adapterError = '' }: KitOutput): void {
  if (inKit !== true) return;
  const failure = adapterFault(`Whitewater’s kit fails in its own code: ${adapterError}`);
  throw Object.assign(failure, { isOfKit: true });
}

function isPromise(answer: unknown): boolean {
  return typeof (answer as { readonly then?: unknown } | null | undefined)?.then === 'function';
}

function asyncAdapterFailure(call: string): AdapterFailure {
  return new AdapterFailure(
    'unclear',
    `the adapter answers \`${call}\` with a promise, and such an adapter needs a process of its own: ` +
      'give its command to `startAdapter` of whitewater/node, and pass the result as `adapter`',
  );
}

/** The failure for an answer with `adapterError`, which reports a bug in the adapter's own code. */
export function adapterCodeFailure(where: string, text: string): AdapterFailure {
  return adapterFault(`the adapter’s own code fails ${where}: ${text}`);
}

function problemOf(call: string, check: TypeCheck<TSchema>, answer: unknown): string {
  const error = check.Errors(answer).First();
  const where = `the adapter’s answer to \`${call}\``;
  if (error === undefined) return `${where} is not what the protocol allows`;
  const field = error.path.slice(1).replaceAll('/', '.');
  if (error.type === ValueErrorType.ObjectAdditionalProperties) {
    return `${where} has a field \`${field}\`, which the protocol does not have`;
  }
  if (error.type === ValueErrorType.ObjectRequiredProperty) {
    return `${where} lacks the field \`${field}\``;
  }
  const value = JSON.stringify(error.value);
  if (call === 'hello' && field === 'protocol' && Number(error.value) > PROTOCOL) {
    return `the adapter speaks version ${value} of the protocol, but Whitewater knows only versions up to ${PROTOCOL}: update Whitewater`;
  }
  const place = field === '' ? where : `\`${field}\` in ${where}`;
  const { anyOf = [] } = error.schema as { readonly anyOf?: readonly { readonly const: string }[] };
  const allowed = anyOf.map((choice) => `"${choice.const}"`).join(', ');
  return `${place} is ${value}: expected ${allowed || error.message.replace('Expected ', '')}`;
}
