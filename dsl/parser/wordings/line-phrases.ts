// The top-level phrases of the alternative wordings. A `TERM` is one predicate, and a `STATEMENT` one
// statement. A `STEP` is a statement with filler words or timing around it, and a `LINE` has one or more
// steps.

import { predicateKinds } from '../../conditions/condition.ts';
import { splitAtWatchEnd } from '../../conditions/watch-end.ts';
import { statementKinds } from '../../kinds/kinds.ts';
import {
  type LineToMatch,
  type PhraseDeclarations,
  type PhraseReading,
  compileWordings,
} from './matcher.ts';
import { patternOfForm } from './pattern.ts';
import { EXPECTED_ERROR_WORDINGS } from './expected-errors.ts';
import {
  rejectWithChoices,
  rejectAsInexpressible,
  type WordingTranslation,
} from '../../syntax/wording.ts';

/** Words and punctuation that can follow a complete predicate or statement. */
const PHRASE_BOUNDARY =
  /^(?:and|or|but|then|within|for|until|after|at|in|every|when(?:ever)?|do|now|[^\w"$]+)$/;

/** Makes a matcher for a stretch of a line that is already in standard form, while the rest may not be. */
function standardFormMatcher(
  standard: (text: string, line: LineToMatch) => string | undefined,
): (line: LineToMatch, at: number) => PhraseReading[] {
  return (line, at) =>
    line.words.slice(at).flatMap((last, offset, words) => {
      if (!PHRASE_BOUNDARY.test(words.at(offset + 1)?.lower ?? ';')) return [];
      const text = standard(line.text.slice(words[0].start, last.end), line);
      return text === undefined ? [] : { end: at + offset + 1, text };
    });
}

function standardPredicate(text: string, line: LineToMatch): string | undefined {
  const standard = line.standard(`always ${text}`)?.slice('always '.length);
  return standard !== undefined && splitAtWatchEnd(standard).end === '' ? standard : undefined;
}

const standardStatement = (text: string, line: LineToMatch): string | undefined =>
  line.standard(text);

/**
 * Statements that accept arbitrary words. They get no derived pattern, which would match every mistyped
 * request.
 */
const KINDS_ACCEPTING_ANY_WORDS = ['call', 'client'];

const REQUEST = /^client \d+ (?:sends|writes|reads|cas|deletes|appends|retries)\b/;
const TRIGGER_PREFIX = /^(?:at|after|every|when|whenever) [^:]*: /;

/**
 * Translates two statements on one line. If only one has a trigger such as `at tick 5:`, the author is asked
 * whether it applies to both.
 */
const translateTwoStatements: WordingTranslation = ({ STEP, LINE: rest }, { words }) => {
  // In `client 1 writes x = 5 and reads x`, client 1 also makes the second request.
  const [client] = /^client \d+ /.exec(STEP) ?? [];
  const isSame = client !== undefined && words.match(/\b(?:client|c\d)|;/g)?.length === 1;
  const LINE = isSame ? rest.replace(/\bclient 0 /g, client) : rest;
  const first = TRIGGER_PREFIX.exec(STEP)?.[0];
  const second = TRIGGER_PREFIX.exec(LINE)?.[0];
  if ((first === undefined) === (second === undefined)) return `${STEP}\n${LINE}`;
  const together =
    first === undefined ? `${second ?? ''}${STEP}\n${LINE}` : `${STEP}\n${first}${LINE}`;
  return rejectWithChoices('only one statement can follow a colon', {
    [together]: '',
    [`${STEP}\n${LINE}`]: 'if one of them happens now',
  });
};

/**
 * Translates a bare condition to a `check`. `0 is leader` and `0 is down` are ambiguous, as they may be
 * commands.
 */
const translateBareCondition: WordingTranslation = ({ CONDITION }) => {
  const [, node, state] = /^(n?\d+)\.state is (leader|down)$/.exec(CONDITION) ?? [];
  if (node === undefined) return `check ${CONDITION}`;
  return rejectWithChoices('this can be a check or an order', {
    [`check ${CONDITION}`]: '',
    [`${state === 'leader' ? 'elect' : 'crash'} ${node}`]: 'to make it so',
  });
};

export const LINE_PHRASES: PhraseDeclarations = {
  TERM: () => ({
    // A predicate never spans `and` or `or`, which the `CONDITION` phrase handles.
    find: standardFormMatcher((text, line) =>
      / (?:and|or) /i.test(text) ? undefined : standardPredicate(text, line),
    ),
    groups: predicateKinds.map(({ also }) => compileWordings(also)),
    check: standardPredicate,
  }),
  STATEMENT: () => ({
    find(line, at) {
      // `client foo bar` accepts any words, so in mid-sentence only a request with a number and a verb
      // matches.
      const isAlone = at === 0 || [':', ';'].includes(line.words[at - 1].lower);
      return standardFormMatcher(standardStatement)(line, at).filter(
        ({ text }) =>
          !text.startsWith('client') || REQUEST.test(text) || (isAlone && !/^client \d/.test(text)),
      );
    },
    groups: [...statementKinds].map(([name, { also, syntax }]) => [
      ...compileWordings(also),
      ...(KINDS_ACCEPTING_ANY_WORDS.includes(name)
        ? []
        : [{ pattern: patternOfForm(syntax.form) }]),
    ]),
    check: standardStatement,
  }),
  STEP: () => ({
    groups: [
      compileWordings({
        'given NODE is [elected] leader': 'elect NODE',
        '[given/when/then/and/but/now/meanwhile/concurrently] [i/we] STATEMENT [now/again/immediately/quickly/concurrently/simultaneously | at once | at same time | in parallel]':
          'STATEMENT',
        '[CHECK] STATEMENT [,/and] [expect~/expecting/->/=>] OUTCOME': ({ STATEMENT, OUTCOME }) =>
          REQUEST.test(STATEMENT) && !/\n| expecting /.test(STATEMENT)
            ? `${STATEMENT}\neventually ${STATEMENT.split(' ', 2).join(' ')} ${OUTCOME}`
            : undefined,
        ...EXPECTED_ERROR_WORDINGS,
        'STATEMENT at [tick/time] NUMBER': 'at tick NUMBER: STATEMENT',
        'STATEMENT after/in TIME': 'after TIME ticks: STATEMENT',
        'STATEMENT every TIME': 'every TIME ticks: STATEMENT',
        'STATEMENT (when/once | as soon as) CONDITION': 'when CONDITION: STATEMENT',
        'STATEMENT whenever CONDITION': 'whenever CONDITION: STATEMENT',
        'STATEMENT FOR ON': 'STATEMENT ON FOR',
        'STATEMENT for TIME': rejectAsInexpressible(
          'only a fault that can be undone, `always` and `never` take `for`',
          'say what happens later on a line of its own, with `after N ticks: STATEMENT`',
          'STATEMENT',
        ),
        '[then/and/but] CONDITION WITHIN': 'eventually CONDITION WITHIN',
        'then CONDITION': 'check CONDITION',
        'USED = VALUE': rejectWithChoices('this can be a write or a check', {
          'client 0 writes USED = VALUE': '',
          'check stateMachine.USED is VALUE': '',
        }),
        '[and/but] CONDITION': translateBareCondition,
        'end repeat/define | endrepeat': 'end',
      }),
    ],
    check: standardStatement,
  }),
  LINE: {
    "(-- | ; | '/' *) [REST]": ({ REST }) => `# ${REST.replace(/^;+ *| *\*\/$/g, '')}`,
    'feature/description/note : REST': '# REST',
    'STEP [;/!]': 'STEP',
    // A final dot after a number is more likely an unfinished path, such as `0.`, than a full stop.
    'STEP .': ({ STEP }) => (/\d$/.test(STEP) ? undefined : STEP),
    'STEP (; | [,] (and [then] | then) | ,) LINE': translateTwoStatements,
    'STATEMENT STATEMENT2': rejectWithChoices('write one statement per line', {
      'STATEMENT\nSTATEMENT2': '',
    }),
    '}': rejectWithChoices('a block ends with `end`', { end: '' }),
  },
};
