// Reads and replaces the parts of a statement, at any depth.

import { type Action, type Condition, NOWHERE, type Operand } from '../../dsl/index.ts';
import { actionText, type Line } from './language.ts';

export type Part = Action | Condition | Operand;

/** Returns the replacement for a node of the syntax tree, or undefined to keep it. */
export type Change = (part: Part) => Part | undefined;

/** Copies a syntax tree with `change` applied. Descends only into parts that `change` does not replace. */
export function withParts<Tree>(tree: Tree, change: Change): Tree {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (Array.isArray(tree)) return tree.map((item: unknown) => withParts(item, change)) as Tree;
  const changed = 'kind' in tree ? change(tree as unknown as Part) : undefined;
  if (changed !== undefined) return changed as Tree;
  const fields = Object.entries(tree).map(([key, part]) => [key, withParts<unknown>(part, change)]);
  return Object.fromEntries(fields) as Tree;
}

/** All parts of a tree, each before the parts that it contains. */
export function partsIn(tree: unknown): Part[] {
  const parts: Part[] = [];
  withParts(tree, (part) => void parts.push(part));
  return parts;
}

/** Prints a line with `change` applied to its parts. If nothing changes, the line keeps its original wording. */
export function textWith({ text, action }: Line, change: Change): string {
  return partsIn(action).some(change) ? actionText(withParts(action, change)) : text;
}

/** The value of an operand that is a number, whatever its unit. */
export function numberIn(operand: Operand | null | undefined): number | undefined {
  return operand?.kind === 'number' ? operand.value : undefined;
}

export function numberOperand(value: number) {
  return { kind: 'number', value, text: String(value), span: NOWHERE } as const;
}

/** Applies `change` to a number, or to both ends of a range. The unit stays. */
export function withNumbers(operand: Operand, change: (value: number) => number): Operand {
  return withParts(operand, (part) =>
    part.kind === 'number' ? { ...part, ...numberOperand(change(part.value)) } : undefined,
  );
}
