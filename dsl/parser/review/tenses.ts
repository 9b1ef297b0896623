// Ambiguity rules for tenses, such as `check 0 stays leader`: the words are about the past or future, but the
// statement evaluates its condition at another time.

import type { PossibleMeanings, PhraseInContext, AmbiguityRule } from './ambiguity-rule.ts';

const NEGATION_WORD = /\b(?:not|no|nobody|none|neither|cannot|never|leaderless)\b|n't\b/;
const hasNegation = ({ words }: { readonly words: string }): boolean => NEGATION_WORD.test(words);
/** Whether the phrase asks for a new leader, which other rules cover. */
const asksForNewLeader = ({ standard }: PhraseInContext): boolean =>
  standard.includes('old-leader not in leader');

/**
 * Flags a word about the future in a `check`. Suggests `always` if `lasts` is set, and otherwise
 * `eventually`.
 */
function futureTenseAmbiguity(
  suspect: PhraseInContext,
  word: string,
  lasts: boolean,
): PossibleMeanings | false {
  const { conditionUse, condition } = suspect;
  const other = `${lasts ? 'always' : 'eventually'} ${condition}`;
  return (
    conditionUse === 'check' && {
      because: `\`${word}\` is about the time to come, but \`check\` looks only at this moment`,
      parsedRemark: 'for now',
      others: { [suspect.withStatement(other)]: lasts ? 'from here on' : 'to wait for it' },
    }
  );
}

/** Flags a word about the past in a `check`, and suggests an earlier `always` or `eventually`. */
export function pastTenseAmbiguity(suspect: PhraseInContext, word: string): PossibleMeanings {
  return {
    because: `\`${word}\` is about the past, but \`check\` looks only at this moment`,
    parsedRemark: 'for now',
    others: hasNegation(suspect.line)
      ? { [`always ${suspect.condition}`]: 'above the lines that it should watch' }
      : { [`eventually ${suspect.condition}`]: 'at the place where it should happen' },
  };
}

export const TENSE_AMBIGUITY_RULES: readonly AmbiguityRule[] = [
  [
    'TERM',
    /\bstep(?:s|ped)? down$/,
    (suspect) => {
      const [node] = suspect.standard.split('.');
      const isAnyLeader = node === 'old-leader' && suspect.words.startsWith('leader');
      if (suspect.conditionUse !== 'check' && !isAnyLeader) return false;
      const event = `event stepped-down${isAnyLeader ? '' : ` on ${node}`}`;
      return {
        because: 'stepping down is an event, but this asks only who leads now',
        parsedRemark: 'for the role',
        others: { [suspect.withPhrase(event)]: 'for the event' },
      };
    },
  ],
  [
    'TERM',
    /\bvoted? for\b/,
    (suspect) =>
      suspect.conditionUse === 'check' && {
        because: 'a node remembers only its vote in its current term',
        parsedRemark: 'for that vote',
        others: pastTenseAmbiguity(suspect, 'voted').others,
      },
  ],
  [
    'WHOLE',
    /\b(?:no new leader|leader is unchanged)\b|\bleader (?:\S+ )?(?:not|\S+n't|never) changed?s?\b|^never .*(?:new leader|leader changes)/,
    (suspect) =>
      suspect.surroundings.leadersAbove(suspect.lineNumber) > 1 && {
        because: 'this does not say since when, and more than one leader is chosen above it',
        parsedRemark: 'if only the first may lead a majority',
        others: {
          'never no leader or event elected': 'above the lines that it should watch',
        },
      },
  ],
  [
    'WHOLE',
    /\b(?:(did|was)|(will|can|could|should|must))(?: ?not|n't)\b/,
    (suspect, past, future) => {
      if (
        suspect.moved !== 'denial' ||
        suspect.conditionUse !== 'check' ||
        asksForNewLeader(suspect)
      )
        return false;
      return past === undefined
        ? futureTenseAmbiguity(suspect, `${future} not`, true)
        : pastTenseAmbiguity(suspect, `${past} not`);
    },
  ],
  [
    'WHOLE',
    /\b((?:was|were|has|have|had) (?:never|always)|(?<!(?:is|are|be) )never (?:\w+ed|got|saw))\b/,
    (suspect, words) =>
      suspect.moved === 'adverb' && {
        because: `\`${words}\` is about the past, but \`always\` and \`never\` watch only what follows`,
        parsedRemark: 'above the lines that it should watch',
        others: {
          [`check ${suspect.conditionUse === 'never' ? `not (${suspect.condition})` : suspect.condition}`]:
            'for now',
        },
      },
  ],
  [
    'WHOLE',
    /^(.*?) (eventually|always|never)\b/,
    (suspect, before, adverb) => {
      const joins =
        / (?:and|or) /.test(suspect.condition) &&
        !/^(?:\w+ )*?(?:one|any|none|either|neither) /.test(before);
      const isCompound = joins && / (?:and|or|but|,) /.test(suspect.words);
      return (
        suspect.moved === 'adverb' &&
        (hasNegation({ words: before }) || isCompound) && {
          because: `it is open which part of the line \`${adverb}\` belongs to`,
          parsedRemark: 'for all of it',
          others: narrowerReadings(
            suspect.condition,
            adverb,
            isCompound && / (?:and|but|,) /.test(before),
          ),
        }
      );
    },
  ],
  [
    'TERM',
    /\b(remains?|stays?)\b/,
    (suspect, word) =>
      suspect.conditionUse === 'wait'
        ? {
            because: `a wait ends as soon as this is true, whether or not it \`${word}\` so`,
            parsedRemark: '',
            others: {
              [`${suspect.line.standard}\nalways ${suspect.condition}`]: 'if it must last',
            },
          }
        : futureTenseAmbiguity(suspect, word, true),
  ],
  [
    'TERM',
    /^(?:\S+ )?(?:\S+ )?(?:is|are) same$/,
    ({ standard, words, withPhrase }) =>
      /^all\.\S+ is all\./.test(standard) &&
      !words.startsWith('all ') && {
        because: 'this can mean the same on all nodes, or the same as before',
        parsedRemark: 'for all nodes',
        others: {
          [withPhrase(standard.replace(' is all.', ' is marked.'))]:
            'for the value at an earlier `mark 0`',
        },
      },
  ],
  ['TERM', /\b(never)\b/, (suspect, word) => futureTenseAmbiguity(suspect, word, true)],
  [
    'TERM',
    /\b(will|shall|(?<!ha(?:s|ve) )becomes?|catch(?:es)? up|converges?|recovers|stabilizes?|changes|emerges|reach(?:es)?(?= \d)|installs?|succeeds?|times? out|completes|finish(?:es)?)\b/,
    (suspect, word) =>
      suspect.moved !== 'denial' &&
      !/\b(?:after|in) \S+ ticks?\b/.test(suspect.step.words) &&
      futureTenseAmbiguity(suspect, word, hasNegation(suspect.step)),
  ],
  [
    'TERM',
    /\bleader (has been elected)$/,
    (suspect, words) =>
      suspect.conditionUse === 'check' &&
      !asksForNewLeader(suspect) &&
      pastTenseAmbiguity(suspect, words),
  ],
  [
    'STEP',
    /^(?!.*\b(?:eventually|wait|await|until|till)\b)(?:.*\b(?:within|in) (\S+)\b)?/,
    (suspect, ticks) =>
      suspect.conditionUse === 'wait' &&
      hasNegation(suspect) && {
        because: 'this can mean at some moment, or for the whole time',
        parsedRemark: 'for some moment',
        others: {
          [`${suspect.standard.replace(/\n?eventually .*/, '\n').trimStart()}always ${suspect.condition} for ${ticks ?? 100}\ntick ${ticks ?? 100}`]:
            'for the whole time',
        },
      },
  ],
  [
    'STEP',
    / (?:after|in) \S+(?: ticks?)?$/,
    (suspect) => {
      const [, ticks, check] = /^after (\S+) ticks: (check .*)/.exec(suspect.standard) ?? [];
      return (
        check !== undefined && {
          because: 'it is open whether the test waits for this check',
          parsedRemark: 'if the lines below go on at once',
          others: { [suspect.withPhrase(`tick ${ticks}\n${check}`)]: 'to wait' },
        }
      );
    },
  ],
  [
    'TERM',
    /\b(?:installs?|installed|receives?|received) (?:a )?snapshot$/,
    (suspect) => {
      return (
        suspect.conditionUse === 'wait' &&
        // An event on a set is ambiguous in both lines, so that comes first.
        !/ on \{\S+ /.test(suspect.standard) &&
        / (?:installed|received) /.test(suspect.words) && {
          because: 'a wait counts only events that come after it has begun',
          parsedRemark: 'for the next one',
          others: { [suspect.withStatement(`check ${suspect.condition}`)]: 'for an earlier one' },
        }
      );
    },
  ],
  [
    'TERM',
    /^(?:an |leader )?election$/,
    (suspect) =>
      suspect.conditionUse !== 'wait' && {
        because: 'this can be the beginning or the end of an election',
        parsedRemark: 'for its end',
        others: { [suspect.withPhrase('event campaign-started')]: 'for its beginning' },
      },
  ],
  [
    'STEP',
    /^(?!when|given)(then )?(?!step|campaign|snapshot|take|time|compact|start|trigger|force|restart|transfer).*?\b(steps? down|resigns?|campaigns?|election|times? out|snapshots?|compacts?|recovers?)\b/,
    (suspect, then) => {
      const [, verb, node] =
        /^(step down|campaign|time out|snapshot|compact|restart) (.*)$/.exec(suspect.standard) ??
        [];
      if (verb === undefined || (then === undefined && verb !== 'step down')) return false;
      const on = node === 'leader' ? '' : ` on ${node}`;
      const waits: Readonly<Record<string, string>> = {
        'step down': `event stepped-down${on}`,
        snapshot: `event snapshot-taken${on}`,
        compact: `event log-compacted${on}`,
        restart: `${node} follows leader`,
      };
      return {
        because: 'this can be an order or a wait',
        parsedRemark: 'to make it so',
        others: {
          [suspect.withPhrase(`eventually ${waits[verb] ?? `event campaign-started${on}`}`)]:
            'to wait for it',
        },
      };
    },
  ],
  [
    'WHOLE',
    /^when .*(?:,|\bthen\b)/,
    ({ standard }) => {
      const [, node, rest] = /^crash (\S+)\n(.*)$/.exec(standard) ?? [];
      return (
        standard.includes('\n') &&
        !standard.startsWith('when') && {
          because: '`when` can begin an order or a condition',
          parsedRemark: 'to do both now',
          others:
            node === undefined ? {} : { [`when ${node}.state is down: ${rest}`]: 'to wait for it' },
        }
      );
    },
  ],
  [
    'STATEMENT',
    /^(?:reboot|bounce|crash and restart) /,
    (suspect) => {
      const [, nodes] = /^crash (.*) for 1$/.exec(suspect.standard) ?? [];
      return (
        nodes !== undefined && {
          because: 'a node that is named by its role can come back at once, or in the next tick',
          parsedRemark: 'for the next tick',
          others: {
            [suspect.withPhrase(`let $node = ${nodes}\ncrash $node\nrestart $node`)]: 'for at once',
          },
        }
      );
    },
  ],
];

/** The lines in which `adverb` belongs only to the part of `condition` in which it was written. */
function narrowerReadings(
  condition: string,
  adverb: string,
  isInLastPart: boolean,
): Record<string, string> {
  const [first, ...rest] = condition.split(' and ');
  if (rest.length === 0) return { [`eventually ${condition}`]: 'if once is enough' };
  const verbs = isInLastPart ? ['check', adverb] : [adverb, 'check'];
  return { [`${verbs[0]} ${first}\n${verbs[1]} ${rest.join(' and ')}`]: 'for only one part' };
}
