// Refuses an asynchronous state machine. TypeScript accepts an `async restore`, because it returns
// void. Its late effect would overwrite the entries that the host has applied meanwhile.

import type { StateMachine } from './settings.ts';

const METHODS = ['apply', 'read', 'snapshot', 'restore', 'rejects'] as const;

type Method = (typeof METHODS)[number];

/** Errors: throws a `TypeError` if a method is declared `async`. */
export function checkSynchronous(machine: Partial<Record<keyof StateMachine, unknown>>): void {
  for (const name of METHODS) {
    const isAsync = Object.prototype.toString.call(machine[name]) === '[object AsyncFunction]';
    if (isAsync) throw errorOf(name, 'is async');
  }
}

/** The result of a method. Errors: throws a `TypeError` if that is a promise. */
export function settled<Result>(name: Method, result: Result): Result {
  const isPromise = typeof (result as { then?: unknown } | null | undefined)?.then === 'function';
  if (isPromise) throw errorOf(name, 'has returned a promise');
  return result;
}

function errorOf(name: Method, problem: string): TypeError {
  return new TypeError(
    `machine.${name} ${problem}, but a state machine must be synchronous: finish the work before the method returns`,
  );
}

/** Names the type of a value that a method of the state machine must not return. */
export function typeOf(value: unknown): string {
  return value === null || value === undefined
    ? String(value)
    : `a value of the type ${typeof value}`;
}
