// The errors by which stores say that a key does not exist. Such an error is a result: the key was nil.

import { type ParsedValue, normalizedName, keywordOrStringOf } from './form.ts';

const MISSING_KEY_ERROR = /^(?:err)?(?:nokey|nosuchkey|(?:key)?notfound|keydoesnotexist)$/;

/**
 * Whether an error means "no such key". It may be a word, or a list such as Maelstrom's
 * `[:key-does-not-exist "text"]`.
 */
export function isMissingKey(error: ParsedValue | undefined): boolean {
  const word = keywordOrStringOf(error?.kind === 'list' ? error.items.at(0) : error);
  return MISSING_KEY_ERROR.test(normalizedName(word ?? '').replaceAll(' ', ''));
}
