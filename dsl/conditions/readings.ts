// Reads the values of paths such as `0.commitIndex`, and compares and prints them.

import { NOBODY } from '../../core/index.ts';
import { endpointName, harmless, type Server, type World } from '../../sim/index.ts';
import type { Comparison, Operand, Path, PathOperand } from '../syntax/ast.ts';
import { resolved, valueText } from '../syntax/operands.ts';
import { asOwn, isOwn, ownValue } from './own-values.ts';
import { nodeProperty, type ReadKind, STATE_MACHINE, type Value } from './properties.ts';
import { nodesOf, numberOf, rangeOf, type Scope } from '../run/scope.ts';
import { NOBODY_WORDS, nodeIndex, NOTHING } from '../syntax/vocabulary.ts';

/** One value in a comparison, with its node. `server` is null for a cluster-wide value or a literal. */
export interface Reading {
  readonly server: Server | null;
  readonly value: Value;
  /** Tells an unknown value from an unset key or an empty set, which look the same. */
  readonly isUnknown?: boolean;
}

/** Whether a path is `stateMachine.x` without a node, which reads the most advanced running node. */
export function isOfCluster({ selector }: Path): boolean {
  return selector.kind === 'word' && selector.text === STATE_MACHINE;
}

/** Whether a path is `marked.term` or the like, which `mark` has remembered. */
export function isMarked({ selector }: Path): boolean {
  return selector.kind === 'word' && selector.text.toLowerCase() === 'marked';
}

/** Reads a path: one value for each selected node. */
export function readPath(path: Path, scope: Scope): readonly Reading[] {
  return readValues(path, scope).map((reading) =>
    isUnknownValue(reading, path, scope.world) ? { ...reading, isUnknown: true } : reading,
  );
}

function isUnknownValue({ server, value }: Reading, path: Path, world: World): boolean {
  if (value !== undefined)
    return Array.isArray(value) && value.length === 0 && propertyText(path) === 'settledConfig';
  const kind = kindOf(path);
  if (kind !== 'text' && kind !== 'own') return true;
  return isOfCluster(path) ? mostAdvanced(world) === undefined : server?.core === null;
}

function readValues(path: Path, scope: Scope): readonly Reading[] {
  const { world } = scope;
  const [first, second] = path.names;
  if (first === undefined) return [];
  if (isOfCluster(path)) {
    const server = mostAdvanced(world);
    return [
      { server: null, value: server === undefined ? undefined : machineValue(server, first.text) },
    ];
  }
  if (isMarked(path))
    return [{ server: null, value: world.marked?.get(propertyText(path)) as Value }];
  const servers = nodesOf(path.selector, scope).map((id) => world.node(id));
  if (isOwn(path))
    return servers.map((server) => ({
      server,
      value: ownValue(world, server, second?.text ?? ''),
    }));
  const ofPeer = nodeProperty(first.text)?.ofPeer;
  if (ofPeer !== undefined && second !== undefined) {
    return servers.map((server) => ({
      server,
      value: ofPeer(server, nodeIndex(second.text) ?? -1),
    }));
  }
  if (second !== undefined) {
    return servers.map((server) => ({ server, value: machineValue(server, second.text) }));
  }
  const read = readerOf(path);
  return read === undefined ? [] : servers.map((server) => ({ server, value: read(server) }));
}

/** The getter of a simple node property. Undefined for other paths, such as `0.stateMachine.x`. */
export function readerOf({ names }: Path): ((server: Server) => Value) | undefined {
  const [first, second] = names;
  return first === undefined || second !== undefined ? undefined : nodeProperty(first.text)?.read;
}

/** The kind of value that a path names. */
export function kindOf(path: Path): ReadKind {
  const [first] = path.names;
  if (isOfCluster(path) || first === undefined) return 'text';
  return isOwn(path) ? 'own' : (nodeProperty(first.text)?.reads ?? 'text');
}

/** A path without its selector: `commitIndex`, `stateMachine.x`. */
export function propertyText(path: Path): string {
  const [first] = path.names;
  const names = path.names.map((name) => name.text).join('.');
  if (isOfCluster(path)) return `${STATE_MACHINE}.${names}`;
  return path.names.length === 1 ? (nodeProperty(first?.text ?? '')?.name ?? names) : names;
}

/** The running node whose state machine has applied most; of several, the first. */
export function mostAdvanced(world: World): Server | undefined {
  let best: Server | undefined;
  for (const server of world.nodes) {
    if (!server.isLive) continue;
    if (best === undefined || server.machine.lastApplied > best.machine.lastApplied) best = server;
  }
  return best;
}

function machineValue(server: Server, key: string): Value {
  if (server.core === null) return undefined;
  return key.toLowerCase() === 'data' ? server.machine.data : server.machine.valueOf(key);
}

/** Evaluates the right side of a comparison, which is a path or a literal. */
export function rightReadings(
  right: Operand | PathOperand,
  kind: ReadKind,
  scope: Scope,
): readonly Reading[] {
  if (right.kind === 'path') return readPath(right, scope);
  return rightValues(right, kind, scope).map((value) => ({ server: null, value }));
}

/**
 * Converts the literal on the right of a comparison. Only a selector such as `followers` gives several
 * values.
 */
export function rightValues(right: Operand, kind: ReadKind, scope: Scope): readonly Value[] {
  const operand = resolved(right, scope.variables);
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
export function compares(
  kind: ReadKind,
  left: Value,
  comparison: Comparison,
  right: Value,
): boolean {
  if (kind === 'own') return compares('text', asOwn(left), comparison, asOwn(right));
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

const NOT_RUNNING: readonly Value[] = ['wiped', 'corrupt', 'fenced', 'absent'];

function sameValue(kind: ReadKind, left: Value, right: Value): boolean {
  // `is down` also matches the states that say why a node is down, such as `wiped`.
  if (kind === 'role' && right === 'down') return left === 'down' || NOT_RUNNING.includes(left);
  if (kind === 'text' && left === undefined && typeof right === 'string')
    return NOTHING.includes(right.toLowerCase());
  if (typeof left !== 'object' || typeof right !== 'object') return left === right;
  if (isList(left) && isList(right)) {
    return left.length === right.length && left.every((item, offset) => item === right[offset]);
  }
  return !isList(left) && !isList(right) && left.min === right.min && left.max === right.max;
}

type Compound = Exclude<Value, number | string | undefined>;

function isList(value: Compound): value is readonly number[] {
  return Array.isArray(value);
}

/** Formats a property's value for a report. */
export function valueWords(kind: ReadKind, value: Value): string {
  if (value === undefined) return kind === 'text' || kind === 'own' ? 'nothing' : 'unknown';
  if (typeof value === 'string') return kind === 'own' ? harmless(value) : value;
  if (typeof value === 'number') {
    if (kind !== 'node') return String(value);
    return value === NOBODY ? 'nobody' : endpointName(value);
  }
  if (!isList(value)) return `${value.min}..${value.max}`;
  const items = value.length > 40 ? [...value.slice(0, 40), '…'] : value;
  return kind === 'nodes' ? `{${items.join(' ')}}` : `[${items.join(' ')}]`;
}
