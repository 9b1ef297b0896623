// The roles, clients and nodes that a watched condition says something about.

import { predicatesOf, type Condition, type Predicate } from '../conditions/condition.ts';
import { itemsOf, propertyText } from '../conditions/readings.ts';
import { numberOf, textOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import type { Variables } from '../syntax/test-case.ts';
import { traitsOf } from '../kinds/traits.ts';
import {
  clientIndex,
  nodeIndex,
  parseCountedRole,
  PLURAL_OF_ROLE,
  SELECTOR_WORDS,
} from '../words/vocabulary.ts';

export interface WatchSubjects {
  /** Selector words, in the plural where there is one. */
  readonly roles: readonly string[];
  readonly clients: readonly number[];
  /** The nodes that it names by number, and about which it asks something that only a running node changes. */
  readonly nodes: readonly number[];
}

/** Leaves out a role whose absence is what the condition asks about, as in `no leader`. */
export function subjectsOf(condition: Condition, variables: Variables): WatchSubjects {
  const predicates = predicatesOf(condition);
  const words = predicates.flatMap((predicate) => wordsOf(predicate, variables));
  const roles = words
    .map((word) => PLURAL_OF_ROLE.get(word) ?? parseCountedRole(word)?.role ?? word)
    .filter((word) => SELECTOR_WORDS.includes(word));
  const clients = [
    ...words.flatMap((word) => clientIndex(word) ?? []),
    ...predicates.flatMap((one) =>
      one.kind !== 'client' ? [] : one.number === null ? 0 : numberOf(one.number, { variables }),
    ),
  ];
  const nodes = predicates
    .flatMap((predicate) => actingNodesOf(predicate, variables) ?? [])
    .flatMap((operand) => textsOf(operand, variables))
    .flatMap((text) => nodeIndex(text) ?? []);
  return { roles: [...new Set(roles)], clients, nodes: [...new Set(nodes)] };
}

const STOPPED_STATE = /^(?:down|wiped|corrupt|fenced|absent)$/;

/** Undefined if the predicate asks whether its nodes stay down, or what others know about them. */
function actingNodesOf(predicate: Predicate, variables: Variables): Operand | undefined {
  const isLeader = (operand: Operand): boolean => textsOf(operand, variables).join() === 'leader';
  switch (predicate.kind) {
    case 'event':
      return /^node-started$/i.test(predicate.name.text) ? undefined : (predicate.on ?? undefined);
    case 'compare':
    case 'among': {
      const values = predicate.kind === 'among' ? predicate.values : predicate.right;
      if (values.kind === 'path') return undefined;
      const isOfStop =
        propertyText(predicate) === 'state' &&
        textsOf(values, variables).every((state) => STOPPED_STATE.test(state));
      return isOfStop ? undefined : predicate.selector;
    }
    case 'member': {
      const { selector, group } = predicate;
      if (group.kind === 'path') return undefined;
      if (isLeader(group)) return selector;
      // In `always leader in {1 2}`, the other node may lead.
      return isLeader(selector) && textsOf(group, variables).length === 1 ? group : undefined;
    }
    case 'has':
    case 'follows':
    case 'hears':
      return predicate.selector;
    default:
      return undefined;
  }
}

/** An operand, or each item of a set, in lower case. */
function textsOf(operand: Operand, variables: Variables): readonly string[] {
  const resolved = withVariablesResolved(operand, variables);
  const items = resolved.kind === 'set' ? itemsOf(resolved) : [resolved];
  return items.map((item) => textOf(item, { variables }).toLowerCase());
}

function wordsOf(predicate: Predicate, variables: Variables): readonly string[] {
  if ('role' in predicate) {
    const saysMore = predicate.which !== null && predicate.which.kind !== 'in';
    return saysMore ? [predicate.role.text.toLowerCase()] : [];
  }
  const wordsIn = (operand: Operand): readonly string[] => {
    const resolved = withVariablesResolved(operand, variables);
    return resolved.kind === 'set'
      ? resolved.items.flatMap(wordsIn)
      : [operandText(resolved).toLowerCase()];
  };
  const operands = [
    ...traitsOf({ kind: 'always', condition: predicate, end: null }).nodes,
  ] as Operand[];
  if (predicate.kind !== 'member') return operands.flatMap(wordsIn);
  // `3 in learners` asks whether there is such a learner, and `new leader` whether there is an old
  // one.
  return operands
    .filter((operand) => operand !== predicate.group)
    .flatMap(wordsIn)
    .filter((word) => word !== 'old-leader');
}
