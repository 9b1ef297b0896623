// Recognises lines such as `transfer leadership to 3 expecting error`. They are rejected, with a hint that
// rewrites them as `expect error KIND: …`.

import { REQUEST_ERRORS } from '../../words/vocabulary.ts';
import { type WordingTranslation, rejectWithChoices, type Wordings } from '../../syntax/wording.ts';

/** For each kind of request, the errors to suggest, each with its explanation in the hint. */
const LIKELY_ERRORS_BY_REQUEST: readonly (readonly [RegExp, Readonly<Record<string, string>>])[] = [
  [/ through | without redirects|^step down /, { 'not-leader': 'if that node does not lead' }],
  [
    /^(?:transfer|campaign) /,
    { 'not-a-voter': 'if that node is no voter', 'leads-already': 'if it leads' },
  ],
  [/^promote /, { 'not-caught-up': 'if the learner is behind' }],
  [
    /^(?:add|remove|promote|demote|replace|reconfigure) /,
    { 'change-in-progress': 'during another change' },
  ],
  [/^(?:remove|demote) /, { 'no-voters': 'for the last voter' }],
  [
    /^(?:add|remove|promote|demote|replace|reconfigure|leave|snapshot|forget) /,
    { 'no-change': 'if it would change nothing' },
  ],
  [/^(?:compact|attach|recover) /, { refused: '' }],
  [/^client \d+ cas /, { 'cas-mismatch': 'for another value' }],
  [/^client \d+ /, { 'timed-out': 'if no majority answers' }],
];

const suggestExpectError: WordingTranslation = ({ STATEMENT, WORD }) => {
  const named = (WORD || '').toLowerCase().replace(/^timeout$/, 'timed-out');
  const likely = LIKELY_ERRORS_BY_REQUEST.flatMap(([form, errors]) =>
    form.test(STATEMENT) ? Object.entries(errors) : [],
  );
  if (likely.length === 0 || STATEMENT.includes('\n')) return undefined;
  if (named !== '' && !REQUEST_ERRORS.includes(named)) return undefined;
  const errors = named === '' ? likely : [[named, '']];
  return rejectWithChoices(
    'to expect a rejection, begin the line with `expect error KIND:`',
    Object.fromEntries(
      errors.map(([error, remark]) => [`expect error ${error}: ${STATEMENT}`, remark]),
    ),
  );
};

const AN_ERROR = '[a/an] error/failure/rejection/refusal';
const FAILS = '[should/must/to] (fail~ | [is/be/gets] rejected/refused | unsuccessfully)';

export const EXPECTED_ERROR_WORDINGS: Wordings = {
  [`STATEMENT [,/and] expect~/expecting (${AN_ERROR} [WORD] | WORD) | expect ${AN_ERROR} [:] STATEMENT | [CHECK] STATEMENT ${FAILS} [with [error] WORD]`]:
    suggestExpectError,
};
