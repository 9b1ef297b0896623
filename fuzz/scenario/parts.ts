// Reads and replaces the parts of a statement, at any depth.

import { type Action, type Condition, NOWHERE, type Operand } from '../../dsl/index.ts';
import { actionText, type ScenarioLine } from './language.ts';

export type StatementTreeNode = Action | Condition | Operand;

/** Returns the replacement for a node of the syntax tree, or undefined to keep it. */
export type PartRewriter = (part: StatementTreeNode) => StatementTreeNode | undefined;

/** Copies a syntax tree with `change` applied. Descends only into parts that `change` does not replace. */
export function rewriteParts<Tree>(tree: Tree, change: PartRewriter): Tree {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (Array.isArray(tree)) return tree.map((item: unknown) => rewriteParts(item, change)) as Tree;
  const changed = 'kind' in tree ? change(tree as unknown as StatementTreeNode) : undefined;
  if (changed !== undefined) return changed as Tree;
  const fields = Object.entries(tree).map(([key, part]) => [
    key,
    rewriteParts<unknown>(part, change),
  ]);
  return Object.fromEntries(fields) as Tree;
}

/** All parts of a tree, each before the parts that it contains. */
export function partsIn(tree: unknown): StatementTreeNode[] {
  const parts: StatementTreeNode[] = [];
  rewriteParts(tree, (part) => void parts.push(part));
  return parts;
}

/** Prints a line with `change` applied to its parts. If nothing changes, the line keeps its original wording. */
export function rewrittenText({ text, action }: ScenarioLine, change: PartRewriter): string {
  return partsIn(action).some(change) ? actionText(rewriteParts(action, change)) : text;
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
  return rewriteParts(operand, (part) =>
    part.kind === 'number' ? { ...part, ...numberOperand(change(part.value)) } : undefined,
  );
}
