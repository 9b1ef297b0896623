// Predicates that count nodes: `one leader`, `2 followers`, `at least 3 nodes have committed foo`.

import {
  isReported,
  type SimulatedHost,
  whereIsCommand,
  whyLeading,
  explainMembership,
  explainNodeState,
} from '../../sim/index.ts';
import { committedMembers, countsAsMember, nodesInRole } from '../scope/roles.ts';
import { nodesOf, numberOf, type Scope, textOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { nearest } from '../syntax/diagnostics.ts';
import {
  either,
  type FieldsOf,
  flag,
  oneOf,
  optional,
  type SyntaxPart,
  asSharedRule,
} from '../syntax/parts.ts';
import { count as number, name, set } from '../syntax/values.ts';
import { COUNTED_PLURALS, COUNTED_ROLES, STATES } from '../words/vocabulary.ts';
import { syntaxAfterHas } from './has.ts';
import { hasCommandAtStage } from './has-command.ts';
import { unanimousResult, negatedIf, type Truth } from './truth.ts';
import { EXPLAINED_NODES_MAX } from './paths.ts';
import { namesOf } from '../scope/node-names.ts';
import { comparisonHolds } from './readings.ts';
import { predicate, type PredicateKind } from './predicate-kind.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { type Bound, bound, isWithin } from './bounds.ts';
import { compare } from './compare.ts';
import { about, holdsOn, type NodeComparison, nodeComparison } from './each-node.ts';

const NOUNS = [...new Set([...COUNTED_ROLES, ...COUNTED_PLURALS])];
const STATE_WORDS = [...STATES, 'up', 'running', 'paused', 'leaders', 'followers', 'candidates'];

const amount = number('the number of nodes', 0, ({ nodes }) => nodes);
const which = asSharedRule(
  optional(
    either({
      in: ['in', { nodes: set }],
      with: ['have/has', { each: nodeComparison }],
      have: ['have/has', ...syntaxAfterHas],
      are: ['are/is', { not: flag('not') }, { state: name('STATE', 'state', STATE_WORDS) }],
    }),
  ),
);
const countedNounSyntax = [{ role: name('ROLES', 'role', NOUNS) }, { which }] as const;
type CountFields = FieldsOf<typeof countedNounSyntax>;

const countReporting: Pick<PredicateKind<CountFields>, 'observe' | 'explain'> = {
  observe: (predicate, scope, marks) => [
    countSentence(predicate, scope),
    ...comparisonOf(predicate, scope).flatMap((each) => compare.observe(each, scope, marks)),
  ],
  explain(predicate, scope, value) {
    const { world } = scope;
    const [each] = comparisonOf(predicate, scope);
    if (each !== undefined) return compare.explain(each, scope, value);
    if (predicate.which?.kind === 'have')
      return {
        facts: whereIsCommand(world, textOf(predicate.which.command, scope)),
        cause: 'replication',
      };
    if (predicate.which === null && ['voter', 'learner'].includes(singular(predicate.role.text)))
      return { facts: explainMembership(world), cause: 'replication' };
    const leader = world.leader();
    const hosts =
      singular(predicate.role.text) === 'node'
        ? world.nodes.filter(({ isLive }) => !isLive)
        : nodesMatchingCount(predicate, scope);
    const facts = hosts
      .slice(0, EXPLAINED_NODES_MAX)
      .flatMap(({ id }) => explainNodeState(world, id, 'role'));
    return {
      facts: leader === undefined ? facts : [...facts, whyLeading(world, leader)],
      cause: 'elections',
    };
  },
};

/** The predicates with `one` or `no`, such as `one leader`. */
export const count = predicate({
  ...countReporting,
  syntax: [{ count: oneOf('one', 'no') }, { role: name('ROLE', 'role', NOUNS) }, { which }],
  also: {
    'COUNT MACHINES has/have/see~ STORED =/==/is ITEM': rejectWithChoices(
      'a key is a part of `stateMachine`',
      { 'COUNT nodes have stateMachine.STORED = ITEM': '' },
    ),

    '[there is | cluster has | we have] (exactly/only one | [a] single) [stable] leader [exists | [is | has been] elected | emerges]':
      'exactly one leader',
    '[there is | cluster has | we have] [a/an/any/some | one] [stable] leader [exists | [is | has been] elected | emerges] | [an/leader] election [complete~/finish~] | state/role is leader':
      'one leader',
    '([there is | cluster has] no leader [exists | [is] elected] | leader is/== none/nobody/null | nobody is leader | nobody leads | leaderless | no node is leader)':
      'no leader',
    '[there is] ([a/one] new/different | another) leader [exists | [is | has been] elected | emerges] | leader change~/changed | leader has changed | one/a leader among others/rest':
      'old-leader not in leader and leader hears a quorum',
    '[there is] no new leader [[is] elected] | leader (is unchanged | does not change)':
      'not (old-leader not in leader and leader hears a quorum)',
    '[there is/are | cluster has] COUNT WORD [exist~]': ({ COUNT, WORD }) =>
      /^nodes?$/i.test(WORD) ? undefined : `${COUNT} ${WORD}`,
    'cluster has COUNT nodes/members | cluster [.] size BE COUNT': ({ COUNT, BE }) =>
      BE === 'is not' ? `not ${COUNT} voters` : `${COUNT} voters`,
    "(WORD | count/number [of] WORD | count '(' WORD ')' | WORD [.] count) [is/=/==] COUNT": ({
      WORD,
      COUNT,
    }) => (/^leader$/i.test(WORD) ? undefined : `${COUNT} ${WORD}`),
    'COUNT COUNTED BE [a] STATE': ({ COUNT, COUNTED, BE, STATE }) =>
      `${COUNT} ${COUNTED} are ${BE === 'is' ? '' : 'not'} ${STATE}`,
    'COUNT COUNTED [is/are] up/alive': 'COUNT COUNTED are up',
    'COUNT COUNTED [is/are] running': 'COUNT COUNTED are running',
    'COUNT COUNTED has/have [STAGE] COMMAND': 'COUNT COUNTED have STAGE COMMAND',
    'COMMAND [is/was/gets | has been] STAGE': 'at least 1 node has STAGE COMMAND',
    'COMMAND (is/was not | is never) STAGE': 'no node has STAGE COMMAND',
    '(one | a [new]) leader in/among/from/of SET': 'one leader in SET',
    'no leader in/among/on SET': 'no leader in SET',
    'one leader in term NUMBER': 'one leader and leader.term is NUMBER',
    'COUNT MACHINES in cluster/config/configuration': 'COUNT voters',
  },
  holds(predicate, { scope }) {
    const wanted = predicate.count === 'no' ? 0 : 1;
    if (wanted === 0 || singular(predicate.role.text) !== 'leader')
      return countFits(predicate, scope, (nodes) => nodes === wanted);
    const hosts = nodesMatchingCount(predicate, scope);
    if (scope.widenedRole === 'one leader' && predicate.which === null) return hosts.length === 1;
    // Only leaders of the highest term count: an older one has not yet noticed that it was replaced.
    const highest = Math.max(...hosts.map(({ core }) => core?.currentTerm ?? 0));
    return hosts.filter(({ core }) => core?.currentTerm === highest).length === 1;
  },
});

/**
 * The count in `2 followers`. The next word tells it apart from the node id in `2 has foo`. A misspelt noun
 * also matches, so that validation can suggest the right spelling.
 */
const leadingCount: SyntaxPart<Operand> = {
  ...amount,
  isMeantBy: ({ image }) =>
    image.length > 3 && !/^follows?$/i.test(image) && nearest(image, NOUNS) !== undefined,
};

/** The predicate with an exact count, such as `2 followers`. */
export const numbered = predicate({
  ...countReporting,
  syntax: [{ amount: leadingCount }, ...countedNounSyntax],
  holds: (predicate, { scope }) =>
    countFits(predicate, scope, (nodes) => nodes === numberOf(predicate.amount, scope)),
});

/** The predicate with a bound, such as `at least 3 nodes`. */
export const bounded = predicate({
  ...countReporting,
  syntax: [
    { bound },
    { limit: asSharedRule(either({ one: ['one'], number: [{ amount }] })) },
    ...countedNounSyntax,
  ],
  holds(predicate, { scope }) {
    return countFits(predicate, scope, (nodes) => satisfiesCountBound(nodes, predicate, scope));
  },
});

interface CountBound {
  readonly bound: Bound;
  readonly limit: { readonly kind: 'one' } | { readonly kind: 'number'; readonly amount: Operand };
}

/** Whether a number of nodes meets a bound such as `at least 3`. */
export function satisfiesCountBound(
  nodes: number,
  { bound, limit }: CountBound,
  scope: Scope,
): boolean {
  return isWithin(nodes, bound, limit.kind === 'one' ? 1 : numberOf(limit.amount, scope));
}

function singular(noun: string): string {
  const lower = noun.toLowerCase();
  return lower.endsWith('s') ? lower.slice(0, -1) : lower;
}

/**
 * Whether the number of matching nodes satisfies `fits`. Unknown if nodes with an unknown result could tip
 * it.
 */
function countFits(predicate: CountFields, scope: Scope, fits: (nodes: number) => boolean): Truth {
  const results = nodesOfCountedNoun(predicate, scope).map(countClauseTest(predicate, scope));
  const least = results.filter((result) => result === true).length;
  const unknown = results.filter((result) => result === undefined);
  return unanimousResult([fits(least), ...unknown.map((_, at) => fits(least + at + 1))]);
}

/** The nodes that definitely match the noun and its `in`, `have` or `are` clause. */
function nodesMatchingCount(predicate: CountFields, scope: Scope): readonly SimulatedHost[] {
  return nodesOfCountedNoun(predicate, scope).filter(countClauseTest(predicate, scope));
}

/** Returns the test of one node against the predicate's `in`, `have` or `are` clause. */
function countClauseTest({ which }: CountFields, scope: Scope): (host: SimulatedHost) => Truth {
  if (which === null) return () => true;
  switch (which.kind) {
    case 'in': {
      const ids = nodesOf(which.nodes, scope);
      return ({ id }) => ids.includes(id);
    }
    case 'with':
      return ({ id }) => holdsOn(id, which.each, scope);
    case 'have': {
      const command = textOf(which.command, scope);
      return (host) =>
        negatedIf(which.not !== null, hasCommandAtStage(scope, host, command, which.stage));
    }
    case 'are':
      return (host) => isNodeInState(singular(which.state.text), host) !== which.not;
  }
}

/**
 * The nodes that the counted noun selects. `nodes` excludes those that are down, unless `have` or `are`
 * follows.
 */
function nodesOfCountedNoun({ role, which }: CountFields, scope: Scope): readonly SimulatedHost[] {
  const { world } = scope;
  const noun = singular(role.text);
  if (noun === 'voter' || noun === 'learner') return committedMembers(world)[`${noun}s`];
  if (noun === 'leader') return world.nodes.filter(({ core }) => core?.role.kind === 'leader');
  if (noun !== 'node') return nodesInRole(noun, world);
  const isAny = which !== null && which.kind !== 'in';
  return world.nodes.filter(({ core, life }) =>
    isAny ? life.condition !== 'absent' : core !== null,
  );
}

/** The comparison after `have`, asked of the counted nodes. Empty without one, or without such nodes. */
function comparisonOf(predicate: CountFields, scope: Scope): readonly NodeComparison[] {
  if (predicate.which?.kind !== 'with') return [];
  const ids = nodesOfCountedNoun(predicate, scope).map(({ id }) => id);
  return ids.length === 0 ? [] : [about(ids, predicate.which.each)];
}

function isNodeInState(state: string, host: SimulatedHost): boolean {
  if (state === 'up') return host.core !== null;
  if (state === 'running') return host.isLive;
  if (state === 'paused') return host.life.pausedSince >= 0;
  return comparisonHolds('role', host.state, 'is', state);
}

function countSentence(predicate: CountFields, scope: Scope): string {
  const hosts = nodesMatchingCount(predicate, scope);
  const noun = singular(predicate.role.text);
  if (predicate.which !== null) {
    const names = hosts.length === 0 ? '' : `: ${namesOf(hosts.map(({ id }) => id))}`;
    const all = nodesOfCountedNoun(predicate, scope).length;
    const test = countClauseTest(predicate, scope);
    const unknown = nodesOfCountedNoun(predicate, scope).filter((host) => test(host) === undefined);
    const rest =
      unknown.length === 0 ? '' : `, and unknown for ${namesOf(unknown.map(({ id }) => id))}`;
    return `that is true of ${hosts.length} of ${all} ${noun}${all === 1 ? '' : 's'}${names}${rest}`;
  }
  const role = noun === 'node' ? 'running node' : noun;
  if (hosts.length === 0) return `there is no ${role}`;
  const hasStatus = isReported(scope.world.raft.about, 'status');
  const marksRemoved = noun === 'leader';
  const names = hosts.map((host) => {
    const { name, core, disk, hasOpaqueDisk } = host;
    if (!hasStatus || (core === null && hasOpaqueDisk)) return name;
    const mark = marksRemoved && !countsAsMember(host, scope.world) ? ' (no member)' : '';
    return `${name} in term ${core?.currentTerm ?? disk.term}${mark}`;
  });
  return hosts.length === 1
    ? `the only ${role} is ${names.join('')}`
    : `there are ${hosts.length} ${role}s: ${names.join(', ')}`;
}
