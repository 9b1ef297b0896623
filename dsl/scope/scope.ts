// Evaluates a statement's operands to nodes, numbers and ranges.

import type { NodeId } from '../../core/index.ts';
import {
  clientEndpoint,
  type Endpoint,
  faults,
  NODES_MAX,
  rpcTimeoutTicks,
  type World,
} from '../../sim/index.ts';
import type { Range } from '../words/properties.ts';
import type { Operand } from '../syntax/ast.ts';
import { withVariablesResolved, valueText } from '../syntax/operands.ts';
import type { Variables } from '../syntax/test-case.ts';
import { clientIndex, nodeIndex } from '../words/vocabulary.ts';
import { nodesLeftOutOf, nodesMatchingWord } from './roles.ts';

export interface Scope {
  readonly world: World;
  readonly variables: Variables;
  /** @internal Set if operands are evaluated for comparison only, so that the world must not change. */
  readonly isReadOnly?: true;
  /** @internal For comparison only: a claim that needs a leader is unknown without one. */
  readonly skipsAbsent?: true;
  /** @internal For comparison only: this role also selects the nodes of `nodesLeftOutOf`. */
  readonly widenedRole?: string;
  /** @internal Called with each role or group that is looked up. */
  noteRole?(word: string): void;
}

/** The nodes that a selector matches now, each once, in order. */
export function nodesOf(selector: Operand, scope: Scope): readonly NodeId[] {
  const operand = withVariablesResolved(selector, scope.variables);
  if (operand.kind === 'set') {
    return [...new Set(operand.items.flatMap((item) => nodesOf(item, scope)))];
  }
  if (operand.kind !== 'number' && operand.kind !== 'word') return [];
  const { world } = scope;
  const index = operand.kind === 'number' ? operand.value : nodeIndex(operand.text);
  if (index !== undefined) {
    // A test can name a node before it joins. The parser has checked that some line adds the node.
    if (index < NODES_MAX && scope.isReadOnly !== true) world.makeRoom(index);
    return index < world.nodes.length ? [index] : [];
  }
  const word = operand.text.toLowerCase();
  scope.noteRole?.(word);
  const hosts = nodesMatchingWord(word, world);
  const all = word === scope.widenedRole ? [...hosts, ...nodesLeftOutOf(word, world)] : hosts;
  return all.map((host) => host.id);
}

/**
 * A role in a set that stands for certain nodes, as `leader` in `{1 leader}` does, and that no node has.
 * A plural, as in `{voters learners}`, may stand for none.
 */
export function absentRoleOf(selector: Operand, scope: Scope): string | undefined {
  const operand = withVariablesResolved(selector, scope.variables);
  if (operand.kind !== 'set' || operand.items.length < 2) return undefined;
  return operand.items
    .map((item) => textOf(item, scope).toLowerCase())
    .find(
      (word) =>
        /leader$|^\w+ \w+$|^(?:follower|candidate|voter|learner)$/.test(word) &&
        nodesMatchingWord(word, scope.world).length === 0,
    );
}

/** Like `nodesOf`, but also resolves clients such as `c1`, which can be ends of links. */
export function endpointsOf(selector: Operand, scope: Scope): readonly Endpoint[] {
  const operand = withVariablesResolved(selector, scope.variables);
  if (operand.kind === 'set') {
    return [...new Set(operand.items.flatMap((item) => endpointsOf(item, scope)))];
  }
  const client = operand.kind === 'word' ? clientIndex(operand.text) : undefined;
  return client === undefined ? nodesOf(operand, scope) : [clientEndpoint(client)];
}

/** Whether a selector is `all`, or a set that has it. */
export function includesAllSelector(selector: Operand, scope: Scope): boolean {
  const operand = withVariablesResolved(selector, scope.variables);
  if (operand.kind === 'set') return operand.items.some((item) => includesAllSelector(item, scope));
  return operand.kind === 'word' && operand.text.toLowerCase() === 'all';
}

/** The ends that a lasting fault or its repair covers. `all` includes the nodes that have yet to join. */
export function faultTargetsOf(selector: Operand, scope: Scope): readonly Endpoint[] {
  const ends = endpointsOf(selector, scope);
  if (!includesAllSelector(selector, scope)) return ends;
  return [...new Set([...ends, ...faults.everyNode(scope.world)])];
}

/**
 * `faultTargetsOf` for each selector. Resolving one may create a node, and `all` is then resolved again to include
 * it.
 */
export function faultTargetsOfEach(
  selectors: readonly Operand[],
  scope: Scope,
): readonly (readonly Endpoint[])[] {
  const { length } = scope.world.nodes;
  const ends = selectors.map((selector) => faultTargetsOf(selector, scope));
  return scope.world.nodes.length === length ? ends : faultTargetsOfEach(selectors, scope);
}

/** A value as text, as clients send it. */
export function textOf(operand: Operand, { variables }: Pick<Scope, 'variables'>): string {
  return valueText(withVariablesResolved(operand, variables));
}

/** The value of a number. Other operands were rejected before the test ran. */
export function numberOf(operand: Operand, scope: Pick<Scope, 'variables'>): number {
  const value = withVariablesResolved(operand, scope.variables);
  return value.kind === 'number' ? value.value : 0;
}

/** A length of time in ticks. A timeout is the longest election timeout of any node. */
export function ticksOf(operand: Operand, scope: Scope): number {
  const amount = numberOf(operand, scope);
  if (!('unit' in operand)) return amount;
  return amount * Math.max(...scope.world.nodes.map((one) => one.options.electionTimeoutTicksMax));
}

/** The ticks of `within`. A bound in timeouts also allows for one RPC that gets no response. */
export function waitLimitOf(operand: Operand, scope: Scope): number {
  const { world } = scope;
  const wait = 'unit' in operand ? rpcTimeoutTicks(world, world.node(0).options) : 0;
  return ticksOf(operand, scope) + Math.ceil(wait);
}

/** The ends of a range. A single number is both. */
export function rangeOf(operand: Operand, scope: Pick<Scope, 'variables'>): Range {
  const value = withVariablesResolved(operand, scope.variables);
  if (value.kind !== 'range') {
    const only = numberOf(value, scope);
    return { min: only, max: only };
  }
  return { min: numberOf(value.low, scope), max: numberOf(value.high, scope) };
}
