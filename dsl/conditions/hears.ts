// `leader hears a quorum`. The simulator answers from the messages it has delivered, so this works for any implementation.
// Source: thesis section 6.2.

import { hasMajority, mayVote, type SimulatedHost, type World } from '../../sim/index.ts';
import { nodesOf } from '../scope/scope.ts';
import { oneOf } from '../syntax/parts.ts';
import { selector } from '../syntax/values.ts';
import { namesLeader, whileAbsent } from './absence.ts';
import { namesOf, noMatchSentence } from '../scope/node-names.ts';
import { predicate } from './predicate-kind.ts';

export const hears = predicate({
  syntax: [{ selector }, 'hears from?', { article: oneOf('a', 'no') }, 'quorum/majority'],
  also: {
    'SUBJECT hear~/has/see~/reach~ [from] [a/its] quorum/majority': 'SUBJECT hears a quorum',
    'SUBJECT (has no | [has] lost [its] | loses [its]) quorum/majority': 'SUBJECT hears no quorum',
    'one/a leader in/among/on majority [side/partition]': 'leader hears a quorum',
  },
  check: ({ selector }, by) => by.nodesIn(selector),
  holds({ selector, article }, question) {
    const { scope, every } = question;
    const { world } = scope;
    const ids = nodesOf(selector, scope);
    if (ids.length === 0)
      return whileAbsent(question, article === 'a' && namesLeader(selector, scope));
    const fits = (id: number): boolean => hearsQuorum(world.node(id), world) === (article === 'a');
    return every ? ids.every(fits) : ids.some(fits);
  },
  observe({ selector }, scope) {
    const ids = nodesOf(selector, scope);
    if (ids.length === 0) return [noMatchSentence(selector, scope)];
    return ids.map((id) => hearingSentence(scope.world.node(id), scope.world));
  },
  explain: () => ({ facts: [], cause: 'replication' }),
});

function hearsQuorum(host: SimulatedHost, world: World): boolean {
  const { core, isLive } = host;
  if (!isLive || core?.role.kind !== 'leader') return false;
  return hasMajority(core.configuration, (id) => id === host.id || isHeard(id, host, world));
}

/** Whether a node has answered a leader within the shortest election timeout, and still can. */
function isHeard(id: number, leader: SimulatedHost, world: World): boolean {
  const at = leader.transport.answeredAt[id];
  if (at === undefined || world.now - at >= leader.options.electionTimeoutTicksMin) return false;
  return world.node(id).isLive && !world.network.isCut(id, leader.id);
}

function hearingSentence(host: SimulatedHost, world: World): string {
  const { core, name, isLive } = host;
  if (core?.role.kind !== 'leader') return `${name} is not a leader`;
  if (!isLive) return `${name} is paused`;
  const others = world.nodes
    .map(({ id }) => id)
    .filter((id) => id !== host.id && mayVote(core.configuration, id));
  const heard = others.filter((id) => isHeard(id, host, world));
  const silent = others.filter((id) => !heard.includes(id));
  if (heard.length === 0) return `${name} hears no other voter`;
  return `${name} hears ${namesOf(heard)}${silent.length === 0 ? '' : `, but not ${namesOf(silent)}`}`;
}
