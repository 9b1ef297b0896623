// `defineStateMachine`: a service in the form of pure functions over plain data, which need no `snapshot` or
// `restore` of their own.

import type { Applied, StateMachine } from '../../core/client/index.ts';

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
   * client gets `mismatch` and the answer, but the returned state still takes effect.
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

const STATE = Symbol('state');

/**
 * Wraps a user-defined state machine for the simulator.
 * Errors: throws if `initial` is not plain data.
 */
export function defineStateMachine<State>(own: OwnStateMachine<State>): MachineDefinition {
  plainText(own.initial);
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

/** The state of a machine that `machineOf` has made. Undefined for any other. */
export function plainStateOf(machine: StateMachine): unknown {
  return (machine as { [STATE]?: unknown })[STATE];
}

/** A new state machine of the type that `Host` takes. */
export function machineOf(definition: MachineDefinition): StateMachine {
  let text = stateText(definition.initial);
  const machine = {
    [STATE]: JSON.parse(text) as unknown,
    apply({ command }: { readonly command: string }): Applied {
      const { state, result } = definition.apply(machine[STATE], command);
      if (stateText(machine[STATE]) !== text)
        throw new OwnCodeFailure(
          `the state machine changed the state it was given when it applied ${JSON.stringify(command)}, but \`apply\` must return a new one`,
        );
      text = plainText(state);
      machine[STATE] = state;
      if (typeof result.value === 'string') return result;
      throw new OwnCodeFailure(
        `the state machine must answer with a text, but apply ${JSON.stringify(command)} answered with ${kindOf(result.value)}`,
      );
    },
    read: (query: string): string => definition.read(machine[STATE], query),
    snapshot: (): string => stateText(machine[STATE]),
    restore(data: string): void {
      text = data;
      machine[STATE] = JSON.parse(data);
    },
  };
  return machine;
}

/** Throws if a state would not survive a round trip through JSON. A `Map`, for example, would come back empty. */
function plainText(state: unknown): string {
  const text = stateText(state);
  const problem = jsonProblemIn(state, '');
  if (problem !== undefined) throw notPlainDataError(problem);
  return text;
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
  throw new OwnCodeFailure(
    `the state machine's apply must return { state, answer } at once, and returned ${kindOf(returned)}`,
  );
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
