// `0 has committed foo`, `quorum of {0 1 2} has foo`

import { type Entry, majorityOf } from '../../core/index.ts';
import { whereIsCommand, commandText, whyNode, type Server, type World } from '../../sim/index.ts';
import { nodesOf, type Scope, textOf } from '../run/scope.ts';
import { beforeValue, type FieldsOf, oneOf, phrase } from '../syntax/parts.ts';
import { selector, value } from '../syntax/values.ts';
import { namesOf, NODES_EXPLAINED, noMatchSentence } from './paths.ts';
import { entriesOf } from './properties.ts';
import { predicate } from './predicate-kind.ts';
import { unclear } from '../syntax/wordings/wording.ts';

/** What follows `has`. */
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
  holds(predicate, { scope, every, withoutNodes }) {
    const { ids, owners } = ownersOf(predicate, scope);
    if (ids.length === 0) return withoutNodes;
    const count = predicate.not === null ? owners.length : ids.length - owners.length;
    return every ? count === ids.length : count > 0;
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
  holds(predicate, { scope, withoutNodes }) {
    const { ids, owners } = ownersOf(predicate, scope);
    if (ids.length === 0) return withoutNodes;
    return owners.length >= majorityOf(ids) === (predicate.not === null);
  },
});

/** The selected nodes, and those that have the command in their logs, or have committed or applied it. */
function ownersOf({ selector, command, stage }: Possession, scope: Scope) {
  const ids = nodesOf(selector, scope);
  const text = textOf(command, scope);
  return {
    ids,
    owners: ids.filter((id) => possesses(scope.world, scope.world.node(id), text, stage)),
  };
}

/** Whether a node has a command in its log. At a stage, its snapshot counts too. */
export function possesses(
  world: World,
  server: Server,
  text: string,
  stage: Possession['stage'],
): boolean {
  const applied = world.checks.commands?.all.slice(0, server.core?.lastApplied ?? 0);
  if (applied !== undefined)
    return applied.some(({ entry }) => commandText(entry.command) === text);
  const limit = stage === null ? Infinity : lastIndexAt(stage, server, world);
  const isIt = (entry: Entry | undefined): boolean =>
    entry?.kind === 'command' && entry.index <= limit && commandText(entry.command) === text;
  if (entriesOf(server).some(isIt)) return true;
  const { committed, seen, generation } = world.checker;
  if (stage === null || server.generation !== generation) return false;
  const covered = Math.min(server.core?.log.baseIndex ?? 0, committed.length - 1);
  for (let index = covered; index > 0; index -= 1) {
    if (isIt(seen.at(index, committed.term[index])?.entry)) return true;
  }
  return false;
}

function lastIndexAt(
  stage: NonNullable<Possession['stage']>,
  { id, core }: Server,
  world: World,
): number {
  if (stage !== 'acknowledged')
    return (stage === 'committed' ? core?.commitIndex : core?.lastApplied) ?? 0;
  const leader = world.leader();
  return leader === undefined ? 0 : world.evidence.acknowledged(leader.core, id);
}

function hasSentence(predicate: Possession, scope: Scope): string {
  const { ids, owners } = ownersOf(predicate, scope);
  if (ids.length === 0) return noMatchSentence(predicate.selector, scope);
  const others = ids.filter((id) => !owners.includes(id));
  const what = `${predicate.stage === null ? '' : `${predicate.stage} `}${textOf(predicate.command, scope)}`;
  const parts: string[] = [];
  if (owners.length > 0) parts.push(`${namesOf(owners)} ${haveWord(owners)} ${what}`);
  if (others.length > 0) parts.push(`${namesOf(others)} ${haveWord(others)} not ${what}`);
  return parts.join(', ');
}

function haveWord(ids: readonly number[]): string {
  return ids.length === 1 ? 'has' : 'have';
}
