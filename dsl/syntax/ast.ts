// The syntax tree of a scenario. Every value is an `Operand`, so that a variable can stand in for it.
// `OperandChecker` later checks that each operand has the right type.

import type { Span } from './diagnostics.ts';

/** A value as written. `text` is exact: values never change case and numbers keep their zeros. */
export type Operand =
  NumberOperand | WordOperand | StringOperand | ListOperand | RangeOperand | VariableOperand;

/** A duration counts ticks by default, and election timeouts if `unit` is set, as in `tick 3 timeouts`. */
interface WithTimeUnit {
  readonly unit?: 'timeouts';
}
export interface NumberOperand extends WithTimeUnit {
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
/** An ordered list such as `[1 1 2]`, or an unordered set such as `{0 1 2}`. */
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
export interface VariableOperand extends WithTimeUnit {
  readonly kind: 'variable';
  readonly name: string;
  readonly span: Span;
}

/** An identifier with its source position, such as the name of a property, an event or an option. */
export interface Name {
  readonly text: string;
  readonly span: Span;
}

/** A dotted path to a value: `leader.commitIndex` for nodes, or `stateMachine.data` for the whole cluster. */
export interface Path {
  readonly selector: Operand;
  readonly names: readonly Name[];
}
/** A path in the position of an operand, such as the right side of `0.term is leader.term`. */
export interface PathOperand extends Path {
  readonly kind: 'path';
  readonly span: Span;
}

export type Comparison = 'is' | 'is not' | '>' | '>=' | '<' | '<=';

/**
 * The parsed fields of each kind of statement, by its name. They are inferred from the declarations in
 * `statements/`, which themselves build on this tree. So `kinds/kinds.ts` fills this interface.
 */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface FieldsByKind {}

/** The parsed fields of a statement. `kind` is the statement's export name in `statements/index.ts`. */
export type Action = {
  readonly [K in keyof FieldsByKind]: { readonly kind: K } & FieldsByKind[K];
}[keyof FieldsByKind];

/** The argument of a `show` statement, such as `state` or `log 0`. */
export type ShowTarget = Extract<Action, { kind: 'show' }>['shown'];

/** `cluster of`, which begins a test. */
export type ClusterAction = Extract<Action, { kind: 'cluster' }>;

/** A request statement that names its client, such as `client 1 reads x`. */
export type ClientAction = Extract<Action, { client: NumberOperand }>;

/** One statement. The span of a block is its first line. */
export interface Statement {
  readonly span: Span;
  readonly action: Action;
}

/** A line of expected output (`> …`) below a `show`: its line number and the text after `> `. */
export interface GoldenLine {
  readonly line: number;
  readonly text: string;
}

/** A `define` block, with the path of the file that contains it. */
export interface Definition {
  readonly name: Name;
  readonly parameters: readonly VariableOperand[];
  readonly body: readonly Statement[];
  readonly file: string;
}
