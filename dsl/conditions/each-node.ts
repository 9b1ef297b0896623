// A comparison that is asked of one node after the other, as in `at least 3 nodes have config {0 1 2 3}`.

import type { IToken } from 'chevrotain';
import type { Scope } from '../scope/scope.ts';
import type { Operand, PathOperand } from '../syntax/ast.ts';
import { mapPart, optional, sequence, type SyntaxPart } from '../syntax/parts.ts';
import { comparison, comparisonRightSide, operandPart, pathText } from '../syntax/values.ts';
import { operandText } from '../syntax/operands.ts';
import { compare } from './compare.ts';
import { nodeProperty, STATE_MACHINE } from '../words/properties.ts';
import type { Truth } from './truth.ts';
import { OWN } from '../syntax/own-values.ts';
import type { Span } from '../syntax/diagnostics.ts';

/** A comparison of `all` nodes, so that whatever examines the paths of a line finds this one. */
export type NodeComparison = Parameters<typeof compare.holds>[0] & {
  readonly kind: 'compare';
  readonly span: Span;
};

/** What can follow a command, as in `2 nodes have data within 5`. */
const AFTER_COMMAND = /^(?:|and|or|within|else|for|\)|:)$/i;

const parsed = mapPart(
  sequence([
    { names: operandPart('PROPERTY', 'bareProperties', () => '') },
    { sign: { ...optional(comparison), form: '' } },
    { right: comparisonRightSide },
  ]),
  ({ names, sign, right }, spanOf): NodeComparison => {
    const span = spanOf();
    const selector = { kind: 'word', text: 'all', span } as const;
    return { kind: 'compare', selector, names, comparison: sign ?? 'is', right, span };
  },
  ({ names, comparison: sign, right }) => ({ names, sign, right }),
);

export const nodeComparison: SyntaxPart<NodeComparison> = {
  ...parsed,
  isMeantBy: isProperty,
  leaves: (value, found) =>
    found.push({ value, write: () => textOf(value), check: (_, by) => compare.check?.(value, by) }),
};

/** Whether the words after `have` are a property with a value, and not a command. */
function isProperty(second: IToken, first: IToken): boolean {
  const word = first.image.toLowerCase();
  if (word === STATE_MACHINE.toLowerCase() || word === OWN) return second.image === '.';
  // `applied` is also short for `lastApplied`.
  if (word === 'applied') return /^[<>=!]/.test(second.image);
  return nodeProperty(word) !== undefined && !AFTER_COMMAND.test(second.image);
}

function textOf({ names, comparison: sign, right }: NodeComparison): string {
  const equals = names.length > 1 ? ['='] : [];
  const signs = sign === 'is' ? equals : [sign === 'is not' ? '!=' : sign];
  return [names.map(({ text }) => text).join('.'), ...signs, rightText(right)].join(' ');
}

function rightText(right: Operand | PathOperand): string {
  return right.kind === 'path' ? pathText(right) : operandText(right);
}

export function holdsOn(id: number, each: NodeComparison, scope: Scope): Truth {
  const question = { scope, marks: new Map(), every: true, withoutNodes: false };
  return compare.holds(about([id], each), question);
}

/** The comparison, asked of some nodes. */
export function about(ids: readonly number[], each: NodeComparison): NodeComparison {
  const { span } = each;
  const items = ids.map((value) => ({ kind: 'number', value, text: `${value}`, span }) as const);
  return { ...each, selector: { kind: 'set', items, span } };
}
