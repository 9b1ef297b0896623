// The tree of a scenario. Every value is an `Operand`, so that it can also be a variable. Which kinds of operand a
// place takes is checked later.

import type { predicates } from '../conditions/condition.ts';
import type { Action } from '../statements/kinds.ts';
import type { Span } from './diagnostics.ts';
import type { Part } from './parts.ts';
import type { filter } from './filter.ts';
import type { amount, link } from './values.ts';

/** A value as written. `text` is exact: values never change case and numbers keep their zeros. */
export type Operand =
  NumberOperand | WordOperand | StringOperand | ListOperand | RangeOperand | VariableOperand;

/** A length of time is in ticks, unless it has this unit. */
interface WithUnit {
  readonly unit?: 'timeouts';
}
export interface NumberOperand extends WithUnit {
  readonly kind: 'number';
  /** The number; not exact, or infinite, when `text` has too many digits. */
  readonly value: number;
  readonly text: string;
  readonly span: Span;
}
export interface WordOperand {
  readonly kind: 'word';
  readonly text: string;
  readonly span: Span;
}
export interface StringOperand {
  readonly kind: 'string';
  /** The content, escapes resolved. */
  readonly text: string;
  readonly span: Span;
}
/** `[1 1 2]`, in order, or `{0 1 2}`, without. */
export interface ListOperand {
  readonly kind: 'list' | 'set';
  readonly items: readonly Operand[];
  readonly span: Span;
}
/** `10..20`, both ends included. */
export interface RangeOperand {
  readonly kind: 'range';
  readonly low: Operand;
  readonly high: Operand;
  readonly span: Span;
}
/** `$name`: a parameter of a definition or a variable of a `for` line. */
export interface VariableOperand extends WithUnit {
  readonly kind: 'variable';
  readonly name: string;
  readonly span: Span;
}

/** A word that names something of the language: a property, an event, an option. */
export interface Name {
  readonly text: string;
  readonly span: Span;
}

/** `leader.commitIndex`, or `stateMachine.data`, which is of no node. */
export interface Path {
  readonly selector: Operand;
  readonly names: readonly Name[];
}
/** A path as a value. */
export interface PathOperand extends Path {
  readonly kind: 'path';
  readonly span: Span;
}

export type Comparison = 'is' | 'is not' | '>' | '>=' | '<' | '<=';

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly terms: readonly Condition[]; readonly span: Span }
  | { readonly kind: 'not'; readonly term: Condition; readonly span: Span }
  | Predicate;

/** A condition without `and`, `or` and `not`. */
export type Predicate = ValueOf<typeof predicates> & { readonly span: Span };

export type { Action };

type ValueOf<P> = P extends Part<infer T> ? T : never;

/** `0 -> 1` or, both ways, `0 <-> 1`. */
export type Link = ValueOf<typeof link>;

/** Which messages: a kind (null is any) and, optionally, where they come from and go to, and what is in them. */
export type MessageFilter = ValueOf<typeof filter>;

/** How much of something: `next`, `next 3`, `all`. */
export type Amount = ValueOf<typeof amount>;

/** What `show` shows. */
export type Shown = Extract<Action, { kind: 'show' }>['shown'];

/** `cluster of`, which begins a test. */
export type ClusterAction = Extract<Action, { kind: 'cluster' }>;

/** A request of a client with a number. */
export type ClientAction = Extract<Action, { client: NumberOperand }>;

/** One statement. The span of a block is its first line. */
export interface Statement {
  readonly span: Span;
  readonly action: Action;
}

/** A line `> …` after a `show`: its line number and the text after `> `. */
export interface GoldenLine {
  readonly line: number;
  readonly text: string;
}

/** A named block, and its file. */
export interface Definition {
  readonly name: Name;
  readonly parameters: readonly VariableOperand[];
  readonly body: readonly Statement[];
  readonly file: string;
}
