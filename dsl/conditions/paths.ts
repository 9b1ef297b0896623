// Validates property paths such as `leader.commitIndex`, and describes and explains their values for reports.

import {
  endpointName,
  whyValue,
  explainMembership,
  explainNodeState,
  whyOldConfiguration,
  type Reason,
  type World,
} from '../../sim/index.ts';
import type { Scope } from '../scope/scope.ts';
import type { Operand, Path } from '../syntax/ast.ts';
import { nearest, spellingHint } from '../syntax/diagnostics.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { pathText } from '../syntax/values.ts';
import { nodeIndex, PLURAL_OF_ROLE, SELECTOR_WORDS } from '../words/vocabulary.ts';
import { isAdapterValuePath, OWN } from '../syntax/own-values.ts';
import {
  NODE_PROPERTIES,
  nodeProperty,
  type PropertyValueKind,
  STATE_MACHINE,
  worldProperty,
} from '../words/properties.ts';
import {
  isMarkedPath,
  isClusterWidePath,
  kindOf,
  nodeWithMostApplied,
  propertyText,
  readPath,
  type NodeValue,
  propertyValueText,
} from './readings.ts';
import type { PredicateExplanation } from './predicate-kind.ts';
import { NEVER_CONFIRMED_TICKS } from '../../core/index.ts';
import { namesOf, noMatchSentence } from '../scope/node-names.ts';

/** The most nodes that are explained for one condition. */
export const EXPLAINED_NODES_MAX = 3;

/** Checks a path. Returns the kind of its value; undefined if the path is wrong. */
export function checkPath(path: Path, check: OperandChecker): PropertyValueKind | undefined {
  const [first, second, third] = path.names;
  if (first === undefined) return undefined;
  if (isClusterWidePath(path)) {
    if (second === undefined) return 'text';
    const message = 'write one key after `stateMachine`: keys have no parts';
    check.accept('unknown-property', second.span, message);
    return undefined;
  }
  if (isAdapterValuePath(path)) return checkOwnPath(path, check);
  const property = nodeProperty(first.text);
  const world = property === undefined ? worldProperty(pathText(path)) : undefined;
  if (world !== undefined) {
    const { endLine, endColumn } = path.names.at(-1)?.span ?? first.span;
    const message = `\`${world.name}\` can be set, but not checked`;
    check.accept(
      'unknown-property',
      { ...path.selector.span, endLine, endColumn },
      message,
      'leave this condition out',
    );
    return undefined;
  }
  if (!isMarkedPath(path)) checkPathSelector(path.selector, check);
  if (!isMarkedPath(path) && first.text.toLowerCase() === STATE_MACHINE.toLowerCase()) {
    if (second !== undefined && third === undefined) return 'text';
    const message = 'write one key after `stateMachine`, such as `.data`';
    check.accept('unknown-property', (third ?? first).span, message);
    return undefined;
  }
  if (property === undefined) {
    const all = NODE_PROPERTIES.flatMap(({ name, aliases }) => [name, ...aliases]);
    const near = nearest(first.text, second === undefined ? all : [...all, OWN]);
    const names = NODE_PROPERTIES.filter(({ sets }) => sets === undefined).map(({ name }) => name);
    const message = `a node has no property \`${first.text}\``;
    const hint = spellingHint(first.text, near === undefined ? names : [near]);
    check.accept('unknown-property', first.span, message, hint);
    return undefined;
  }
  if (property.ofPeer !== undefined) {
    const isPeer = second !== undefined && nodeIndex(second.text) !== undefined;
    if (isPeer && third === undefined && !isMarkedPath(path)) return property.reads;
    const message = `a leader has one \`${property.name}\` for each peer`;
    const hint = `name the peer by its number: \`leader.${property.name}.1\``;
    check.accept('unknown-property', (third ?? second ?? first).span, message, hint);
    return undefined;
  }
  if (second !== undefined) {
    check.accept('unknown-property', second.span, `\`${property.name}\` has no parts`);
    return undefined;
  }
  return property.reads;
}

function checkOwnPath(path: Path, check: OperandChecker): PropertyValueKind | undefined {
  const [first, second, third] = path.names;
  if (isMarkedPath(path)) {
    const hint = `remember it with \`let $before = 0.${propertyText(path)}\``;
    check.accept('unknown-property', first.span, '`mark` remembers no `own` values', hint);
    return undefined;
  }
  checkPathSelector(path.selector, check);
  if (second !== undefined && third === undefined) return 'own';
  const message = 'write one name after `own`, such as `.own.termStart`';
  check.accept('unknown-property', (third ?? first).span, message);
  return undefined;
}

/** Validates the selector before the dot, and suggests a spelling for a typo such as `leadr.state`. */
function checkPathSelector(selector: Operand, check: OperandChecker): void {
  const isUnknownWord =
    selector.kind === 'word' &&
    nodeIndex(selector.text) === undefined &&
    !SELECTOR_WORDS.includes(selector.text.toLowerCase()) &&
    !PLURAL_OF_ROLE.has(selector.text.toLowerCase());
  if (!isUnknownWord) return check.nodesIn(selector);
  const message = `there is no node \`${selector.text}\``;
  const hint = check.hintOfNode(selector.text, [STATE_MACHINE]);
  check.accept('unknown-selector', selector.span, message, hint);
}

/** Describes a path's current value: `n0.state is candidate`, or `commitIndex is 3 at n0 and n1, 5 at n2`. */
export function describePath(path: Path, scope: Scope): string {
  const kind = kindOf(path);
  const readings = readPath(path, scope);
  const name = propertyText(path);
  const textOf = (reading: NodeValue): string =>
    name === 'staleness' && Number(reading.value) >= NEVER_CONFIRMED_TICKS
      ? 'unbounded (no leader has confirmed its data since it started)'
      : nodeValueText(kind, reading);
  const [only] = readings;
  if (only === undefined) return noMatchSentence(path.selector, scope);
  if (isMarkedPath(path)) return `marked.${name} is ${nodeValueText(kind, only)}`;
  if (readings.length === 1) {
    const whose = only.host === null ? '' : `${endpointName(only.host.id)}.`;
    return `${whose}${name} is ${textOf(only)}`;
  }
  const parts = [...Map.groupBy(readings, textOf)].map(
    ([words, group]) => `${words} at ${namesOf(group.map(({ host }) => host?.id ?? 0))}`,
  );
  return `${name} is ${parts.join(', ')}`;
}

function nodeValueText(
  kind: ReturnType<typeof kindOf>,
  { host, value, isUnknown }: NodeValue,
): string {
  if (isUnknown !== true || value !== undefined) return propertyValueText(kind, value);
  return host?.core === null ? 'unknown (it is down)' : 'unknown';
}

/** The nodes of a path; undefined means the cluster as a whole. */
export function nodesIn(path: Path, scope: Scope): readonly (number | undefined)[] {
  return readPath(path, scope).map(({ host }) => host?.id);
}

/** Explains the value of a path at some nodes. */
export function explainPath(
  path: Path,
  nodes: readonly (number | undefined)[],
  { world }: Scope,
): PredicateExplanation {
  if (isMarkedPath(path) || isAdapterValuePath(path)) return { facts: [], cause: null };
  const ids = nodes
    .slice(0, EXPLAINED_NODES_MAX)
    .flatMap((id) => id ?? nodeWithMostApplied(world)?.id ?? []);
  const [first, second] = path.names;
  const property = nodeProperty(first?.text ?? '');
  if (isClusterWidePath(path) || property === undefined || property.name === 'data') {
    const name = (second ?? first)?.text ?? '';
    const key = name.toLowerCase() === 'data' ? null : name;
    return { facts: ids.flatMap((id) => whyValue(world, id, key)), cause: 'replication' };
  }
  const { topic } = property;
  if (topic === undefined) return { facts: [], cause: null };
  if (topic === 'members')
    return {
      facts: [...whyConfigurationIsStale(path, ids, world), ...explainMembership(world)],
      cause: 'replication',
    };
  const facts = ids.flatMap((id) => explainNodeState(world, id, topic));
  return { facts, cause: topic === 'log' || topic === 'commit' ? 'replication' : 'elections' };
}

/** Properties that show the newest configuration in the log, unless the library adopts it only when applied. */
const NEWEST_CONFIGURATION_PROPERTIES: ReadonlySet<string | undefined> = new Set([
  'config',
  'oldConfig',
  'learners',
]);

/** Why a path does not show the newest configuration in the logs of its nodes. Empty for other paths. */
export function whyConfigurationIsStale(
  path: Path,
  ids: readonly number[],
  world: World,
): readonly Reason[] {
  const property = nodeProperty(path.names.at(0)?.text ?? '');
  return NEWEST_CONFIGURATION_PROPERTIES.has(property?.name) ? whyOldConfiguration(world, ids) : [];
}
