// The built-in names of node selectors, states, messages, events and errors.

import { CORE_EVENT_KINDS, ROLE_KINDS } from '../../core/index.ts';
import { HOST_EVENT_KINDS, PACKET_KINDS } from '../../sim/index.ts';

/** Words that select nodes. */
export const SELECTOR_WORDS: readonly string[] = [
  'leader',
  'all',
  'followers',
  'candidates',
  'voters',
  'learners',
  'running',
  'crashed',
  'old-leader',
];

/** Maps a singular role to the selector for all nodes of that role. */
export const PLURAL_OF_ROLE: ReadonlyMap<string, string> = new Map([
  ['follower', 'followers'],
  ['candidate', 'candidates'],
  ['voter', 'voters'],
  ['learner', 'learners'],
]);

/** The count words in `a follower` or `two followers`. The word at index i selects i + 1 nodes. */
export const NODE_COUNT_WORDS: readonly string[] = ['a', 'two', 'three', 'four'];

/** Parses lower-case `a follower` or `two followers` into a count and a plural role. Undefined for other text. */
export function parseCountedRole(
  words: string,
): { readonly count: number; readonly role: string } | undefined {
  const [few, noun = ''] = words.split(' ');
  const count = NODE_COUNT_WORDS.indexOf(few) + 1;
  const role = count === 1 ? noun : noun.replace(/s$/, '');
  const plural = PLURAL_OF_ROLE.get(role);
  return count === 0 || plural === undefined ? undefined : { count, role: plural };
}

/** The values of a node's `state`: its Raft role, or the reason why it is not running. */
export const STATES: readonly string[] = [
  ...ROLE_KINDS,
  'down',
  'wiped',
  'corrupt',
  'fenced',
  'absent',
];

/** The nouns that a condition can count, as in `one leader`. */
export const COUNTED_ROLES: readonly string[] = [...ROLE_KINDS, 'node', 'voter', 'learner'];

/** The plurals of the nouns that a condition can count, as in `2 followers`. */
export const COUNTED_PLURALS: readonly string[] = COUNTED_ROLES.map((role) =>
  role === 'read-only' ? role : `${role}s`,
);

/** Numbers as words, each at its own index. */
export const NUMBER_WORDS: readonly string[] =
  'zero one two three four five six seven eight nine ten'.split(' ');

export const MESSAGE_KIND_WORDS: readonly string[] = PACKET_KINDS;

/** Events that can be waited for. */
export const EVENTS: readonly string[] = [...HOST_EVENT_KINDS, ...CORE_EVENT_KINDS];

/** The errors with which a request can fail, as `expect error` names them. */
export const REQUEST_ERRORS: readonly string[] = [
  'not-leader',
  'cas-mismatch',
  'mismatch',
  'timed-out',
  'superseded',
  'session-expired',
  'transfer-in-progress',
  'change-in-progress',
  'not-caught-up',
  'no-voters',
  'no-change',
  'more-than-one',
  'no-commit-in-term',
  'not-a-voter',
  'leads-already',
  'refused',
];

/** Whether a test names this error. The mismatch of a compare-and-set is a mismatch like that of a service. */
export function namesError(word: string, error: string | undefined): boolean {
  return word === error || (word.endsWith('mismatch') && error?.endsWith('mismatch') === true);
}

/** The words for the value of a key that was never written. */
export const UNSET_VALUE_WORDS: readonly string[] = ['nothing', 'nil'];

/** The words for "no node", as a value of `votedFor` or `leader`. */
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
