// Finds, renumbers and removes nodes, wherever statements name them.

import {
  type Action,
  type ClusterAction,
  nodeIndex,
  type Operand,
  traitsOf,
} from '../../dsl/index.ts';
import { sizesOf } from './cluster.ts';
import { actionText, type Language, type Line } from './language.ts';
import { numberOperand, textWith } from './parts.ts';
import type { Scenario } from './scenario.ts';

/** The new number of a node, or several nodes in its place. Null removes the node. */
type NewNumber = (node: number) => number | readonly number[] | null;

/** Stands for a part of a statement that names only removed nodes. */
const REMOVED = Symbol('removed');

/** The nodes that a line names by number, in the order of its words. */
export function nodesNamedBy({ statement }: Line): number[] {
  const operands = [...traitsOf(statement.action).nodes] as Operand[];
  return operands.sort((one, other) => one.span.column - other.span.column).flatMap(idsOf);
}

/** The nodes that an operand names by number, as `0`, `n0` and `{0 1}` do. */
export function idsOf(operand: Operand): number[] {
  if (operand.kind === 'set') return operand.items.flatMap(idsOf);
  const id = 'text' in operand ? nodeIndex(operand.text) : undefined;
  return id === undefined ? [] : [id];
}

/** The text of a line with new numbers for its nodes. */
export function withNodes(line: Line, newNumber: NewNumber): string {
  const { nodes } = traitsOf(line.statement.action);
  return textWith(line, (part) =>
    nodes.has(part) ? mapOperand(part as Operand, newNumber) : undefined,
  );
}

/** Like `withNodes` for each line, but without the parts and lines that name no node afterwards. */
export function renumbered(lines: readonly Line[], newNumber: NewNumber): string[] {
  return lines.flatMap(({ statement: { action } }) => {
    const changed = mapTree(action, traitsOf(action).nodes, newNumber);
    return changed === REMOVED ? [] : actionText(changed as Action);
  });
}

/** A part of a statement with new numbers for the operands in `nodes`. */
function mapTree(tree: unknown, nodes: ReadonlySet<unknown>, newNumber: NewNumber): unknown {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (nodes.has(tree)) {
    const operand = mapOperand(tree as Operand, newNumber);
    return operand.kind === 'set' && operand.items.length === 0 ? REMOVED : operand;
  }
  if (Array.isArray(tree)) {
    const parts = tree.map((item) => mapTree(item, nodes, newNumber));
    const items = parts.filter((item) => item !== REMOVED);
    return items.length === 0 && parts.length > 0 ? REMOVED : items;
  }
  const fields = Object.entries(tree).map(([key, part]) => [key, mapTree(part, nodes, newNumber)]);
  return fields.some(([, part]) => part === REMOVED) ? REMOVED : Object.fromEntries(fields);
}

function mapOperand(operand: Operand, newNumber: NewNumber): Operand {
  const items = (operand.kind === 'set' ? operand.items : [operand]).flatMap((item): Operand[] => {
    const ids = idsOf(item);
    return ids.length === 0 ? [item] : ids.flatMap((id) => newNumber(id) ?? []).map(numberOperand);
  });
  return operand.kind === 'set' || items.length !== 1
    ? { kind: 'set', items, span: operand.span }
    : items[0];
}

/** Removes an initial member; null when it is the last voter. */
export function removeNode<S extends Scenario>(
  scenario: S,
  removed: number,
  language: Language,
): S | null {
  const { action } = scenario.cluster;
  const { voters, learners } = sizesOf(action);
  const isVoter = removed < voters;
  if (isVoter && voters === 1) return null;
  const options = action.options.flatMap((option): ClusterAction['options'] => {
    if (option.kind === 'learners' && !isVoter) {
      if (learners === 1) return [];
      return [{ ...option, count: numberOperand(learners - 1) }];
    }
    if (option.kind !== 'logs') return [option];
    const logs = option.logs.toSpliced(removed, 1);
    return logs.length === 0 ? [] : [{ ...option, logs }];
  });
  const size = isVoter ? numberOperand(voters - 1) : action.size;
  const cluster = language.printedCluster({ ...action, size, options });
  const newNumber: NewNumber = (node) =>
    node === removed ? null : node > removed ? node - 1 : node;
  return (
    cluster && {
      ...scenario,
      cluster,
      lines: language.valid(renumbered(scenario.lines, newNumber)),
    }
  );
}
