// Words with a meaning of their own: nodes, messages, events and errors.

import { CORE_EVENT_KINDS, ROLE_KINDS } from '../../core/index.ts';
import { HOST_EVENT_KINDS, PACKET_KINDS } from '../../sim/index.ts';

/** Words that select nodes. */
export const SELECTOR_WORDS: readonly string[] = [
  ...['leader', 'all', 'followers', 'candidates', 'voters', 'learners'],
  ...['running', 'crashed', 'old-leader'],
];

/** Singular words, with the words for all such nodes. */
export const SELECTOR_ALIASES: ReadonlyMap<string, string> = new Map([
  ['follower', 'followers'],
  ['candidate', 'candidates'],
  ['voter', 'voters'],
  ['learner', 'learners'],
]);

/** Words that pick so many nodes of a role, each at that number minus one. */
export const FEW_WORDS: readonly string[] = ['a', 'two', 'three', 'four'];

/** What `a follower` or `two followers` picks, in lower case; undefined for other words. */
export function fewOf(
  words: string,
): { readonly count: number; readonly role: string } | undefined {
  const [few, noun = ''] = words.split(' ');
  const count = FEW_WORDS.indexOf(few) + 1;
  const role = count === 1 ? noun : noun.replace(/s$/, '');
  const plural = SELECTOR_ALIASES.get(role);
  return count === 0 || plural === undefined ? undefined : { count, role: plural };
}

/** What `state` can be. */
export const STATES: readonly string[] = [
  ...ROLE_KINDS,
  ...['down', 'wiped', 'corrupt', 'fenced', 'absent'],
];

/** What can be counted, in the singular. */
export const COUNTED_ROLES: readonly string[] = [...ROLE_KINDS, 'node', 'voter', 'learner'];

/** The same in the plural. */
export const COUNTED_PLURALS: readonly string[] = COUNTED_ROLES.map((role) =>
  role === 'read-only' ? role : `${role}s`,
);

/** Numbers as words, each at its own index. */
export const NUMBER_WORDS: readonly string[] =
  'zero one two three four five six seven eight nine ten'.split(' ');

/** Kinds of messages. */
export const MESSAGES: readonly string[] = PACKET_KINDS;

/** Events that can be waited for. */
export const EVENTS: readonly string[] = [...HOST_EVENT_KINDS, ...CORE_EVENT_KINDS];

/** How a request can fail. */
export const REQUEST_ERRORS: readonly string[] = [
  ...['not-leader', 'cas-mismatch', 'timed-out', 'superseded', 'session-expired'],
  ...['transfer-in-progress', 'change-in-progress', 'not-caught-up', 'no-voters', 'no-change'],
  ...['more-than-one', 'no-commit-in-term', 'not-a-voter', 'leads-already', 'refused'],
];

/** The words for the value of a key that was never written. */
export const NOTHING: readonly string[] = ['nothing', 'nil'];

/** What `votedFor` and `leader` are without a node. */
export const NOBODY_WORDS: readonly string[] = ['nobody', 'none'];

/** The number of the client that `c1` names; undefined for anything else. */
export function clientIndex(text: string): number | undefined {
  const match = /^c([0-9]{1,3})$/i.exec(text);
  return match?.[1] === undefined ? undefined : Number(match[1]);
}

/** The index that `0`, `n0` or `N0` names; undefined for anything else. */
export function nodeIndex(text: string): number | undefined {
  const match = /^n?([0-9]{1,9})$/i.exec(text);
  return match?.[1] === undefined ? undefined : Number(match[1]);
}
