// The assertions that a run has passed, as far as they show what their author expected.

import type { World } from '../../sim/index.ts';
import { predicatesOf, type Condition, type Predicate } from '../conditions/condition.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Action } from '../syntax/ast.ts';

/** A linked list, newest first, which copies of a run share. */
export interface PassedAssertion {
  readonly place: StatementContext;
  /** When it held. For a watch, that is its last tick, or infinite if it holds to the end. */
  readonly tick: number;
  /** If it is about a client: the number of each client's newest request at that time. */
  readonly sequences: ReadonlyMap<number, number> | undefined;
  readonly before: PassedAssertion | null;
}

export function withAssertion(
  before: PassedAssertion | null,
  place: StatementContext,
  world: World,
): PassedAssertion {
  const { action } = place.statement;
  if (isEndlessWatch(action)) return { place, tick: Infinity, sequences: undefined, before };
  const isOfClient =
    'condition' in action && predicatesOf(action.condition).some(({ kind }) => kind === 'client');
  const sequences = isOfClient
    ? new Map([...world.clients].map(([number, { newestSequence }]) => [number, newestSequence]))
    : undefined;
  return { place, tick: world.now, sequences, before };
}

/** The assertions in the order in which they passed. */
export function assertionsUpTo(last: PassedAssertion | null): readonly PassedAssertion[] {
  const all: PassedAssertion[] = [];
  for (let one = last; one !== null; one = one.before) all.push(one);
  return all.reverse();
}

export function isWatch({ kind }: Action): boolean {
  return kind === 'always' || kind === 'never';
}

export function isEndlessWatch(action: Action): boolean {
  return (action.kind === 'always' || action.kind === 'never') && action.end === null;
}

/** Statements that let no tick pass, but let the nodes act. */
const LETS_NODES_ACT: ReadonlySet<Action['kind']> = new Set([
  'settle',
  'tickNode',
  'deliver',
  'explore',
  'timeOut',
  'nominate',
  'applyNext',
  'diskCompletes',
] as const);

export function letsNodesAct({ kind }: Action): boolean {
  return LETS_NODES_ACT.has(kind);
}

/** Statements that stop a node or take entries from it, with no tick in between. */
const TAKES_AWAY: readonly Action['kind'][] = ['crash', 'shutDown', 'wipe', 'compact'];

/** Whether an action tests a watch by itself, as `crash followers` tests `never 3.state is down`. */
export function testsAtOnce({ kind }: Action, watch: Action): boolean {
  return (
    TAKES_AWAY.includes(kind) &&
    wantedValuesOf(watch).some(([predicate, wanted]) => isAboutSurvival(predicate, wanted))
  );
}

/** Whether a predicate asks which nodes run, or that nodes keep a command. */
function isAboutSurvival(predicate: Predicate, wanted: boolean): boolean {
  const asked = 'which' in predicate ? predicate.which : predicate;
  if (asked === null) return false;
  if ('command' in asked) return wanted === (asked.not === null);
  const value = 'right' in asked ? asked.right : 'group' in asked ? asked.group : asked;
  const word = 'state' in value ? value.state : value;
  return 'text' in word && /^(?:down|up|running)$/i.test(word.text);
}

/** Each predicate of an assertion, with the value that helps the assertion to pass. */
export function wantedValuesOf(action: Action): readonly (readonly [Predicate, boolean])[] {
  const below = (condition: Condition, wanted: boolean): (readonly [Predicate, boolean])[] => {
    if ('terms' in condition) return condition.terms.flatMap((term) => below(term, wanted));
    return 'term' in condition ? below(condition.term, !wanted) : [[condition, wanted]];
  };
  return 'condition' in action ? below(action.condition, action.kind !== 'never') : [];
}
