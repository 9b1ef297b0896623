// The user's own checks of single commands: invariants, and coverage points that a fuzz session must reach.

import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { OwnCodeFailure } from './custom-state-machine.ts';
import { atDefinitionOf } from './definitions.ts';
import { changeLines } from './difference.ts';
import {
  afterCommands,
  isThenable,
  messageOf,
  ServiceMistake,
  shown,
  shownValue,
  thrownMistake,
} from './mistake.ts';
import { firstDifference, type Observation } from './observation.ts';
import { callOwn } from './own-calls.ts';
import { placeOf } from './place.ts';

/** For a machine in another program, which makes its own copies: the snapshot before a command, and its entry. */
export const ORIGIN_OF_COMMAND = Symbol('origin');

/** A command that was applied, with its result. */
export interface AppliedCommand<Machine = unknown> extends Applied {
  readonly command: string;
  /** Copies of the state machine. Each check gets its own. */
  readonly before: Machine;
  readonly after: Machine;
  /** All commands before this one, in the order of the log. One that an earlier version has applied has its number. */
  readonly earlier: readonly (Applied & { readonly command: string; readonly version?: number })[];
}

export type CommandOfProgram = AppliedCommand & {
  readonly [ORIGIN_OF_COMMAND]?: { readonly bytes: string; readonly entry: Entry };
};

type Costly = 'before' | 'after' | 'earlier';

/** The argument of one check. It gets its own copies, which are made when it first asks for them. */
export function appliedCommand(
  { command, outcome, value }: Omit<AppliedCommand, Costly>,
  make: { readonly [Name in Costly]: () => AppliedCommand[Name] },
): AppliedCommand {
  let before: unknown;
  let after: unknown;
  let earlier: AppliedCommand['earlier'] | undefined;
  return {
    command,
    outcome,
    value,
    get before() {
      return (before ??= make.before());
    },
    get after() {
      return (after ??= make.after());
    },
    get earlier() {
      return (earlier ??= make.earlier());
    },
  };
}

/** An invariant that is checked once for each command, in the order of the log. */
export interface CommandInvariant<Machine = unknown> {
  readonly name: string;
  /** Returns what is wrong, in a sentence, or nothing. It can also throw, so `assert` works. */
  afterCommand(applied: AppliedCommand<Machine>): string | undefined | void;
}

/** Something that at least one command of a fuzz session must do. */
export interface Sometimes<Machine = unknown> {
  readonly name: string;
  afterCommand(applied: AppliedCommand<Machine>): boolean;
}

export interface CommandChecks {
  readonly invariants?: readonly CommandInvariant[];
  readonly sometimes?: readonly Sometimes[] | undefined;
}

/** Ends a run in which a command has broken an invariant. The message is the invariant's sentence. */
export class BrokenInvariant extends OwnCodeFailure {
  readonly invariant: string;
  readonly why: readonly string[];

  constructor(invariant: string, sentence: string, why: readonly string[]) {
    super(sentence);
    this.invariant = invariant;
    this.why = why;
  }
}

/** What is wrong according to the invariant `name`, whose function `code` `check` runs. Untyped code may return anything. */
export function complaintOf(
  name: string,
  check: () => unknown,
  request?: string,
  code?: unknown,
): string | undefined {
  const call = {
    name: `the invariant ${shown(name)}`,
    shown: () => afterRequest(request),
    request,
  };
  let said: unknown;
  try {
    said = callOwn(call, check) ?? undefined;
  } catch (error) {
    if (error instanceof ServiceMistake) throw error;
    // A report leads with one line, and `assert` has the values in its later ones.
    const sentence = messageOf(error)
      .replace(/\s*\n\s*/g, ' ')
      .trim();
    const isAccident = error instanceof TypeError || error instanceof ReferenceError;
    const place = isAccident ? placeOf(error) : undefined;
    return place === undefined ? sentence : `${sentence}, at ${place.text}`;
  }
  if (said === undefined) return undefined;
  if (said === '') return `${name} does not hold`;
  if (typeof said === 'string') return said;
  const what = isThenable(said) ? 'a promise' : `a ${typeof said}`;
  return `the invariant returned ${what}${atDefinitionOf(code)}; it must return a string that says what is wrong, or undefined`;
}

/** Errors: throws a `ServiceMistake` unless the user's function gives a yes or a no. */
export function isReachedBy(point: Sometimes, applied: AppliedCommand): boolean {
  const name = `\`sometimes\` ${shown(point.name)}`;
  const call = { name, shown: () => afterRequest(applied.command), request: applied.command };
  let said: unknown;
  try {
    said = callOwn(call, () => point.afterCommand(applied));
  } catch (error) {
    if (error instanceof ServiceMistake) throw error;
    throw thrownMistake(name, call.shown(), error);
  }
  if (!isThenable(said)) return Boolean(said);
  throw new ServiceMistake(`${name} must not be async`, {
    expected: 'true or false',
    observed: shownValue(said),
  });
}

function afterRequest(request: string | undefined): string {
  return request === undefined ? 'it' : `after ${shown(request)}, it`;
}

const STATE_SHOWN_MAX = 400;

/** The lines of a report that show a command, the state before it, and what it has changed. */
export function commandLines(
  command: string,
  before: { readonly count: number; readonly switches: number; readonly text: string },
  { kind, value, text }: Observation,
): string[] {
  const offset = firstDifference(before.text, text);
  const state = (snapshot: string): string => shown(snapshot, offset, STATE_SHOWN_MAX);
  const changes = changeLines(before.text, text);
  return [
    `${before.count === before.switches ? 'as the first command' : afterCommands(before)}, apply(${shown(command)}) broke it, and answered ${kind} ${shown(value)}`,
    `state before: ${state(before.text)}`,
    ...(changes.length === 0
      ? [`state after: ${text === before.text ? 'the same' : state(text)}`]
      : []),
    ...changes,
  ];
}
