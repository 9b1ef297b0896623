// Predicates on which nodes have a command: `0 has committed foo`, `quorum of {0 1 2} has foo`.

import { type Configuration, configurationOf } from '../../core/index.ts';
import { hasMajority, newestConfiguration, whereIsCommand, whyNode } from '../../sim/index.ts';
import { editionOf, nodesOf, type Scope, textOf } from '../run/scope.ts';
import { operandText, resolved } from '../syntax/operands.ts';
import { beforeValue, type FieldsOf, oneOf, phrase } from '../syntax/parts.ts';
import { selector, value } from '../syntax/values.ts';
import { namesOf, NODES_EXPLAINED, noMatchSentence } from './paths.ts';
import { possesses } from './possession.ts';
import { agreed, combined, negatedIf, type Truth } from './truth.ts';
import { predicate } from './predicate-kind.ts';
import { unclear } from '../syntax/wordings/wording.ts';

/** The syntax after `has`, as in `has not committed foo`. */
export const possessed = [
  { not: beforeValue(phrase('not')) },
  { stage: beforeValue(oneOf('committed', 'applied', 'acknowledged')) },
  { command: value },
] as const;
const possession = [{ selector }, 'has/have', ...possessed] as const;
type Possession = FieldsOf<typeof possession>;

export const has = predicate({
  syntax: possession,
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
      negatedIf(predicate.not !== null, isOwner(id, predicate, scope)),
    );
    return results.length === 0 ? question.withoutValues : combined(results, question);
  },
  observe: (predicate, scope) => [hasSentence(predicate, scope)],
  explain({ command, selector }, scope) {
    const { world } = scope;
    const down = nodesOf(selector, scope)
      .slice(0, NODES_EXPLAINED)
      .filter((id) => world.node(id).core === null);
    const facts = whereIsCommand(world, textOf(command, scope));
    const reasons = down.flatMap((id) => whyNode(world, id, 'log'));
    return { facts: [...facts, ...reasons], cause: 'replication' };
  },
});

export const quorum = predicate({
  ...has,
  syntax: ['quorum of', ...possession],
  also: {
    '[a] quorum/majority [of MACHINES] has/have/see~ STORED =/==/is ITEM | STORED =/==/is ITEM on [a] quorum/majority [of MACHINES]':
      unclear('nodes are counted by their commands, and not by their keys', {
        'quorum of voters has applied "STORED = ITEM"': 'if no later write has changed it',
      }),

    '[a] quorum/majority [of MACHINES] HAVE [STAGE] COMMAND': 'quorum of voters HAVE STAGE COMMAND',
  },
  holds(predicate, { scope, withoutValues }) {
    const configurations = electorateOf(predicate, scope);
    if (configurations[0].voters.length === 0) return withoutValues;
    const hasQuorum = (ifUnknown: boolean): boolean =>
      configurations.every((configuration) =>
        hasMajority(configuration, (id) => isOwner(id, predicate, scope) ?? ifUnknown),
      );
    return negatedIf(predicate.not !== null, agreed([hasQuorum(false), hasQuorum(true)]));
  },
  observe(predicate, scope) {
    const halves = electorateOf(predicate, scope)
      .flatMap(({ outgoing, voters }) => [outgoing, voters])
      .flatMap((ids) => (ids.length === 0 ? [] : `{${ids.join(' ')}}`));
    const isPlain = halves.join() === `{${nodesOf(predicate.selector, scope).join(' ')}}`;
    const needed = `a quorum is a majority of ${[...new Set(halves)].join(' and of ')}`;
    return [hasSentence(predicate, scope), ...(isPlain || halves.length === 0 ? [] : [needed])];
  },
});

/**
 * The configurations in each of which `quorum of` needs a majority. For `voters` or `all`, these are the
 * committed configuration and an uncommitted joint one that follows it. Otherwise, the selected nodes are the
 * voters.
 */
function electorateOf({ selector }: Possession, scope: Scope): readonly Configuration[] {
  const { world, variables } = scope;
  const isCluster = /^(?:voters|all)$/i.test(operandText(resolved(selector, variables)));
  if (!isCluster || editionOf(scope).countsJointQuorums !== true)
    return [configurationOf(nodesOf(selector, scope))];
  const { configuration } = world.checker.committedConfiguration;
  const inUse = world.currentLeader()?.core.configuration ?? newestConfiguration(world);
  const isJointSuccessor = inUse.outgoing.join() === configuration.voters.join();
  return isJointSuccessor ? [configuration, inUse] : [configuration];
}

function isOwner(id: number, { command, stage }: Possession, scope: Scope): Truth {
  return possesses(scope, scope.world.node(id), textOf(command, scope), stage);
}

function hasSentence(predicate: Possession, scope: Scope): string {
  const { selector, stage, command } = predicate;
  const ids = nodesOf(selector, scope);
  if (ids.length === 0) return noMatchSentence(selector, scope);
  const [owners, others, unknown] = [true, false, undefined].map((truth) =>
    ids.filter((id) => isOwner(id, predicate, scope) === truth),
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
