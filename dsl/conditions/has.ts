// Predicates on which nodes have a command: `0 has committed foo`, `quorum of {0 1 2} has foo`.

import { type Configuration, configurationOf } from '../../core/index.ts';
import {
  hasMajority,
  newestConfiguration,
  whereIsCommand,
  explainNodeState,
} from '../../sim/index.ts';
import { nodesOf, type Scope, textOf } from '../scope/scope.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { optionalBeforeValue, type FieldsOf, oneOf, phrase } from '../syntax/parts.ts';
import { selector, value } from '../syntax/values.ts';
import { EXPLAINED_NODES_MAX } from './paths.ts';
import { namesOf, noMatchSentence } from '../scope/node-names.ts';
import { hasCommandAtStage } from './has-command.ts';
import { unanimousResult, combineTruths, negatedIf, type Truth } from './truth.ts';
import { predicate } from './predicate-kind.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { compare } from './compare.ts';
import { holdsOn, nodeComparison } from './each-node.ts';

/** The syntax after `has`, as in `has not committed foo`. */
export const syntaxAfterHas = [
  { not: optionalBeforeValue(phrase('not')) },
  { stage: optionalBeforeValue(oneOf('committed', 'applied', 'acknowledged')) },
  { command: value },
] as const;
const hasPredicateSyntax = [{ selector }, 'has/have', ...syntaxAfterHas] as const;
type HasPredicateFields = FieldsOf<typeof hasPredicateSyntax>;

export const has = predicate({
  syntax: hasPredicateSyntax,
  also: {
    'SUBJECT HAVE STAGE COMMAND | SUBJECT [OF] log HAVE COMMAND | SUBJECT HAVE COMMAND in [its/their] log~':
      'SUBJECT HAVE STAGE COMMAND',
    'SUBJECT HAVE COMMAND': ({ SUBJECT, HAVE, COMMAND }) =>
      / = |^(?:quorum|majority|leader|snapshot)$/i.test(COMMAND)
        ? undefined
        : `${SUBJECT} ${HAVE} ${COMMAND}`,
    'SUBJECT STAGE COMMAND | COMMAND [is/was | has been] STAGE on/at/by SUBJECT':
      'SUBJECT has STAGE COMMAND',
    'COMMAND is replicated to/on SUBJECT': 'SUBJECT has COMMAND',
  },
  check: ({ selector }, by) => by.nodesIn(selector),
  holds(predicate, question) {
    const { scope } = question;
    const results = nodesOf(predicate.selector, scope).map((id) =>
      negatedIf(predicate.not !== null, nodeHasNamedCommand(id, predicate, scope)),
    );
    return results.length === 0 ? undefined : combineTruths(results, question);
  },
  observe: (predicate, scope) => [describeWhoHasCommand(predicate, scope)],
  explain({ command, selector }, scope) {
    const { world } = scope;
    const down = nodesOf(selector, scope)
      .slice(0, EXPLAINED_NODES_MAX)
      .filter((id) => world.node(id).core === null);
    const facts = whereIsCommand(world, textOf(command, scope));
    const reasons = down.flatMap((id) => explainNodeState(world, id, 'log'));
    return { facts: [...facts, ...reasons], cause: 'replication' };
  },
});

export const quorum = predicate({
  ...has,
  syntax: ['quorum of', ...hasPredicateSyntax],
  also: {
    '[a] quorum/majority [of MACHINES] has/have/see~ STORED =/==/is ITEM | STORED =/==/is ITEM on [a] quorum/majority [of MACHINES]':
      rejectWithChoices('a key is a part of `stateMachine`', {
        'quorum of voters has stateMachine.STORED = ITEM': '',
      }),

    '[a] quorum/majority [of MACHINES] HAVE [STAGE] COMMAND': 'quorum of voters HAVE STAGE COMMAND',
  },
  holds(predicate, { scope }) {
    const truth = holdsOnQuorum(predicate, scope, (id) =>
      nodeHasNamedCommand(id, predicate, scope),
    );
    return negatedIf(predicate.not !== null, truth);
  },
  observe: (predicate, scope) => [
    describeWhoHasCommand(predicate, scope),
    ...describeQuorum(predicate, scope),
  ],
});

/** The predicate on a property of a majority, such as `quorum of voters has config {0 1 2 3}`. */
export const quorumWith = predicate({
  syntax: ['quorum of', { selector }, 'has/have', { each: nodeComparison }],
  check: ({ selector }, by) => by.nodesIn(selector),
  holds: (predicate, { scope }) =>
    holdsOnQuorum(predicate, scope, (id) => holdsOn(id, predicate.each, scope)),
  observe: (predicate, scope, marks) => [
    ...compare.observe({ ...predicate.each, selector: predicate.selector }, scope, marks),
    ...describeQuorum(predicate, scope),
  ],
  explain: ({ each, selector }, scope, value) =>
    compare.explain({ ...each, selector }, scope, value),
});

type QuorumFields = Pick<HasPredicateFields, 'selector'>;

function holdsOnQuorum(predicate: QuorumFields, scope: Scope, test: (id: number) => Truth): Truth {
  const configurations = quorumConfigurations(predicate, scope);
  if (configurations[0].voters.length === 0) return undefined;
  const hasQuorum = (ifUnknown: boolean): boolean =>
    configurations.every((configuration) =>
      hasMajority(configuration, (id) => test(id) ?? ifUnknown),
    );
  return unanimousResult([hasQuorum(false), hasQuorum(true)]);
}

/** What a quorum is, unless that is a majority of the selected nodes. */
function describeQuorum(predicate: QuorumFields, scope: Scope): readonly string[] {
  const halves = quorumConfigurations(predicate, scope)
    .flatMap(({ outgoing, voters }) => [outgoing, voters])
    .flatMap((ids) => (ids.length === 0 ? [] : `{${ids.join(' ')}}`));
  const isPlain = halves.join() === `{${nodesOf(predicate.selector, scope).join(' ')}}`;
  if (isPlain || halves.length === 0) return [];
  return [`a quorum is a majority of ${[...new Set(halves)].join(' and of ')}`];
}

/**
 * The configurations in each of which `quorum of` needs a majority. For `voters` or `all`, these are the
 * committed configuration and an uncommitted joint one that follows it. Otherwise, the selected nodes are the
 * voters.
 */
function quorumConfigurations({ selector }: QuorumFields, scope: Scope): readonly Configuration[] {
  const { world, variables } = scope;
  const isCluster = /^(?:voters|all)$/i.test(
    operandText(withVariablesResolved(selector, variables)),
  );
  if (!isCluster) return [configurationOf(nodesOf(selector, scope))];
  const { configuration } = world.checker.committedConfiguration;
  const inUse = world.currentLeader()?.core.configuration ?? newestConfiguration(world);
  const isJointSuccessor = inUse.outgoing.join() === configuration.voters.join();
  return isJointSuccessor ? [configuration, inUse] : [configuration];
}

function nodeHasNamedCommand(
  id: number,
  { command, stage }: HasPredicateFields,
  scope: Scope,
): Truth {
  return hasCommandAtStage(scope, scope.world.node(id), textOf(command, scope), stage);
}

function describeWhoHasCommand(predicate: HasPredicateFields, scope: Scope): string {
  const { selector, stage, command } = predicate;
  const ids = nodesOf(selector, scope);
  if (ids.length === 0) return noMatchSentence(selector, scope);
  const [owners, others, unknown] = [true, false, undefined].map((truth) =>
    ids.filter((id) => nodeHasNamedCommand(id, predicate, scope) === truth),
  );
  const what = `${stage === null ? '' : `${stage} `}${textOf(command, scope)}`;
  const parts: string[] = [];
  if (owners.length > 0) parts.push(`${namesOf(owners)} ${haveWord(owners)} ${what}`);
  if (others.length > 0) parts.push(`${namesOf(others)} ${haveWord(others)} not ${what}`);
  if (unknown.length > 0)
    parts.push(`it is unknown whether ${namesOf(unknown)} ${haveWord(unknown)} ${what}`);
  return parts.join(', ');
}

function haveWord(ids: readonly number[]): string {
  return ids.length === 1 ? 'has' : 'have';
}
