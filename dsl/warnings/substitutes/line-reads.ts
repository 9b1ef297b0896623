// Finds the node values that a line reads and that Whitewater may have supplied in place of the library.

import { nodeProperty } from '../../conditions/properties.ts';
import { isMarked, isOfCluster } from '../../conditions/readings.ts';
import { partsOf } from '../../run/needs/reports-needed.ts';
import type { Action, Condition, Operand, Path, Predicate, Shown } from '../../syntax/ast.ts';
import { reachable } from '../../syntax/each-statement.ts';
import type { TestCase } from '../../syntax/test-case.ts';
import { correctedCommit, unseenCommit, VALUE_STAND_INS, type ValueStandIn } from './of-values.ts';

export interface LineRead {
  /** Null for all nodes. */
  readonly nodes: Operand | null;
  readonly standIn: ValueStandIn;
}

const SHOWN: Partial<Record<Shown['kind'], readonly string[]>> = {
  state: ['commitIndex'],
  log: ['log'],
  config: ['config'],
};

export function readsOf(action: Action, test: TestCase): readonly LineRead[] {
  if ('condition' in action) return ofCondition(action.condition, action.kind !== 'never');
  switch (action.kind) {
    case 'let':
      return pathsIn(action).flatMap((path) => copied(propertyOf(path), path.selector));
    case 'mark':
      return pathsIn(reachable(test.statements, test.define))
        .filter(isMarked)
        .flatMap((path) => copied(propertyOf(path), action.node));
    case 'show': {
      const { shown } = action;
      const nodes = 'node' in shown ? shown.node : null;
      return (SHOWN[shown.kind] ?? []).flatMap((name) => copied(name, nodes));
    }
    default:
      return [];
  }
}

/** The reads of a condition. `wanted` is the truth value with which the line passes. */
function ofCondition(condition: Condition, wanted: boolean): readonly LineRead[] {
  if ('terms' in condition) return condition.terms.flatMap((term) => ofCondition(term, wanted));
  if (condition.kind === 'not') return ofCondition(condition.term, !wanted);
  if (condition.kind === 'event') return named(condition.name.text.toLowerCase(), condition.on);
  if (deniesCommit(condition, wanted)) return [{ nodes: null, standIn: unseenCommit }];
  return pathsIn(condition)
    .filter((path) => !isMarked(path))
    .flatMap((path) => named(propertyOf(path), path.selector));
}

/** Whether a line could fail if more nodes had committed its command. */
function deniesCommit(predicate: Predicate, wanted: boolean): boolean {
  const has = 'which' in predicate ? predicate.which : predicate;
  if (has === null || !('stage' in has) || has.stage !== 'committed') return false;
  const asksForMore = (has.not === null) === wanted;
  if (!('which' in predicate)) return !asksForMore;
  if (predicate.kind !== 'bounded' || predicate.bound.kind === 'exactly') return true;
  const { bound } = predicate;
  const isLowerBound = bound.kind === 'at' ? bound.end === 'least' : bound.kind === 'more';
  return isLowerBound !== asksForMore;
}

function named(name: string, nodes: Operand | null): readonly LineRead[] {
  return (VALUE_STAND_INS[name] ?? []).map((standIn) => ({ nodes, standIn }));
}

/**
 * The reads of a value that is stored or printed. There is no verdict to compare, so any correction of the
 * commit index gets a note.
 */
function copied(name: string, nodes: Operand | null): readonly LineRead[] {
  return name === 'commitIndex' ? [{ nodes, standIn: correctedCommit }] : named(name, nodes);
}

function pathsIn(syntax: object): readonly Path[] {
  return partsOf(syntax)
    .filter((part): part is Path => 'selector' in part && 'names' in part && part.names !== null)
    .filter((path) => !isOfCluster(path));
}

function propertyOf({ names }: Path): string {
  return nodeProperty(names.at(0)?.text ?? '')?.name ?? '';
}
