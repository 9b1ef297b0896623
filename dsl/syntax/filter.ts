// The syntax of message filters, such as `append-request from 0 to 1 of term 2 with entries`.

import type { Range } from '../../sim/index.ts';
import type { Name, Operand } from './ast.ts';
import type { OperandChecker } from './operand-checker.ts';
import { operandText } from './operands.ts';
import {
  after,
  withValidation,
  either,
  list,
  mapPart,
  oneOf,
  optional,
  optionalList,
  sequence,
  asSharedRule,
  type ValueOf,
} from './parts.ts';
import { count, linkEndOperand, name, operandPart } from './values.ts';
import { MESSAGE_KIND_WORDS } from '../words/vocabulary.ts';

const size = count('the number of entries');
// Avoids `OperandChecker.range`, because `traitsOf` would then take `of term 2..3` for a random draw.
const terms = operandPart('N', 'range', operandText, (written, by) => {
  for (const value of by.valuesOf(written)) {
    const ends = value.kind === 'range' ? [value.low, value.high] : [value];
    for (const one of ends) by.count(one, 'a term', 0, Number.MAX_SAFE_INTEGER);
    by.inOrder(value);
  }
});
const bound = sequence([{ how: oneOf('more than', 'fewer than') }, { size }]);

const contentClause = asSharedRule(
  mapPart(
    either({
      term: ['of/in term', { terms }],
      with: ['with', { bound: { ...optional(bound), form: '' } }, 'entries/entry'],
      without: ['without entries'],
      size: [
        { how: oneOf('larger than', 'smaller than') },
        { size },
        { unit: { ...optional(oneOf('entries', 'entry')), form: 'entries' } },
      ],
    }),
    (fields, span) => ({ ...fields, span: span() }),
    (fields) => fields,
  ),
);
type ContentClause = ValueOf<typeof contentClause>;

const contents = {
  ...asSharedRule(optionalList(list(contentClause))),
  form: optional(contentClause).form,
};
const clausesHiddenFromHelp = { ...contents, form: '' };

const rawFilterSyntax = sequence([
  { message: optional(name('KIND', 'kind of message', MESSAGE_KIND_WORDS, 'freeName')) },
  'messages?',
  { first: clausesHiddenFromHelp },
  { from: optional(after('from', linkEndOperand)) },
  { second: clausesHiddenFromHelp },
  { to: optional(after('to', linkEndOperand)) },
  { last: contents },
]);

/**
 * The syntax of a message filter. Clauses such as `of term 2` may come before, between or after `from` and
 * `to`.
 */
export const filter = withValidation(
  asSharedRule(
    mapPart(
      rawFilterSyntax,
      // While Chevrotain records the grammar, `first`, `second` and `last` are no arrays, and cannot be
      // spread.
      ({ message, from, to, first, second, last }) => ({
        message,
        from,
        to,
        contents: [first, second, last].flat(),
      }),
      ({ contents, ...rest }) => ({ ...rest, first: [], second: [], last: contents }),
    ),
  ),
  ({ message, contents }, by) => checkContents(message, contents, by),
);

/** Selects messages by kind, sender, receiver and contents. A null field matches any message. */
export type MessageFilter = ValueOf<typeof filter>;

/** The range of entry counts that a message filter allows. Undefined if the filter says nothing about entries. */
export function allowedEntryCounts(
  contents: readonly ContentClause[],
  numberOf: (size: Operand) => number,
): Range | undefined {
  const ranges = contents.flatMap((content) => {
    if (content.kind === 'term') return [];
    if (content.kind === 'without') return { min: 0, max: 0 };
    const bound = content.kind === 'size' ? content : content.bound;
    if (bound === null) return { max: Infinity, min: 1 };
    const size = numberOf(bound.size);
    const isAbove = bound.how === 'larger than' || bound.how === 'more than';
    // V8 shares one layout among all `{ min, max }` objects, and an Infinity would make it box their numbers.
    // Putting `max` first gives this object a layout of its own.
    return isAbove ? { max: Infinity, min: size + 1 } : { min: 0, max: size - 1 };
  });
  if (ranges.length === 0) return undefined;
  return {
    max: Math.min(...ranges.map(({ max }) => max)),
    min: Math.max(...ranges.map(({ min }) => min)),
  };
}

const KINDS_WITH_ENTRIES = ['append-request', 'fetch-response'];
const KINDS_WITHOUT_TERM = /^(?:client|read|fetch)-/;

/** Reports an error for a filter that no message can match. */
function checkContents(
  message: Name | null,
  contents: readonly ContentClause[],
  by: OperandChecker,
): void {
  const kind = MESSAGE_KIND_WORDS.find((known) => known === message?.text.toLowerCase());
  const [term, second] = contents.filter((content) => content.kind === 'term');
  if (second !== undefined) {
    by.accept(
      'duplicate',
      second.span,
      'a message has only one term',
      'for several terms, use a range such as `of term 2..3`',
    );
  }
  if (term !== undefined && kind !== undefined && KINDS_WITHOUT_TERM.test(kind)) {
    by.accept(
      'wrong-kind',
      term.span,
      `\`${kind}\` messages have no term`,
      'select them with `from` and `to`',
    );
  }
  const entries = allowedEntryCounts(contents, (size) =>
    size.kind === 'number' ? size.value : NaN,
  );
  const last = contents.findLast((content) => content.kind !== 'term');
  if (entries === undefined || last === undefined) return;
  if (kind !== undefined && !KINDS_WITH_ENTRIES.includes(kind)) {
    by.accept(
      'wrong-kind',
      last.span,
      `\`${kind}\` messages never carry entries`,
      'only `append-request` and `fetch-response` do',
    );
  } else if (entries.min > entries.max) {
    by.accept(
      'out-of-range',
      last.span,
      'no message has such a number of entries',
      'a message must fit the whole line; give each alternative a line of its own',
    );
  }
}
