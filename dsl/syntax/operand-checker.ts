// Static checks of the types and bounds of operands. A variable is checked with every value that it can have.

import type { Name, Operand } from './ast.ts';
import {
  type ReportDiagnostic,
  didYouMean,
  type Hint,
  nearest,
  spellingHint,
} from './diagnostics.ts';
import { grouped } from '../../sim/index.ts';
import type { Limits } from './limits.ts';
import { operandText } from './operands.ts';
import type { SettableValueKind } from '../words/properties.ts';
import {
  clientIndex,
  parseCountedRole,
  nodeIndex,
  PLURAL_OF_ROLE,
  SELECTOR_WORDS,
} from '../words/vocabulary.ts';

/** The values that each variable may have. */
export type PossibleVariableValues = ReadonlyMap<string, readonly Operand[]>;

/**
 * Checks the operands of one block in one test. A wrong value of a variable is reported where the value
 * is written, because that is the line to change.
 */
export class OperandChecker {
  readonly accept: ReportDiagnostic;
  /** Reports an ambiguous line. */
  readonly warn: ReportDiagnostic;
  readonly limits: Limits;
  /**
   * Node ids must be below this count, which includes nodes that the test adds. 0 means unknown, and allows
   * any.
   */
  readonly nodes: number;
  private variables: PossibleVariableValues;

  constructor(
    accept: ReportDiagnostic,
    limits: Limits,
    nodes: number,
    variables: PossibleVariableValues,
    warn: ReportDiagnostic = () => undefined,
  ) {
    this.accept = accept;
    this.warn = warn;
    this.limits = limits;
    this.nodes = nodes;
    this.variables = variables;
  }

  /** Declares a `let` variable, whose value is only known at run time. */
  declare(name: string): void {
    this.variables = new Map(this.variables).set(name, []);
  }

  /** The possible values of a variable, or else the operand itself. Reports an unknown variable. */
  valuesOf(operand: Operand): readonly Operand[] {
    if (operand.kind !== 'variable') return [operand];
    const values = this.variables.get(operand.name);
    if (values !== undefined) return values;
    const names = [...this.variables.keys()].map((name) => `$${name}`);
    const message = `there is no variable \`$${operand.name}\` here`;
    const hint =
      spellingHint(`$${operand.name}`, names) ??
      `variables come from \`for $${operand.name} in …\` or a parameter of \`define\``;
    this.accept('unknown-variable', operand.span, message, hint);
    return [];
  }

  /** Accepts an operand of any type, and checks only that its variables exist. */
  any(operand: Operand): void {
    if (operand.kind === 'variable') this.valuesOf(operand);
    if (operand.kind === 'list' || operand.kind === 'set')
      operand.items.forEach((item) => this.any(item));
  }

  /** Checks for a single word, number, string, list or set. A range is an error. */
  value(operand: Operand): void {
    this.any(operand);
    for (const value of this.valuesOf(operand)) {
      if (value.kind !== 'range') continue;
      const message = `expected one value, but ${actualValueText(operand, value, kindText(value))}`;
      this.accept('wrong-kind', value.span, message, didYouMean(`"${operandText(value)}"`));
    }
  }

  /** Checks for an integer from `least` to `most`. `hint` is shown if the operand is not a number. */
  count(operand: Operand, what: string, least: number, most: number, hint?: string | Hint): void {
    for (const value of this.valuesOf(operand)) {
      if (value.kind !== 'number') {
        const counted = /^the (number of .*)/.exec(what)?.[1];
        const advice = rangeAsListHint(operand, value) ?? hint;
        if (counted === undefined) this.mustBe(operand, value, what, 'a number', advice);
        else this.wrong(operand, value, `a ${counted}`, advice);
      } else if (value.value < least || value.value > most) {
        const shown =
          value.text.length > 20 ? `a number of ${value.text.length} digits` : grouped(value.value);
        const bound =
          value.value < least ? `at least ${grouped(least)}` : `at most ${grouped(most)}`;
        const message = `${what} must be ${bound}, but ${actualValueText(operand, value, shown)}`;
        this.accept('out-of-range', value.span, message);
      }
    }
  }

  /** Checks for a percentage from 0 to 100. */
  share(operand: Operand): void {
    this.count(operand, 'the share', 0, 100);
  }

  /** Checks for a number or an ascending range `A..B`, between `least` and `most`. */
  range(operand: Operand, what: string, least: number, most: number): void {
    for (const value of this.valuesOf(operand)) {
      if (value.kind !== 'range') {
        if (value.kind === 'number') this.count(value, what, least, most);
        else this.mustBe(operand, value, what, 'a number or a range such as 1..3');
        continue;
      }
      this.count(value.low, what, least, most);
      this.count(value.high, what, least, most);
      this.inOrder(value);
    }
  }

  /** Reports a range whose lower bound exceeds its upper bound. */
  inOrder(value: Operand): void {
    if (value.kind !== 'range') return;
    const { low, high } = value;
    if (low.kind === 'number' && high.kind === 'number' && low.value > high.value) {
      const message = `the range ${operandText(value)} runs backwards`;
      const hint = didYouMean(`${high.text}..${low.text}`);
      this.accept('out-of-range', value.span, message, hint);
    }
  }

  /** Checks the value that `set` or `cluster of … with` assigns to a property. */
  setting(operand: Operand, property: string, kind: SettableValueKind): void {
    switch (kind) {
      case 'ticks':
        return this.count(operand, `\`${property}\``, 0, this.limits.ticks);
      case 'amount':
        return this.count(operand, `\`${property}\``, 1, this.limits.ticks);
      case 'ticks-range':
        return this.range(
          operand,
          `\`${property}\``,
          property === 'electionTimeout' ? 1 : 0,
          MAX_DELAY,
        );
      case 'switch':
        for (const value of this.valuesOf(operand)) {
          const text = operandText(value).toLowerCase();
          if (text !== 'on' && text !== 'off') {
            this.mustBe(operand, value, `\`${property}\``, '`on` or `off`');
          }
        }
    }
  }

  /** Checks that an operand selects one or more nodes. */
  nodesIn(operand: Operand): void {
    for (const value of this.valuesOf(operand)) this.checkNodes(operand, value, true);
  }

  /** Checks that an operand can be the end of a link: nodes, or a client such as `c1`. */
  endpointsIn(operand: Operand): void {
    for (const value of this.valuesOf(operand)) {
      if (value.kind === 'word' && clientIndex(value.text) !== undefined) continue;
      this.checkNodes(operand, value, true);
    }
  }

  /** Checks that an operand names one node. How many nodes a role matches is only known at run time. */
  node(operand: Operand): void {
    for (const value of this.valuesOf(operand)) this.checkNodes(operand, value, false);
  }

  private checkNodes(place: Operand, value: Operand, many: boolean): void {
    if (value.kind === 'set' && many) {
      for (const item of value.items) {
        for (const member of this.valuesOf(item)) this.checkNodes(item, member, false);
      }
      return;
    }
    if (value.kind === 'number' || (value.kind === 'word' && nodeIndex(value.text) !== undefined)) {
      const index = nodeIndex(value.text);
      if (index === undefined || (this.nodes > 0 && index >= this.nodes)) this.noNode(value);
      return;
    }
    if (value.kind === 'word') {
      const word = value.text.toLowerCase();
      if (
        PLURAL_OF_ROLE.has(word) ||
        SELECTOR_WORDS.includes(word) ||
        parseCountedRole(word) !== undefined
      )
        return;
    }
    const hint = this.hintOfNode(operandText(value));
    if (value.kind === 'word') {
      const message = `there is no node \`${value.text}\``;
      return this.accept('wrong-kind', value.span, message, hint);
    }
    this.wrong(
      place,
      value,
      many ? 'a node or nodes, such as 0, leader or {0 1}' : 'a node, such as 0 or leader',
      hint,
    );
  }

  /** The hint for an invalid node name, such as `node0` or `leadr`. `more` lists further valid words. */
  hintOfNode(word: string, more: readonly string[] = []): string | Hint {
    const number = /^[a-z]+[_-]?([0-9]{1,4})$/i.exec(word)?.[1];
    const index = number === undefined ? undefined : Number(number);
    if (index !== undefined && !/^c/i.test(word) && (index < this.nodes || !this.nodes))
      return didYouMean(`n${index}`);
    if (/^(?:node|server|replica|peer)s?$/i.test(word))
      return 'name a node by its number alone, such as `0`';
    const words = [...SELECTOR_WORDS, ...more];
    const near = nearest(word, [...words, ...PLURAL_OF_ROLE.keys()]);
    if (near !== undefined) return didYouMean(near);
    return `use the number of a node, or one of: ${words.join(', ')}`;
  }

  private noNode(value: Operand): void {
    const last = this.nodes - 1;
    const has = this.nodes === 1 ? 'has only n0' : `has n0 to n${last}`;
    const name = value.kind === 'number' ? `n${value.text}` : operandText(value);
    const shown = name.length > 20 ? 'with such a long number' : name;
    const message =
      value.kind === 'number' && value.value < 0
        ? `nodes are numbered from 0, so there is no node ${value.text}`
        : `there is no node ${shown}; this cluster ${has}`;
    const known = last === 0 ? 'the node 0' : `a node from 0 to ${last}`;
    const index = nodeIndex(operandText(value)) ?? Infinity;
    const joining = index < this.limits.nodes ? `; \`add ${index}\` starts a new node` : '';
    const hint = `use ${known}, or a larger \`cluster of\`${joining}`;
    this.accept('no-such-node', value.span, message, hint);
  }

  /** Reports that `value` has the wrong type. `place` is the operand as written, which may be a variable. */
  wrong(place: Operand, value: Operand, expected: string, hint?: string | Hint): void {
    const message = `expected ${expected}, but ${actualValueText(place, value, kindText(value))}`;
    this.accept('wrong-kind', value.span, message, rangeAsListHint(place, value) ?? hint);
  }

  private mustBe(
    place: Operand,
    value: Operand,
    what: string,
    kind: string,
    hint?: string | Hint,
  ): void {
    const message = `${what} must be ${kind}, but ${actualValueText(place, value, kindText(value))}`;
    this.accept('wrong-kind', value.span, message, hint);
  }

  /** Returns whether `name` is one of `names`, and reports an error if it is not. */
  oneOf(name: Name, names: readonly string[], what: string, advice?: string | Hint): boolean {
    const word = name.text.toLowerCase();
    if (names.includes(word)) return true;
    const message = `there is no ${what} \`${name.text}\``;
    const hint = spellingHint(name.text, names) ?? advice;
    this.accept('unknown-name', name.span, message, hint);
    return false;
  }
}

/** The diagnostic code for ambiguous lines that have no more specific code. */
export const AMBIGUOUS_LINE_CODE = 'ambiguous';
/** The diagnostic code for commands that look like a client's name and request. */
export const CLIENT_NAME_CODE = 'client-name';

/** The exclusive upper bound of client ids. */
export const CLIENTS_MAX = 1_000;

/** The longest delay of a message or a write, and the longest timeout. */
export const MAX_DELAY = 100_000;

/** The most numbers that a hint lists in full. */
const HINT_NUMBERS_MAX = 20;

/** A hint to list the numbers, for an author who expected `for $t in 0..8` to iterate. A range is one value. */
function rangeAsListHint(place: Operand, value: Operand): string | undefined {
  if (place.kind !== 'variable' || value.kind !== 'range') return undefined;
  const { low, high } = value;
  if (low.kind !== 'number' || high.kind !== 'number' || high.value < low.value) return undefined;
  const count = high.value - low.value + 1;
  const numbers = Array.from(
    { length: count > HINT_NUMBERS_MAX ? 3 : count },
    (_, at) => low.value + at,
  );
  const list = [...numbers, ...(count > HINT_NUMBERS_MAX ? ['…', high.value] : [])].join(' ');
  return `a range is one value; to run the test with each number, list them: \`for $${place.name} in ${list}\``;
}

function actualValueText(place: Operand, value: Operand, shown: string): string {
  return place.kind === 'variable' ? `\`$${place.name}\` is ${shown}` : `this is ${shown}`;
}

function kindText(operand: Operand): string {
  const text = operandText(operand);
  const shown = text.length > 40 ? `${text.slice(0, 40)}…` : text;
  switch (operand.kind) {
    case 'number':
      return `the number ${shown}`;
    case 'word':
      return `the word \`${shown}\``;
    case 'string':
      return `the string ${shown}`;
    default:
      return `the ${operand.kind} ${shown}`;
  }
}
