import { isAdapterValuePath } from '../syntax/own-values.ts';
import { checkPath, describePath } from '../conditions/paths.ts';
import { kindOf, readPath, propertyValueText } from '../conditions/readings.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import { nodesOf, type Scope } from '../scope/scope.ts';
import type { Operand, Path } from '../syntax/ast.ts';
import type { Span } from '../syntax/diagnostics.ts';
import {
  mapPart,
  optional,
  properties,
  statement,
  operandPart,
  variable,
} from './building-blocks.ts';
import { operandText } from '../syntax/operands.ts';

/** The declared variable, as a name. As an operand, a recorded run would replace it by its previous value. */
const name = mapPart(
  variable,
  ({ name, span }) => ({ text: name, span }),
  ({ text, span }) => ({ kind: 'variable', name: text, span }) as const,
);

/**
 * The selector after `=`. It may be `stateMachine` instead of a node, so the statement's `check` validates
 * it.
 */
const source = operandPart('NODE', 'node', operandText);

/** The `let` statement. `TestValidator` declares its variable for the lines below. */
const remember = statement({
  family: 'conditions',
  syntax: ['let', { name }, '=', { selector: source }, { names: optional(properties) }],
  help: 'Stores the current nodes or value in a variable, for later lines outside definitions.',
  example: 'let $term = 0.term\ncheck 0.term >= $term',
  also: {
    'let/var/const NEW =/:=/be (NODE | PATH)': 'let NEW = NODE PATH',
    // Without `let`, a number is not accepted, because `x = 1` is more likely a write.
    'NEW =/:= (ROLE | SOME | PATH)': 'let NEW = ROLE SOME PATH',
    'remember/save/store/record/note/capture/name/call (NODE | PATH) as/in NEW':
      'let NEW = NODE PATH',
  },
  isBetweenEvents: false,
  check: ({ selector, names }, by) =>
    names === null ? by.nodesIn(selector) : void checkPath({ selector, names }, by),
  act: ({ name, selector, names }, run) => {
    const value =
      names === null ? nodesNow(selector, run) : valueNow({ selector, names }, name.span, run);
    if ('message' in value) return value;
    const { state } = run;
    state.remembered = new Map([...(state.remembered ?? []), [name.text, value]]);
    return state.frames.bind(name.text, value);
  },
});

export { remember as let };

function numberOperandAt(value: number, span: Span): Operand {
  return { kind: 'number', value, text: String(value), span };
}

function nodesNow(selector: Operand, scope: Scope): Operand | Problem {
  const { span } = selector;
  const items = nodesOf(selector, scope).map((id) => numberOperandAt(id, span));
  if (items.length === 0) return noMatchProblem(selector, scope);
  return items.length === 1 ? items[0] : { kind: 'set', items, span };
}

function valueNow(path: Path, span: Span, scope: Scope): Operand | Problem {
  const readings = readPath(path, scope);
  const values = readings.map(({ value }) => value);
  const isUnknown = readings.some((one) => one.isUnknown);
  const [value] = values;
  const ownKind = typeof value === 'number' ? 'number' : 'text';
  const kind = isAdapterValuePath(path) ? ownKind : kindOf(path);
  const isOne = new Set(values.map((one) => JSON.stringify(one))).size === 1;
  if (!isOne || isUnknown || (value === undefined && kind !== 'text')) {
    const observed = describePath(path, scope);
    return { message: `this needs one value, but ${observed}`, expected: 'one value', observed };
  }
  if (typeof value === 'number' && kind === 'number') return numberOperandAt(value, span);
  if (typeof value === 'string' && kind === 'text') return { kind: 'string', text: value, span };
  if (typeof value !== 'object')
    return { kind: 'word', text: propertyValueText(kind, value), span };
  if ('min' in value)
    return {
      kind: 'range',
      low: numberOperandAt(value.min, span),
      high: numberOperandAt(value.max, span),
      span,
    };
  const items = value.map((item) => numberOperandAt(item, span));
  return { kind: kind === 'terms' ? 'list' : 'set', items, span };
}
