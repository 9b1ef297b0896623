// Applies an action to every node that a statement selects, and describes the problem if that is impossible.

import type { NodeId } from '../../core/index.ts';
import {
  clause,
  endpointName,
  isReported,
  type SimulatedHost,
  explainNodeState,
  whyNoLeader,
  type World,
} from '../../sim/index.ts';
import type { Operand } from '../syntax/ast.ts';
import { noMatchSentence } from './node-names.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import type { Problem, Why } from '../results/result.ts';
import {
  absentRoleOf,
  faultTargetsOf,
  endpointsOf,
  includesAllSelector,
  nodesOf,
  type Scope,
} from './scope.ts';

/** Calls `act` on every selected node. Returns a problem only if a selector matches no node. */
export function actOnNodes(
  selectors: readonly Operand[],
  scope: Scope,
  act: (id: NodeId) => void,
): Problem | undefined {
  return eachNode(selectors, scope, 'exists', (id) => {
    act(id);
    return true;
  });
}

/**
 * Calls `act` on every selected node, and returns the first problem. `act` returns false if the node is in the
 * wrong state. `state` completes the message "this needs a node that …", and `why` explains the node's state.
 */
export function eachNode(
  selectors: readonly Operand[],
  scope: Scope,
  state: string,
  act: (id: NodeId) => boolean,
  why = (host: SimulatedHost): Why => explainRole(scope.world, host),
): Problem | undefined {
  // Select all nodes first: crashing the leader must not change which nodes are `followers`.
  const selected = selectors.map((selector) => ({ selector, ids: nodesOf(selector, scope) }));
  let problem = absentRoleProblem(selectors, scope);
  for (const { selector, ids } of selected) {
    if (ids.length === 0) problem ??= noMatchProblem(selector, scope);
    for (const id of ids) {
      if (act(id)) continue;
      const name = endpointName(id);
      const host = scope.world.node(id);
      const observed = `${name} is ${describeState(host, scope.world)}`;
      problem ??= {
        message: `this needs a node that ${state}, but ${observed}`,
        expected: `${name} ${state}`,
        observed,
        why: () => why(host),
      };
    }
  }
  return problem;
}

/**
 * Calls `act` on every selected node, and for `all` also on future nodes. For lasting faults and their repair.
 */
export function actOnPresentAndFutureNodes(
  selectors: readonly Operand[],
  scope: Scope,
  act: (id: NodeId) => void,
): Problem | undefined {
  const problem = actOnNodes(selectors, scope, act);
  futureNodesOf(selectors, scope).forEach(act);
  return problem;
}

/** The nodes that a fault on `all` covers although they have not joined yet. Empty if no selector is `all`. */
export function futureNodesOf(selectors: readonly Operand[], scope: Scope): readonly NodeId[] {
  const all = selectors.find((selector) => includesAllSelector(selector, scope));
  if (all === undefined) return [];
  const matched = new Set(nodesOf(all, scope));
  return faultTargetsOf(all, scope).filter((id) => !matched.has(id));
}

/** Like `eachNode`, for an operation that a node can reject. `errorOf` gives a running node's error code. */
export function requestOnNodes(
  selectors: readonly Operand[],
  scope: Scope,
  state: string,
  act: (id: NodeId) => boolean,
  errorOf: (host: SimulatedHost) => string,
): Problem | undefined {
  const errors: string[] = [];
  const problem = eachNode(selectors, scope, state, (id) => {
    if (act(id)) return true;
    const host = scope.world.node(id);
    errors.push(host.isLive ? errorOf(host) : 'refused');
    return false;
  });
  const [refusal] = errors;
  return problem === undefined || refusal === undefined ? problem : { ...problem, refusal };
}

/** Why a node is in its role. */
export function explainRole(world: World, host: SimulatedHost): Why {
  return explainNodeState(world, host.id, 'role');
}

/** Completes the sentence "n0 is …", as with "down" or "a follower that knows no leader". */
function describeState(host: SimulatedHost, { raft }: World): string {
  if (host.life.pausedSince >= 0) return 'paused';
  if (host.core === null) return host.state;
  if (!isReported(raft.about, 'status')) return 'running';
  const knows = host.core.leaderId < 0 ? ' that knows no leader' : '';
  return `a ${host.state}${host.state === 'follower' ? knows : ''}`;
}

export function noMatchProblem(selector: Operand, scope: Scope): Problem {
  const observed = noMatchSentence(selector, scope);
  const { world, variables } = scope;
  const isLeader =
    operandText(withVariablesResolved(selector, variables)).toLowerCase() === 'leader';
  const reasons = (): Why => (isLeader ? whyNoLeader(world) : []);
  return {
    message: `this needs a node, but ${observed}`,
    expected: isLeader ? 'a leader, or a node by its name' : 'at least one node',
    observed,
    why: world.now === 0 ? [[clause('no-time', [])]] : reasons,
  };
}

/** Returns a problem if a selector matches no node or client. */
export function unmatchedSelectorProblem(
  selectors: readonly (Operand | null)[],
  scope: Scope,
): Problem | undefined {
  const empty = selectors.find((one) => one !== null && endpointsOf(one, scope).length === 0);
  return empty ? noMatchProblem(empty, scope) : absentRoleProblem(selectors, scope);
}

export function absentRoleProblem(
  selectors: readonly (Operand | null)[],
  scope: Scope,
): Problem | undefined {
  for (const selector of selectors) {
    const text = selector && absentRoleOf(selector, scope);
    if (selector && text) return noMatchProblem({ kind: 'word', text, span: selector.span }, scope);
  }
  return undefined;
}
