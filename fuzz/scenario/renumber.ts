// Finds, renumbers and removes nodes, wherever statements name nodes.

import { type Action, nodeIndex, type Operand, traitsOf } from '../../dsl/index.ts';
import { type ScenarioClusterOption, optionsOf, sizesOf, withOptions } from './cluster.ts';
import { actionText, type ScenarioLine } from './language.ts';
import { numberOperand } from './parts.ts';
import { type Scenario, withLines } from './scenario.ts';

/** The new number of a node, or several nodes in its place. Null removes the node. */
type NodeRenumbering = (node: number) => number | readonly number[] | null;

/** Stands for a part of a statement that names only removed nodes. */
const REMOVED = Symbol('removed');

/** The nodes that a line names by number, in the order of its words. */
export function nodesNamedBy({ action }: ScenarioLine): number[] {
  const operands = [...traitsOf(action).nodes] as Operand[];
  return operands.sort((one, other) => one.span.column - other.span.column).flatMap(idsOf);
}

/** The nodes that an operand names by number, as `0`, `n0` and `{0 1}` do. */
export function idsOf(operand: Operand): number[] {
  if (operand.kind === 'set') return operand.items.flatMap(idsOf);
  const id = 'text' in operand ? nodeIndex(operand.text) : undefined;
  return id === undefined ? [] : [id];
}

/** Prints the lines with their nodes renumbered. Drops any part or line whose nodes are all removed. */
export function renumbered(lines: readonly ScenarioLine[], newNumber: NodeRenumbering): string[] {
  return lines.flatMap(({ text, action }) => {
    const { nodes } = traitsOf(action);
    if (nodes.size === 0) return text;
    const changed = mapTree(action, nodes, newNumber);
    return changed === REMOVED ? [] : actionText(changed as Action);
  });
}

/** A part of a statement with new numbers for the operands in `nodes`. */
function mapTree(tree: unknown, nodes: ReadonlySet<unknown>, newNumber: NodeRenumbering): unknown {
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

function mapOperand(operand: Operand, newNumber: NodeRenumbering): Operand | typeof REMOVED {
  if (idsOf(operand).length === 0) return operand;
  const items = (operand.kind === 'set' ? operand.items : [operand]).flatMap((item): Operand[] => {
    const ids = idsOf(item);
    return ids.length === 0 ? [item] : ids.flatMap((id) => newNumber(id) ?? []).map(numberOperand);
  });
  if (items.length === 0) return REMOVED;
  return operand.kind === 'set' || items.length !== 1
    ? { kind: 'set', items, span: operand.span }
    : items[0];
}

/** Removes an initial member. Null if that leaves no valid cluster. */
export function removeNode<S extends Scenario>(scenario: S, removed: number): S | null {
  const { voters, learners } = sizesOf(scenario);
  const isVoter = removed < voters;
  if (isVoter && voters === 1) return null;
  const options = optionsOf(scenario).flatMap((option): ScenarioClusterOption[] => {
    if (option.kind === 'learners' && !isVoter)
      return learners === 1 ? [] : [{ ...option, count: numberOperand(learners - 1) }];
    if (option.kind !== 'logs') return [option];
    const logs = option.logs.toSpliced(removed, 1);
    return logs.length === 0 ? [] : [{ ...option, logs }];
  });
  const smaller = withOptions(scenario, options, numberOperand(isVoter ? voters - 1 : voters));
  const newNumber: NodeRenumbering = (id) => {
    if (id === removed) return null;
    return id > removed ? id - 1 : id;
  };
  return smaller === scenario ? null : withLines(smaller, renumbered(scenario.lines, newNumber));
}
