// Reads the values of paths such as `0.commitIndex`, and compares and prints them.

import { NOBODY } from '../../core/index.ts';
import { endpointName, sanitizedLine, type SimulatedHost, type World } from '../../sim/index.ts';
import type { Comparison, Operand, Path, PathOperand } from '../syntax/ast.ts';
import { withVariablesResolved, valueText } from '../syntax/operands.ts';
import { numberIfNumeric, isAdapterValuePath, readAdapterValue } from '../syntax/own-values.ts';
import {
  nodeProperty,
  type PropertyValueKind,
  STATE_MACHINE,
  type PropertyValue,
} from '../words/properties.ts';
import { nodesOf, numberOf, rangeOf, type Scope } from '../scope/scope.ts';
import { NOBODY_WORDS, nodeIndex, UNSET_VALUE_WORDS } from '../words/vocabulary.ts';
import { Marks } from '../scope/marks.ts';

/** One value in a comparison, with its node. `host` is null for a cluster-wide value or a literal. */
export interface NodeValue {
  readonly host: SimulatedHost | null;
  readonly value: PropertyValue;
  /** Tells an unknown value from an unset key or an empty set, which look the same. */
  readonly isUnknown?: boolean;
}

/** Whether a path is `stateMachine.x` without a node, which reads the most advanced running node. */
export function isClusterWidePath({ selector }: Path): boolean {
  return selector.kind === 'word' && selector.text === STATE_MACHINE;
}

/** Whether a path is `marked.term` or the like, which `mark` has remembered. */
export function isMarkedPath({ selector }: Path): boolean {
  return selector.kind === 'word' && selector.text.toLowerCase() === 'marked';
}

/** Reads a path: one value for each selected node. */
export function readPath(path: Path, scope: Scope): readonly NodeValue[] {
  return readValues(path, scope).map((reading) =>
    isUnknownValue(reading, path, scope.world) ? { ...reading, isUnknown: true } : reading,
  );
}

function isUnknownValue({ host, value }: NodeValue, path: Path, world: World): boolean {
  if (value !== undefined)
    return Array.isArray(value) && value.length === 0 && propertyText(path) === 'settledConfig';
  const kind = kindOf(path);
  if (kind !== 'text' && kind !== 'own') return true;
  return isClusterWidePath(path) ? nodeWithMostApplied(world) === undefined : host?.core === null;
}

function readValues(path: Path, scope: Scope): readonly NodeValue[] {
  const { world } = scope;
  const [first, second] = path.names;
  if (first === undefined) return [];
  if (isClusterWidePath(path)) {
    const host = nodeWithMostApplied(world);
    return [{ host: null, value: host === undefined ? undefined : machineValue(host, first.text) }];
  }
  if (isMarkedPath(path))
    return [
      {
        host: null,
        value: world.findPart(Marks)?.values.get(propertyText(path)) as PropertyValue,
      },
    ];
  const hosts = nodesOf(path.selector, scope).map((id) => world.node(id));
  if (isAdapterValuePath(path))
    return hosts.map((host) => ({
      host,
      value: readAdapterValue(world, host, second?.text ?? ''),
    }));
  const ofPeer = nodeProperty(first.text)?.ofPeer;
  if (ofPeer !== undefined && second !== undefined) {
    return hosts.map((host) => ({
      host,
      value: ofPeer(host, nodeIndex(second.text) ?? -1),
    }));
  }
  if (second !== undefined) {
    return hosts.map((host) => ({ host, value: machineValue(host, second.text) }));
  }
  const read = propertyGetterOf(path);
  return read === undefined ? [] : hosts.map((host) => ({ host, value: read(host) }));
}

/** The getter of a simple node property. Undefined for other paths, such as `0.stateMachine.x`. */
export function propertyGetterOf({
  names,
}: Path): ((host: SimulatedHost) => PropertyValue) | undefined {
  const [first, second] = names;
  return first === undefined || second !== undefined ? undefined : nodeProperty(first.text)?.read;
}

/** The kind of value that a path names. */
export function kindOf(path: Path): PropertyValueKind {
  const [first] = path.names;
  if (isClusterWidePath(path) || first === undefined) return 'text';
  return isAdapterValuePath(path) ? 'own' : (nodeProperty(first.text)?.reads ?? 'text');
}

/** A path without its selector: `commitIndex`, `stateMachine.x`. */
export function propertyText(path: Path): string {
  const [first] = path.names;
  const names = path.names.map((name) => name.text).join('.');
  if (isClusterWidePath(path)) return `${STATE_MACHINE}.${names}`;
  return path.names.length === 1 ? (nodeProperty(first?.text ?? '')?.name ?? names) : names;
}

/** The running node whose state machine has applied most; of several, the first. */
export function nodeWithMostApplied(world: World): SimulatedHost | undefined {
  let best: SimulatedHost | undefined;
  for (const host of world.nodes) {
    if (!host.isLive) continue;
    if (best === undefined || host.machine.lastApplied > best.machine.lastApplied) best = host;
  }
  return best;
}

function machineValue(host: SimulatedHost, key: string): PropertyValue {
  if (host.core === null) return undefined;
  return key.toLowerCase() === 'data' ? host.machine.data : host.machine.valueOf(key);
}

/** Evaluates the right side of a comparison, which is a path or a literal. */
export function readRightSide(
  right: Operand | PathOperand,
  kind: PropertyValueKind,
  scope: Scope,
): readonly NodeValue[] {
  if (right.kind === 'path') return readPath(right, scope);
  return literalValues(right, kind, scope).map((value) => ({ host: null, value }));
}

/**
 * Converts the literal on the right of a comparison. Only a selector such as `followers` gives several
 * values.
 */
export function literalValues(
  right: Operand,
  kind: PropertyValueKind,
  scope: Scope,
): readonly PropertyValue[] {
  const operand = withVariablesResolved(right, scope.variables);
  switch (kind) {
    case 'number':
      return [numberOf(operand, scope)];
    case 'role':
      return [valueText(operand).toLowerCase()];
    case 'node':
      if (NOBODY_WORDS.includes(valueText(operand).toLowerCase())) return [NOBODY];
      return nodesOf(operand, scope);
    case 'terms':
      return [itemsOf(operand).map((item) => numberOf(item, scope))];
    case 'nodes':
      return [[...nodesOf(operand, scope)].sort((a, b) => a - b)];
    case 'text':
    case 'own':
      return [valueText(operand)];
    case 'range':
      return [rangeOf(operand, scope)];
  }
}

/** The items of a list or a set. */
export function itemsOf(operand: Operand): readonly Operand[] {
  return operand.kind === 'list' || operand.kind === 'set' ? operand.items : [];
}

/** Whether `left comparison right` is true. A missing value is equal only to the word `nothing`. */
export function comparisonHolds(
  kind: PropertyValueKind,
  left: PropertyValue,
  comparison: Comparison,
  right: PropertyValue,
): boolean {
  if (kind === 'own')
    return comparisonHolds('text', numberIfNumeric(left), comparison, numberIfNumeric(right));
  if (comparison === 'is') return sameValue(kind, left, right);
  if (comparison === 'is not') return !sameValue(kind, left, right);
  if (typeof left !== 'number' || typeof right !== 'number') return false;
  switch (comparison) {
    case '>':
      return left > right;
    case '>=':
      return left >= right;
    case '<':
      return left < right;
    case '<=':
      return left <= right;
  }
}

const NOT_RUNNING: readonly PropertyValue[] = ['wiped', 'corrupt', 'fenced', 'absent'];

function sameValue(kind: PropertyValueKind, left: PropertyValue, right: PropertyValue): boolean {
  // `is down` also matches the states that say why a node is down, such as `wiped`.
  if (kind === 'role' && right === 'down') return left === 'down' || NOT_RUNNING.includes(left);
  if (kind === 'text' && left === undefined && typeof right === 'string')
    return UNSET_VALUE_WORDS.includes(right.toLowerCase());
  if (typeof left !== 'object' || typeof right !== 'object') return left === right;
  if (isList(left) && isList(right)) {
    return left.length === right.length && left.every((item, offset) => item === right[offset]);
  }
  return !isList(left) && !isList(right) && left.min === right.min && left.max === right.max;
}

type Compound = Exclude<PropertyValue, number | string | undefined>;

function isList(value: Compound): value is readonly number[] {
  return Array.isArray(value);
}

/** Formats a property's value for a report. */
export function propertyValueText(kind: PropertyValueKind, value: PropertyValue): string {
  if (value === undefined) return kind === 'text' || kind === 'own' ? 'nothing' : 'unknown';
  if (typeof value === 'string') return kind === 'own' ? sanitizedLine(value) : value;
  if (typeof value === 'number') {
    if (kind !== 'node') return String(value);
    return value === NOBODY ? 'nobody' : endpointName(value);
  }
  if (!isList(value)) return `${value.min}..${value.max}`;
  const items = value.length > 40 ? [...value.slice(0, 40), '…'] : value;
  return kind === 'nodes' ? `{${items.join(' ')}}` : `[${items.join(' ')}]`;
}
