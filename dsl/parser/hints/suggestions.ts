// Turns the advice for a line whose intent is known into suggestions that are valid in its place.

import type { IToken } from 'chevrotain';
import { lineText } from '../standard/parser.ts';
import { Colon } from '../../syntax/tokens.ts';
import type { PhraseReading, WordingContext } from '../wordings/matcher.ts';
import { rejectAsInexpressible, rejectWithChoices } from '../../syntax/wording.ts';
import { adviceFor } from './intents.ts';

/** The lines that do what an invalid line asks for. `next` is the first unused node id. */
export function suggestionsFor(
  tokens: readonly IToken[],
  next: number,
  context: WordingContext,
): readonly PhraseReading[] {
  const colon = tokens.findIndex(({ tokenType }) => tokenType === Colon) + 1;
  const advice = adviceFor(lineText(tokens.slice(colon)), next);
  if (advice === undefined) return [];
  if (typeof advice === 'string') {
    const question = rejectAsInexpressible('this is not a statement', advice, '');
    return [{ end: 0, text: '', doubt: { question, remark: '' } }];
  }
  const question = rejectWithChoices('the language has other words for this', advice);
  const trigger = colon === 0 ? '' : `${lineText(tokens.slice(0, colon))} `;
  return Object.entries(advice)
    .filter(([text]) => trigger === '' || !text.includes('\n'))
    .map(([text, remark]) => ({ end: 0, text: trigger + text, doubt: { question, remark } }))
    .filter(({ text }) => context.standard(text) !== undefined);
}
