// Whether conditions are true now, and what is observed of the nodes and properties that they name.

import { NODES_MAX } from '../../sim/index.ts';
import type { World } from '../../sim/index.ts';
import { editionOf, type Scope } from '../run/scope.ts';
import type { Condition, Operand, Predicate } from '../syntax/ast.ts';
import { resolved } from '../syntax/operands.ts';
import type { Variables } from '../syntax/test-case.ts';
import { nodeIndex } from '../syntax/vocabulary.ts';
import { predicateKind, predicatesOf } from './condition.ts';
import { eventCounts } from './event.ts';
import { nodeProperty } from './properties.ts';
import { compares, readerOf, rightValues } from './readings.ts';
import type { EventMarks, Question } from './predicate-kind.ts';

/**
 * The statement that asks. A condition on a set must hold for every member; for `never`, one is enough. An unknown condition
 * satisfies no `check` and no wait, and fails no `always` and no `never`.
 */
export type Asker = 'check' | 'eventually' | 'always' | 'never';

/** Whether a condition is true now. */
export function holds(
  condition: Condition,
  scope: Scope,
  asker: Asker = 'check',
  marks: EventMarks = new Map(),
): boolean {
  return ask(condition, questionOf(scope, asker, marks), asker, asker === 'always');
}

/** Whether a condition is neither true nor false. */
export function isUnknown(condition: Condition, scope: Scope, marks: EventMarks): boolean {
  const asked = questionOf(scope, 'check', marks);
  return ask(condition, asked, 'check', true) !== ask(condition, asked, 'check', false);
}

/** Whether the nodes that are known, if there are any, give a condition a value. */
export function isAnyKnown(
  condition: Condition,
  scope: Scope,
  asker: Asker,
  marks: EventMarks,
): boolean {
  const asked = { ...questionOf(scope, asker, marks), skipsUnknown: true };
  return ask(condition, asked, asker, true) === ask(condition, asked, asker, false);
}

function questionOf(scope: Scope, asker: Asker, marks: EventMarks): Question {
  // So `check not leader in {0}` passes without a leader, while a wait for the same goes on.
  const withoutNodes = asker === 'check' ? false : undefined;
  const withoutValues = editionOf(scope).keepsUnknowns === true ? undefined : withoutNodes;
  return { scope, marks, every: asker !== 'never', withoutNodes, withoutValues };
}

/** The same as `holds`, for a condition that is checked after every event. What cannot change is looked up only once. */
export function question(
  condition: Condition,
  scope: Scope,
  asker: Asker,
  marks: EventMarks,
): () => boolean {
  const fixed = condition.kind === 'compare' ? fixedQuestion(condition, scope) : undefined;
  return () => fixed?.() ?? holds(condition, scope, asker, marks);
}

/** A faster question for a property of one node and a fixed value: `n1.state is leader`. It gives no result without a value. */
function fixedQuestion(
  left: Extract<Predicate, { kind: 'compare' }>,
  scope: Scope,
): (() => boolean | undefined) | undefined {
  const { comparison, right } = left;
  const id = idOf(left.selector, scope.variables);
  const read = readerOf(left);
  const [name] = left.names;
  const kind = name === undefined ? undefined : nodeProperty(name.text)?.reads;
  // On the right, words such as `leader` mean other nodes later.
  const isFixed = right.kind !== 'path' && kind !== 'node' && kind !== 'nodes';
  if (id === undefined || read === undefined || kind === undefined || !isFixed) return undefined;
  const [value] = rightValues(right, kind, scope);
  return () => {
    // The node may join later.
    scope.world.makeRoom(id);
    const actual = read(scope.world.node(id));
    return actual === undefined ? undefined : compares(kind, actual, comparison, value);
  };
}

function idOf(selector: Operand, variables: Variables): number | undefined {
  const operand = resolved(selector, variables);
  if (operand.kind !== 'number' && operand.kind !== 'word') return undefined;
  const id = nodeIndex(operand.text);
  return id !== undefined && id < NODES_MAX ? id : undefined;
}

/** `ifUnknown` is the result of an unknown condition. It is negated below a `not`, which therefore leaves that result as it is. */
function ask(condition: Condition, question: Question, asker: Asker, ifUnknown: boolean): boolean {
  switch (condition.kind) {
    case 'and':
      return condition.terms.every((term) => ask(term, question, asker, ifUnknown));
    case 'or':
      return condition.terms.some((term) => ask(term, question, asker, ifUnknown));
    case 'not': {
      // For `never`, `not` changes whether one member is enough.
      const inner = asker === 'never' ? { ...question, every: !question.every } : question;
      return !ask(condition.term, inner, asker, !ifUnknown);
    }
    default:
      return predicateKind(condition).holds(condition, question) ?? ifUnknown;
  }
}

/** Counts the earlier events that a condition asks for, so that only later ones match. */
export function markEvents(condition: Condition, world: World): EventMarks {
  const marks = new Map<string, readonly number[]>();
  for (const predicate of predicatesOf(condition)) {
    if (predicate.kind !== 'event') continue;
    const name = predicate.name.text.toLowerCase();
    marks.set(name, eventCounts(name, world));
  }
  return marks;
}

/** The present values of everything that a condition names, one sentence each. */
export function observe(
  condition: Condition,
  scope: Scope,
  marks: EventMarks = new Map(),
): string[] {
  const sentences = predicatesOf(condition).flatMap((predicate) =>
    predicateKind(predicate).observe(predicate, scope, marks),
  );
  return [...new Set(sentences)];
}
