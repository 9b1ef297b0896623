// The errors by which stores say that a key does not exist. Such an error is a result: the key was nil.

import { type Form, plainName, wordOf } from './form.ts';

const NO_KEY = /^(?:err)?(?:nokey|nosuchkey|(?:key)?notfound|keydoesnotexist)$/;

/**
 * Whether an error means "no such key". It may be a word, or a list such as Maelstrom's
 * `[:key-does-not-exist "text"]`.
 */
export function isMissingKey(error: Form | undefined): boolean {
  const word = wordOf(error?.kind === 'list' ? error.items.at(0) : error);
  return NO_KEY.test(plainName(word ?? '').replaceAll(' ', ''));
}
