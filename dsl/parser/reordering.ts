// The options of a statement may come in any order. The grammar knows one, so a line that does not parse
// is tried with its options in the others.

import type { IToken } from 'chevrotain';
import { allForms, type UsageForm } from '../syntax/forms.ts';
import { lineText } from './standard/parser.ts';
import { candidatesFor } from './standard/read-statement.ts';
import { Colon } from '../syntax/tokens.ts';
import { MESSAGE_KIND_WORDS } from '../words/vocabulary.ts';

/** A line with more options is not reordered. No statement has that many. */
const OPTIONS_MAX = 7;

/** The line with its options in each other order, the nearest first. */
export function* reorderingsOf(tokens: readonly IToken[]): Generator<string> {
  const colon = tokens.findLastIndex(({ tokenType }) => tokenType === Colon) + 1;
  const trigger = colon === 0 ? '' : `${lineText(tokens.slice(0, colon))} `;
  const own = tokens.slice(colon);
  const words = own.map(({ image }) => image.toLowerCase());
  const openings = candidatesFor(words[0] ?? '').flatMap(({ form }) => openingsOf(form));
  const starts = [...words.keys()].filter(
    (at) =>
      at > 0 &&
      (openings.includes(words[at]) ||
        (/^\d/.test(words[at]) && openings.includes(`N ${words[at + 1]}`))),
  );
  if (starts.length < 2 || starts.length > OPTIONS_MAX) return;
  const head = lineText(own.slice(0, starts[0]));
  const options = starts.map((start, at) => lineText(own.slice(start, starts.at(at + 1))));
  for (const order of ordersOf(options)) yield `${trigger}${head} ${order.join(' ')}`;
}

/** The words that begin an option, or a clause that follows one, as `by` does in `delay next to 2 by 40`. */
function openingsOf(form: UsageForm): readonly string[] {
  const parts = flattened(form);
  return parts.flatMap((part, at) => {
    if (!isOptional(part) && !(at > 0 && isOptional(parts[at - 1]))) return [];
    return allForms(part).flatMap((text) => {
      const [opening] = /^(?:N [a-z]+|[a-z]+|,|KIND)/.exec(text) ?? [];
      return opening === 'KIND' ? MESSAGE_KIND_WORDS : (opening ?? []);
    });
  });
}

function flattened(form: UsageForm): readonly UsageForm[] {
  if (typeof form === 'string') return form === '' ? [] : [form];
  return 'either' in form ? [form] : form.flatMap(flattened);
}

function isOptional(form: UsageForm): boolean {
  return (
    typeof form !== 'string' &&
    'either' in form &&
    form.either.some((one) => allForms(one).includes(''))
  );
}

function* ordersOf(items: readonly string[]): Generator<readonly string[]> {
  if (items.length === 0) yield [];
  for (const [at, item] of items.entries())
    for (const rest of ordersOf(items.toSpliced(at, 1))) yield [item, ...rest];
}
