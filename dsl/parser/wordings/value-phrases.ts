// Alternative wordings for numbers, durations, percentages and values.

import { quoted } from '../../syntax/operands.ts';
import { NUMBER_WORDS } from '../../words/vocabulary.ts';
import { singleWordPhrase, type PhraseDeclarations } from './matcher.ts';
import { rejectWithChoices, type WordingTranslation } from '../../syntax/wording.ts';

/** Only for hints. At this rate, the default election timeout is about the Raft paper's 150 to 300 ms (5.6). */
const MILLISECONDS_PER_TICK = 10;

const suggestTicksForRealTime =
  (milliseconds: number): WordingTranslation =>
  ({ NUMBER, DECIMAL }) => {
    const ticks = Math.ceil((Number(NUMBER || DECIMAL) * milliseconds) / MILLISECONDS_PER_TICK);
    const remark = `for ticks of ${MILLISECONDS_PER_TICK} ms`;
    return rejectWithChoices('time is counted in ticks, which have no length in seconds', {
      [ticks]: remark,
    });
  };

const suggestRoundingUp: WordingTranslation = ({ DECIMAL }) =>
  rejectWithChoices('numbers must be whole', { [Math.ceil(Number(DECIMAL))]: 'to round it up' });

const percentOf = (factor: string): string => String(Math.round(100 * Number(factor)));

export const VALUE_PHRASES: PhraseDeclarations = {
  NUMBER: singleWordPhrase(({ text, lower }) => {
    if (/^(?:\$.+|\d+)$/.test(text)) return text;
    if (/^\d[\d,]+$/.test(text)) return text.replaceAll(',', '');
    return NUMBER_WORDS.includes(lower) ? String(NUMBER_WORDS.indexOf(lower)) : undefined;
  }),
  DECIMAL: singleWordPhrase(({ text }) => (/^\d+\.\d+$/.test(text) ? text : undefined)),
  WORD: singleWordPhrase(({ text }) => (/^\$?\d*[\p{L}_][^'’]*$/u.test(text) ? text : undefined)),
  STRING: singleWordPhrase(({ text }) => {
    if (text.length < 2 || !/^["“„'‘].*["“”'’]$/.test(text)) return undefined;
    return text.startsWith('"') ? text : quoted(text.slice(1, -1));
  }),
  /** The name of a variable that is being declared, with or without its `$`. */
  NEW: { WORD: ({ WORD }) => `$${WORD.replace('$', '')}` },
  DIGITS: singleWordPhrase(({ text }) => (/^\d+$/.test(text) ? text : undefined)),
  /** All that is left of the line, as it is written. */
  REST: () => ({
    find({ text, words }, at) {
      const rest = text.slice(at === 0 ? 0 : words[at - 1].end).trim();
      return rest === '' ? [] : [{ end: words.length, text: rest }];
    },
  }),

  TIME: {
    '[another] NUMBER [more] [tick~]': 'NUMBER',
    'a/another tick': '1',
    'NUMBER [election] timeout~': 'NUMBER timeouts',
    '[a/an] election timeout | a timeout': '1 timeout',
    '(NUMBER | DECIMAL) ms/msec~/milli~/millisecond~': suggestTicksForRealTime(1),
    '(NUMBER | DECIMAL) s/sec~/second~': suggestTicksForRealTime(1000),
    'DECIMAL [tick~]': suggestRoundingUp,
  },
  SPAN: {
    '[between/from] NUMBER [tick~] ../.../-/to/and/, NUMBER2 [tick~]': 'NUMBER..NUMBER2',
    'up to NUMBER [tick~]': '1..NUMBER',
    TIME: 'TIME',
  },
  /** The duration of a fault, such as `for 20`. */
  FOR: { '[,] for/during TIME': 'for TIME' },
  WITHIN: {
    '[,] (within | in [at most] | [for] (at most | up to) | [with [a]] timeout/max [of]) TIME':
      'within TIME',
  },
  /** A percentage or factor, which translates to a number of percent without the `%`. */
  SHARE: {
    'NUMBER %/percent': 'NUMBER',
    'DECIMAL %/percent': suggestRoundingUp,
    'DECIMAL [x]': ({ DECIMAL }) => percentOf(DECIMAL),
    'DIGITS x': ({ DIGITS }) => percentOf(DIGITS),
    half: '50',
    NUMBER: rejectWithChoices('write shares and speeds as percentages', { NUMBER: '' }),
  },

  ITEM: { WORD: 'WORD', DIGITS: 'DIGITS', STRING: 'STRING', '- DIGITS': '-DIGITS' },
  ITEMS: { ITEM: 'ITEM', 'ITEM [,] ITEMS': 'ITEM ITEMS' },
  VALUE: {
    ITEM: 'ITEM',
    DECIMAL: '"DECIMAL"',
    "'[' [ITEMS] ']'": '[ITEMS]',
    '{ [ITEMS] }': '{ITEMS}',
  },
  /** The value of a setting: `on`, `off`, a number or a range. */
  SETTING: { SWITCH: 'SWITCH', SPAN: 'SPAN' },
  OPTION: {
    'NUMBER learner~ | learners [=/:] NUMBER': 'NUMBER learners',
    'sessions [=/:] NUMBER | NUMBER sessions': 'sessions NUMBER',
    'logs [=/:] LOGS': 'logs LOGS',
    'unsafe rejoin': 'unsafe rejoin',
    'no/without PROPERTY': 'PROPERTY off',
    'PROPERTY [=/:/of] SETTING if possible': 'PROPERTY SETTING if possible',
    'PROPERTY [=/:/of] SETTING': 'PROPERTY SETTING',
    PROPERTY: 'PROPERTY on',
  },
  OPTIONS: { OPTION: 'OPTION', 'OPTION [,] [and] [with] OPTIONS': 'OPTION, OPTIONS' },
  LOGS: { "'[' [ITEMS] ']' [[,] LOGS]": '[ITEMS] LOGS' },
  PARAMETERS: {
    'NEW [[,] PARAMETERS]': 'NEW PARAMETERS',
  },
  DAMAGE: {
    '[with] zero/zeros/zeroes/zeroed': 'with zeros',
    '[with] stale [data]': 'with stale data',
  },
  SWITCH: { 'on/true/yes/enabled': 'on', 'off/false/no/disabled': 'off' },
};
