// `0.state is leader`, `leader.commitIndex >= 5`

import type { Operand, Path } from '../syntax/ast.ts';
import { suggestion } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { inBrackets, operandText } from '../syntax/operands.ts';
import { compared, comparison, pathText, properties, selector } from '../syntax/values.ts';
import {
  NOBODY_WORDS,
  nodeIndex,
  NUMBER_WORDS,
  SELECTOR_WORDS,
  STATES,
} from '../syntax/vocabulary.ts';
import { checkPath, describePath, explainPath, nodesIn } from './paths.ts';
import type { ReadKind } from './properties.ts';
import { compares, kindOf, readPath, type Reading, rightValues } from './readings.ts';
import { term } from './term-kind.ts';

export const compare = term({
  syntax: [{ selector }, { names: properties }, { comparison }, { right: compared }],
  check(left, by) {
    const { right, comparison } = left;
    const kind = checkPath(left, by);
    if (right.kind === 'path') {
      const rightKind = checkPath(right, by);
      if (kind === undefined || rightKind === undefined) return;
      if (kind !== rightKind) {
        const message = `these cannot be compared: the left is ${KIND_TEXT[kind]}, and the right is ${KIND_TEXT[rightKind]}`;
        by.accept('wrong-kind', right.span, message);
      }
    } else if (kind !== undefined) {
      checkValue(left, kind, right, by);
    } else {
      by.any(right);
    }
    if (kind === undefined || comparison === 'is' || comparison === 'is not') return;
    if (kind === 'number') return;
    const message = `\`${comparison}\` compares numbers, but \`${pathText(left)}\` is ${KIND_TEXT[kind]}`;
    by.accept('wrong-kind', left.span, message, 'use `is` or `is not`');
  },
  holds(left, { scope, every, withoutNodes }) {
    const kind = kindOf(left);
    const readings = readPath(left, scope);
    const values = rightValues(left.right, kind, scope);
    if (readings.length === 0 || values.length === 0) return withoutNodes;
    const fits = ({ value }: Reading): boolean =>
      every
        ? values.every((other) => compares(kind, value, left.comparison, other))
        : values.some((other) => compares(kind, value, left.comparison, other));
    return every ? readings.every(fits) : readings.some(fits);
  },
  observe(left, scope) {
    const { right } = left;
    const other = right.kind === 'path' ? [describePath(right, scope)] : [];
    return [describePath(left, scope), ...other];
  },
  explain(left, scope, value) {
    const { comparison, right } = left;
    const kind = kindOf(left);
    const values = rightValues(right, kind, scope);
    const readings = readPath(left, scope);
    const responsible = readings.filter(
      (reading) =>
        values.every((other) => compares(kind, reading.value, comparison, other)) === value,
    );
    const nodes = (responsible.length > 0 ? responsible : readings).map(({ server }) => server?.id);
    const explanation = explainPath(left, nodes, scope);
    if (right.kind !== 'path') return explanation;
    const other = explainPath(right, nodesIn(right, scope), scope);
    return { ...explanation, facts: [...explanation.facts, ...other.facts] };
  },
});

const KIND_TEXT: Readonly<Record<ReadKind, string>> = {
  number: 'a number',
  role: 'a state',
  node: 'a node',
  terms: 'a list of terms',
  nodes: 'a set of nodes',
  text: 'a value',
  range: 'a range',
};

/** Checks the value on the right of a comparison. */
function checkValue(left: Path, kind: ReadKind, right: Operand, check: OperandChecker): void {
  if (kind === 'number') {
    const hint = hintOfNumber(left, right);
    return check.count(right, `\`${pathText(left)}\``, 0, Number.MAX_SAFE_INTEGER, hint);
  }
  for (const value of check.valuesOf(right)) {
    const text = operandText(value).toLowerCase();
    if (kind === 'role' && (value.kind !== 'word' || !STATES.includes(text)))
      check.wrong(right, value, 'a state such as `leader`', suggestion(text, STATES));
    if (kind === 'node' && !NOBODY_WORDS.includes(text)) check.node(right);
    if (kind === 'terms' && value.kind !== 'list') {
      check.wrong(
        right,
        value,
        'a list of terms',
        inBrackets(value, 'list') ?? 'for example `[1 1 2]`',
      );
    }
    if (kind === 'nodes' && value.kind !== 'set') {
      check.wrong(
        right,
        value,
        'a set of nodes',
        inBrackets(value, 'set') ?? 'for example `{0 1 2}`',
      );
    }
    if (kind === 'range' && value.kind !== 'range' && value.kind !== 'number') {
      check.wrong(right, value, 'a range such as 10..20');
    }
    if (value.kind === 'list' || value.kind === 'set') checkItems(kind, value.items, check);
  }
  if (kind === 'text') check.value(right);
}

/** `0.term is leader` may mean the leader's term. */
function hintOfNumber(left: Path, right: Operand): string | undefined {
  const [property] = left.names;
  if (right.kind !== 'word' || property === undefined) return undefined;
  const isNode =
    SELECTOR_WORDS.includes(right.text.toLowerCase()) || nodeIndex(right.text) !== undefined;
  const spelt = NUMBER_WORDS.indexOf(right.text.toLowerCase());
  if (spelt >= 0) return `did you mean \`${spelt}\`?`;
  if (!isNode) return 'write a number such as `1`';
  return `write a number such as \`1\`, or \`${right.text}.${property.text}\``;
}

function checkItems(kind: ReadKind, items: readonly Operand[], check: OperandChecker): void {
  for (const item of items) {
    if (kind === 'terms') check.count(item, 'a term', 1, Number.MAX_SAFE_INTEGER);
    if (kind === 'nodes') check.node(item);
  }
}
