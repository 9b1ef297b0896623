// User-defined state machines, which replace the built-in key-value store. They are pure functions over plain
// data, so the world can copy, hash, snapshot and restore them without their help.

import type { Applied } from '../../core/client/index.ts';

/**
 * A state machine for `createCluster` or `runScenario`. States are plain data: what
 * `JSON.stringify` writes and `JSON.parse` gives back the same. The functions are pure: same
 * arguments, same result, nothing changed and nothing else looked at. They are never called for
 * requests that Whitewater makes itself to see whether a cluster recovers.
 */
export interface OwnStateMachine<State> {
  /** The state before the first command. */
  readonly initial: State;
  /**
   * Returns the state after a command, and the answer for the client (default ''). It must not change
   * `state`. `command` is the text that was sent: `client 1 writes x = 5` sends `x = 5`. With `mismatch`, the
   * client gets `cas-mismatch` and the answer, but the returned state still takes effect.
   */
  apply(
    state: State,
    command: string,
  ): { readonly state: State; readonly answer?: string; readonly mismatch?: boolean };
  /** What a read of `query` answers. Without it reads answer ''. */
  read?(state: State, query: string): string;
}

/** A user-defined state machine with the type of its state erased. See `defineStateMachine`. */
export interface MachineDefinition {
  readonly initial: unknown;
  apply(state: unknown, command: string): { readonly state: unknown; readonly result: Applied };
  read(state: unknown, query: string): string;
}

/** The user's code, such as a state machine, has thrown or has broken its contract. */
export class OwnCodeFailure extends Error {
  override readonly name = 'OwnCodeFailure';
}

/**
 * Wraps a user-defined state machine for the simulator.
 * Errors: throws if `initial` is not plain data.
 */
export function defineStateMachine<State>(own: OwnStateMachine<State>): MachineDefinition {
  stateText(own.initial);
  mustBePlain(own.initial);
  // The casts are safe: every state comes from these functions, directly or through JSON.
  return {
    initial: own.initial,
    apply(state, command) {
      const {
        state: next,
        answer = '',
        mismatch = false,
      } = checkApplyResult(own.apply(state as State, command));
      return { state: next, result: { outcome: mismatch ? 'mismatch' : 'done', value: answer } };
    },
    read: (state, query) => own.read?.(state as State, query) ?? '',
  };
}

/** The state of a user-defined state machine. `text` is its JSON, for hashes and snapshots. */
export interface CustomMachineState {
  readonly definition: MachineDefinition;
  readonly state: unknown;
  readonly text: string;
}

/** The state before the first command. */
export function initialState(definition: MachineDefinition): CustomMachineState {
  return { definition, state: definition.initial, text: stateText(definition.initial) };
}

/** Parses a state from the JSON in a snapshot. */
export function restoredState(definition: MachineDefinition, text: string): CustomMachineState {
  return { definition, state: JSON.parse(text) as unknown, text };
}

/** Applies a command. Errors: throws `OwnCodeFailure` when the functions throw, or change what they were given. */
export function appliedState(
  { definition, state, text }: CustomMachineState,
  command: string,
): { readonly after: CustomMachineState; readonly result: Applied } {
  const applied = callUserCode(`apply ${JSON.stringify(command)}`, () =>
    definition.apply(state, command),
  );
  if (stateText(state) !== text) {
    throw new OwnCodeFailure(
      `the state machine changed the state it was given when it applied ${JSON.stringify(command)}; copies and snapshots share states, so \`apply\` must return a new one`,
    );
  }
  const after = { definition, state: applied.state, text: stateText(applied.state) };
  mustBePlain(applied.state);
  mustBeText(applied.result.value, 'apply', command);
  return { after, result: applied.result };
}

/** Answers a read. Errors: throws `OwnCodeFailure` when the function throws. */
export function readState({ definition, state }: CustomMachineState, query: string): string {
  const answer = callUserCode(`read ${JSON.stringify(query)}`, () => definition.read(state, query));
  mustBeText(answer, 'read', query);
  return answer;
}

function callUserCode<Result>(what: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new OwnCodeFailure(`the state machine could not ${what}: ${message}`);
  }
}

function stateText(state: unknown): string {
  let text: unknown;
  try {
    text = JSON.stringify(state);
  } catch (error) {
    throw notPlainDataError(firstLineOf(error));
  }
  if (typeof text === 'string') return text;
  throw notPlainDataError(`it is ${kindOf(state)}`);
}

/** Checks that `apply` returned an object with a `state`, because untyped code may return anything. */
function checkApplyResult<Result extends object>(applied: Result): Result {
  const returned: unknown = applied;
  if (typeof returned === 'object' && returned !== null && 'state' in returned) return applied;
  throw new TypeError(`it must return { state, answer } at once, and returned ${kindOf(returned)}`);
}

function mustBeText(answer: unknown, what: string, about: string): void {
  if (typeof answer === 'string') return;
  const call = `${what} ${JSON.stringify(about)}`;
  throw new OwnCodeFailure(
    `the state machine must answer with a text, but ${call} answered with ${kindOf(answer)}`,
  );
}

/** Throws if a state would not survive a round trip through JSON. A `Map`, for example, would come back empty. */
function mustBePlain(state: unknown): void {
  const problem = jsonProblemIn(state, '');
  if (problem !== undefined) throw notPlainDataError(problem);
}

/** Describes the first part of a value that JSON cannot hold; undefined if there is none. */
function jsonProblemIn(value: unknown, path: string): string | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined;
  if (typeof value === 'number' && Number.isFinite(value)) return undefined;
  if (Array.isArray(value)) {
    // `Array.from` visits the holes of a sparse array, which `map` skips.
    return firstJsonProblem(
      Array.from(value as unknown[], (item, offset) => [`${path}[${offset}]`, item]),
    );
  }
  if (typeof value !== 'object' || !isPlainObject(value)) {
    return `${path === '' ? 'it' : path.replace(/^\./, '')} is ${kindOf(value)}`;
  }
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return firstJsonProblem(entries.map(([key, inner]) => [`${path}.${key}`, inner]));
}

function firstJsonProblem(parts: readonly (readonly [string, unknown])[]): string | undefined {
  for (const [path, value] of parts) {
    const problem = jsonProblemIn(value, path);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  const isRoot = prototype === null || Object.getPrototypeOf(prototype) === null;
  return isRoot && Object.getOwnPropertySymbols(value).length === 0;
}

/** A value in a word or two: `undefined`, `NaN`, `a Map`, `a function`. */
export function kindOf(value: unknown): string {
  if (value === undefined || value === null || typeof value === 'number') return String(value);
  if (typeof value !== 'object') return `a ${typeof value}`;
  const name: unknown = (value.constructor as { readonly name?: unknown } | undefined)?.name;
  return typeof name === 'string' && name !== 'Object' ? `a ${name}` : 'an object';
}

function notPlainDataError(problem: string): OwnCodeFailure {
  return new OwnCodeFailure(
    `the state of a state machine must be plain data, which JSON can hold: ${problem}`,
  );
}

function firstLineOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return message.split('\n')[0] ?? '';
}
