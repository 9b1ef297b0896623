// How a mistake in the user's service is reported.

import { kindOf, OwnCodeFailure } from './custom-state-machine.ts';
import { type Place, placeOf } from './place.ts';

/** The rules that a service can break. JSON and lists of known bugs have these codes, so they never change. */
export type ServiceRule =
  | 'invariant'
  | 'throws'
  | 'hangs'
  | 'wrong-result'
  | 'wrong-position'
  | 'unequal-start'
  | 'not-deterministic'
  | 'loses-state'
  | 'keeps-old-state'
  | 'snapshot-changes'
  | 'batch-differs'
  | 'hidden-state'
  | 'changes-state'
  | 'rejects-too-much'
  | 'changed-answer'
  | 'changed-state'
  | 'unreadable-snapshot'
  | 'wrong-conversion';

/** What a report says besides the cause. */
export interface MistakeDetails {
  /** Absent if the mistake is no bug of the state machine, but keeps it from being tested. */
  readonly rule?: ServiceRule;
  /** What tells two bugs of one rule apart, and is the same in every run of one bug. */
  readonly facts?: readonly string[];
  readonly place?: Place | undefined;
  readonly headline?: string;
  /** A mistake with a headline of its own is about no request, unless this says so. */
  readonly isOfRequest?: boolean;
  readonly expected: string;
  readonly observed: string;
  readonly why?: readonly string[];
}

/**
 * A mistake in the user's state machine or workload. The message names only the cause, and the
 * details have the values.
 */
export class ServiceMistake extends OwnCodeFailure {
  readonly details: MistakeDetails;

  constructor(message: string, details: MistakeDetails, options?: ErrorOptions) {
    super(message, options);
    this.details = details;
  }
}

/** Whether a report should point at the request that the state machine got last. */
export function isOfLastCall({ details }: ServiceMistake): boolean {
  return details.headline === undefined || details.isOfRequest === true;
}

/** The mistake that the user's function `name` has thrown `error`. `call` has its arguments. */
export function thrownMistake(name: string, call: string, error: unknown): ServiceMistake {
  const place = placeOf(error);
  const details = {
    expected: 'no exception',
    observed: `${call} throws`,
    why: place === undefined ? [] : [`the exception was thrown at ${place.text}`],
    place,
  };
  return new ServiceMistake(`${name} throws: ${messageOf(error)}`, details, { cause: error });
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

export function isThenable(value: unknown): boolean {
  return typeof (value as { readonly then?: unknown } | null | undefined)?.then === 'function';
}

export const REJECTS_ADVICE =
  'a leader calls rejects on its own state, which may be stale, so rejects may turn down only what no later state accepts; test all other conditions in apply';

/** Names a state by the number of commands that lead to it. */
export function afterCommands(state: {
  readonly count: number;
  readonly switches?: number;
}): string {
  const count = state.count - (state.switches ?? 0);
  if (count === 0) return 'before the first command';
  return count === 1 ? 'after 1 command' : `after ${count} commands`;
}

const SHOWN_MAX = 120;

/** A text in quotes, cut to the part around `offset` if it is long. */
export function shown(text: string, offset = 0, most = SHOWN_MAX): string {
  const from = text.length <= most ? 0 : Math.max(0, offset - most / 2);
  const to = from + most;
  const part = `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
  // Most snapshots are JSON, which is hard to read with its quotes escaped.
  return /^[^'\p{C}]*"[^'\p{C}]*$/u.test(part) ? `'${part}'` : JSON.stringify(part);
}

/** A value that the user's code has returned, for a report. */
export function shownValue(value: unknown): string {
  if (typeof value === 'string') return shown(value);
  if (isThenable(value)) return 'a promise';
  if (Array.isArray(value)) return 'an array';
  const kind = kindOf(value);
  if (kind !== 'an object') return kind;
  const fields = Object.entries(value as object).map(
    ([name, field]) => `${name}: ${typeof field === 'string' ? shown(field) : kindOf(field)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.slice(0, 5).join(', ')} }`;
}
