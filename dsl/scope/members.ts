// Resolves the nodes in membership statements, which may name nodes that do not exist yet.

import type { NodeId } from '../../core/index.ts';
import { endpointName } from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import { withVariablesResolved } from '../syntax/operands.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { absentRoleProblem, noMatchProblem } from './each-node.ts';
import type { Problem } from '../results/result.ts';
import { nodesOf, type Scope } from './scope.ts';

/** The nodes of an operand, also those that do not exist yet. */
export function namedNodes(operand: Operand, scope: Scope): readonly NodeId[] {
  const value = withVariablesResolved(operand, scope.variables);
  if (value.kind === 'set') {
    return [...new Set(value.items.flatMap((item) => namedNodes(item, scope)))];
  }
  const index =
    value.kind === 'number' || value.kind === 'word' ? nodeIndex(value.text) : undefined;
  return index === undefined ? nodesOf(operand, scope) : [index];
}

/** The first node that an operand names, which need not exist yet. Returns a problem if it names none. */
export function oneNode(operand: Operand, scope: Scope): NodeId | Problem {
  const [node] = namedNodes(operand, scope);
  return node ?? noMatchProblem(operand, scope);
}

/** Calls `act` on each selected node in turn, and stops at the first problem. */
export function eachNodeUntilProblem(
  nodes: Operand,
  scope: Scope,
  act: (id: NodeId) => Problem | undefined,
): Problem | undefined {
  const ids = nodesOf(nodes, scope);
  if (ids.length === 0) return noMatchProblem(nodes, scope);
  let problem = absentRoleProblem([nodes], scope);
  for (const id of ids) problem ??= act(id);
  return problem;
}

/** Describes an operation that is not possible on node `id`. `error` is the code that `expect error` matches. */
export function rejectionProblem(
  id: NodeId,
  wanted: string,
  observed: string,
  error = 'refused',
): Problem {
  const name = endpointName(id);
  return {
    message: `this cannot be done with ${name}: ${observed}`,
    expected: `${name} ${wanted}`,
    observed,
    refusal: error,
  };
}
