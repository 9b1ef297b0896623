// Finds the node values that a line reads and that Whitewater may have supplied in place of the library.

import { nodeProperty } from '../../words/properties.ts';
import { isMarkedPath, isClusterWidePath } from '../../conditions/readings.ts';
import type { Action, Operand, Path, ShowTarget } from '../../syntax/ast.ts';
import type { Condition, Predicate } from '../../conditions/condition.ts';
import { conditionsOf } from '../../conditions/watch-end.ts';
import { reachableStatements, syntaxNodesOf } from '../../syntax/each-statement.ts';
import type { TestCase } from '../../syntax/test-case.ts';
import {
  correctedCommitNote,
  unreportedCommitNote,
  SUBSTITUTED_VALUE_CHECKS,
  type SubstitutedValueCheck,
} from './of-values.ts';

export interface NodeValueRead {
  /** Null for all nodes. */
  readonly nodes: Operand | null;
  readonly standIn: SubstitutedValueCheck;
}

const PROPERTIES_BY_SHOW_KIND: Partial<Record<ShowTarget['kind'], readonly string[]>> = {
  state: ['commitIndex'],
  log: ['log'],
  config: ['config'],
};

export function readsOf(action: Action, test: TestCase): readonly NodeValueRead[] {
  if ('condition' in action)
    return conditionsOf(action).flatMap((condition) =>
      readsOfCondition(condition, action.kind !== 'never' || condition !== action.condition),
    );
  switch (action.kind) {
    case 'let':
      return pathsIn(action).flatMap((path) => readsOfStoredValue(propertyOf(path), path.selector));
    case 'mark':
      return pathsIn(reachableStatements(test.statements, test.define))
        .filter(isMarkedPath)
        .flatMap((path) => readsOfStoredValue(propertyOf(path), action.node));
    case 'show': {
      const { shown } = action;
      const nodes = 'node' in shown ? shown.node : null;
      return (PROPERTIES_BY_SHOW_KIND[shown.kind] ?? []).flatMap((name) =>
        readsOfStoredValue(name, nodes),
      );
    }
    default:
      return [];
  }
}

/** The reads of a condition. `wanted` is the truth value with which the line passes. */
function readsOfCondition(condition: Condition, wanted: boolean): readonly NodeValueRead[] {
  if ('terms' in condition)
    return condition.terms.flatMap((term) => readsOfCondition(term, wanted));
  if (condition.kind === 'not') return readsOfCondition(condition.term, !wanted);
  if (condition.kind === 'event')
    return readsOfName(condition.name.text.toLowerCase(), condition.on);
  if (assertsNotCommitted(condition, wanted))
    return [{ nodes: null, standIn: unreportedCommitNote }];
  return pathsIn(condition)
    .filter((path) => !isMarkedPath(path))
    .flatMap((path) => readsOfName(propertyOf(path), path.selector));
}

/** Whether a line could fail if more nodes had committed its command. */
function assertsNotCommitted(predicate: Predicate, wanted: boolean): boolean {
  const has = 'which' in predicate ? predicate.which : predicate;
  if (has === null || !('stage' in has) || has.stage !== 'committed') return false;
  const asksForMore = (has.not === null) === wanted;
  if (!('which' in predicate)) return !asksForMore;
  if (predicate.kind !== 'bounded' || predicate.bound.kind === 'exactly') return true;
  const { bound } = predicate;
  const isLowerBound = bound.kind === 'at' ? bound.end === 'least' : bound.kind === 'more';
  return isLowerBound !== asksForMore;
}

function readsOfName(name: string, nodes: Operand | null): readonly NodeValueRead[] {
  return (SUBSTITUTED_VALUE_CHECKS[name] ?? []).map((standIn) => ({ nodes, standIn }));
}

/**
 * The reads of a value that is stored or printed. There is no verdict to compare, so any correction of the
 * commit index gets a note.
 */
function readsOfStoredValue(name: string, nodes: Operand | null): readonly NodeValueRead[] {
  return name === 'commitIndex'
    ? [{ nodes, standIn: correctedCommitNote }]
    : readsOfName(name, nodes);
}

function pathsIn(syntax: object): readonly Path[] {
  return syntaxNodesOf(syntax)
    .filter((part): part is Path => 'selector' in part && 'names' in part && part.names !== null)
    .filter((path) => !isClusterWidePath(path));
}

function propertyOf({ names }: Path): string {
  return nodeProperty(names.at(0)?.text ?? '')?.name ?? '';
}
