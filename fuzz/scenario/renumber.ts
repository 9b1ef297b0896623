// Removes nodes from a test, and renumbers the others wherever statements name them.

import { type ClusterAction, type Operand, type Statement, traitsOf } from '../../dsl/index.ts';
import type { Language, Line } from './language.ts';
import { sizesOf } from './cluster.ts';
import { type Draft, withLines } from '../shrink/draft.ts';

/** The new number of a node; null when it is removed. */
type NewNumber = (node: number) => number | null;

/** Stands for a part of a statement that names only removed nodes. */
const REMOVED = Symbol('removed');

/** Gives nodes new numbers. Statements that name only removed nodes are removed, too. */
export function renumbered(draft: Draft, newNumber: NewNumber, language: Language): Draft {
  const lines = draft.lines.flatMap(({ statement }): readonly Line[] => {
    const action = mapTree(statement.action, traitsOf(statement.action).nodes, newNumber);
    if (action === REMOVED) return [];
    const line = language.printed({ ...statement, action } as unknown as Statement);
    return line === null ? [] : [line];
  });
  return withLines(draft, lines);
}

/** A part of a statement with new numbers for the operands in `nodes`. */
function mapTree(tree: unknown, nodes: ReadonlySet<unknown>, newNumber: NewNumber): unknown {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (nodes.has(tree)) return mapOperand(tree as Operand, newNumber);
  if (Array.isArray(tree)) {
    const parts = tree.map((item) => mapTree(item, nodes, newNumber));
    const items = parts.filter((item) => item !== REMOVED);
    return items.length === 0 && parts.length > 0 ? REMOVED : items;
  }
  const fields = Object.entries(tree).map(([key, part]) => [key, mapTree(part, nodes, newNumber)]);
  return fields.some(([, part]) => part === REMOVED) ? REMOVED : Object.fromEntries(fields);
}

function mapOperand(operand: Operand, newNumber: NewNumber): unknown {
  if (operand.kind === 'set') {
    const items = operand.items.map((item) => mapOperand(item, newNumber));
    const left = items.filter((item) => item !== REMOVED);
    return left.length === 0 ? REMOVED : { ...operand, items: left };
  }
  const digits = 'text' in operand ? /^n?(\d+)$/i.exec(operand.text)?.[1] : undefined;
  if (digits === undefined) return operand;
  const node = newNumber(Number(digits));
  return node === null ? REMOVED : numberOperand(node, operand);
}

/** Removes an initial member; null when it is the last voter. */
export function removeNode(draft: Draft, removed: number, language: Language): Draft | null {
  const { action } = draft.cluster;
  const { voters, learners } = sizesOf(action);
  const isVoter = removed < voters;
  if (isVoter && voters === 1) return null;
  const options = action.options.flatMap((option): ClusterAction['options'] => {
    if (option.kind === 'learners' && !isVoter) {
      if (learners === 1) return [];
      return [{ ...option, count: numberOperand(learners - 1, option.count) }];
    }
    if (option.kind !== 'logs') return [option];
    const logs = option.logs.toSpliced(removed, 1);
    return logs.length === 0 ? [] : [{ ...option, logs }];
  });
  const size = isVoter ? numberOperand(voters - 1, action.size) : action.size;
  const cluster = language.printedCluster({ ...action, size, options });
  const newNumber: NewNumber = (node) =>
    node === removed ? null : node > removed ? node - 1 : node;
  return cluster === null ? null : { ...renumbered(draft, newNumber, language), cluster };
}

/** A draft whose cluster starts with so many members, and with empty logs; null when that is not valid. */
export function withSizes(
  draft: Draft,
  voters: number,
  learners: number,
  language: Language,
): Draft | null {
  const { action } = draft.cluster;
  const size = numberOperand(voters, action.size);
  const options = action.options.filter(({ kind }) => kind !== 'learners' && kind !== 'logs');
  if (learners > 0) options.unshift({ kind: 'learners', count: numberOperand(learners, size) });
  const cluster = language.printedCluster({ ...action, size, options });
  return cluster && { ...draft, cluster };
}

function numberOperand(value: number, { span }: Operand): Operand {
  return { kind: 'number', value, text: String(value), span };
}
