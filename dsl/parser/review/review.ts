// Checks an accepted line against the ambiguity rules of this folder. A rule only adds a diagnostic, and
// never changes how the line is parsed.

import type { IToken } from 'chevrotain';
import { predicatesOf } from '../../conditions/condition.ts';
import { conditionsOf, splitAtWatchEnd } from '../../conditions/watch-end.ts';
import { firstWords } from '../../kinds/kinds.ts';
import type { Statement } from '../../syntax/ast.ts';
import { reachableStatements } from '../../syntax/each-statement.ts';
import { lineText } from '../standard/parser.ts';
import { printStatements } from '../../kinds/printer.ts';
import {
  type WordingContext,
  type PhraseReading,
  textOfWords,
  wordsOf,
} from '../wordings/matcher.ts';
import type { LineReading } from '../wordings/readings.ts';
import { rejectWithChoices } from '../../syntax/wording.ts';
import { NUMBER_AMBIGUITY_RULES } from './counts.ts';
import { UNKNOWN_STATEMENT } from './fault-history.ts';
import { DROPPED_WORD_RULES } from './dropped.ts';
import { GROUP_AMBIGUITY_RULES, TRIGGER_AMBIGUITY_RULE } from './groups.ts';
import { MISLEADING_WORDING_RULES } from './misreadings.ts';
import { readsAsAnswer, REQUEST_AMBIGUITY_RULES } from './requests.ts';
import { type ParseStandardLine, statementAsDataMeanings } from './statements-as-data.ts';
import { PRECEDING_LINES_MAX, type SurroundingLines } from './surroundings.ts';
import type {
  PossibleMeanings,
  TranslatedWords,
  PhraseInContext,
  AmbiguityRule,
} from './ambiguity-rule.ts';
import type { AmbiguityFamily } from '../../syntax/diagnostics.ts';
import { TENSE_AMBIGUITY_RULES } from './tenses.ts';

/** All ambiguity rules. The first match wins. */
const AMBIGUITY_RULES = [
  ...NUMBER_AMBIGUITY_RULES,
  ...REQUEST_AMBIGUITY_RULES,
  ...TENSE_AMBIGUITY_RULES,
  ...DROPPED_WORD_RULES,
  ...MISLEADING_WORDING_RULES,
  ...GROUP_AMBIGUITY_RULES,
  TRIGGER_AMBIGUITY_RULE,
];

const STATEMENT_FIRST_WORDS: ReadonlySet<string> = new Set([...firstWords, 'end']);

/** Lines with more tokens are not checked for ambiguity. They are too long for alternative wordings as well. */
const TOKENS_MAX = 200;

/** A parsed line with the context that the ambiguity rules need. */
export interface LineUnderReview {
  readonly tokens: readonly IToken[];
  readonly statements: readonly Statement[];
  /** The line's translation into standard form. Absent if the line was written in standard form. */
  readonly reading: LineReading | undefined;
  readonly context: WordingContext;
  readonly isInTest: boolean;
  readonly surroundings: SurroundingLines;
}

/** Why a line is ambiguous, how it was parsed, and an unambiguous replacement for each meaning. */
export interface AmbiguityFinding {
  readonly because: string;
  readonly readAs: string;
  /** An unambiguous line that does the same. */
  readonly literal: string;
  readonly choices: readonly PhraseReading[];
  readonly family: AmbiguityFamily | undefined;
  readonly respell: PossibleMeanings['respell'];
}

/** Translates a text into standard form. Returns undefined if it is invalid or has several readings. */
type ToStandardForm = (text: string) => string | undefined;

interface MatchedPhrase extends TranslatedWords {
  readonly phrase: string;
  readonly step: TranslatedWords;
}

/**
 * Returns the first ambiguity of a line, if any. `reread` translates an alternative wording into standard
 * form.
 */
export function findAmbiguity(
  reviewed: LineUnderReview,
  reread: ToStandardForm,
  parse: ParseStandardLine,
): AmbiguityFinding | undefined {
  const { statements, context } = reviewed;
  const toStandardForm: ToStandardForm = (text) => context.standard(text) ?? reread(text);
  const found = findByRules(reviewed, toStandardForm);
  if (found !== undefined) return found;
  const meanings = statementAsDataMeanings(statements, context, parse);
  if (meanings === undefined) return undefined;
  const standard = printStatements(statements).join('\n');
  return toAmbiguityFinding(meanings, standard, toStandardForm, 'data');
}

function findByRules(
  reviewed: LineUnderReview,
  toStandardForm: ToStandardForm,
): AmbiguityFinding | undefined {
  const { tokens, statements, reading } = reviewed;
  if (tokens.length > TOKENS_MAX) return undefined;
  if (reading === undefined && !statements.some(mayBeAmbiguousInStandardForm)) return undefined;
  const text = lineText(tokens);
  const standard = reading?.text ?? printStatements(statements).join('\n');
  const line = { words: textOfWords(wordsOf(text)), standard };
  const parts = reading === undefined ? [] : matchedPhrasesOf(reading, reading, line);
  const found: readonly MatchedPhrase[] = [
    ...(parts.some(({ phrase }) => phrase === 'FACTOR')
      ? []
      : predicatePhrasesOf(reviewed, text, line)),
    ...(reading === undefined ? [{ ...line, phrase: 'USUAL', step: line }] : parts),
    ...(reading === undefined ? [] : [{ ...line, phrase: 'WHOLE', step: line }]),
  ];
  for (const suspicion of AMBIGUITY_RULES) {
    const [phrase, words, meaningsOf] = suspicion;
    for (const one of found) {
      const match = one.phrase === phrase && words.exec(one.words);
      const meanings =
        match &&
        meaningsOf(phraseInContext(one, line, reviewed, toStandardForm), ...match.slice(1));
      if (meanings)
        return toAmbiguityFinding(meanings, standard, toStandardForm, familyOf(suspicion));
    }
  }
  return undefined;
}

function familyOf(suspicion: AmbiguityRule): AmbiguityFamily | undefined {
  if (suspicion === TRIGGER_AMBIGUITY_RULE) return 'trigger';
  if (GROUP_AMBIGUITY_RULES.includes(suspicion)) return 'group';
  return MISLEADING_WORDING_RULES.includes(suspicion) ? 'misreading' : undefined;
}

/** Whether the rules here apply to a statement in standard form. Other statements rely on their own `check`. */
function mayBeAmbiguousInStandardForm({ action }: Statement): boolean {
  if ('statement' in action && mayBeAmbiguousInStandardForm(action.statement)) return true;
  if (action.kind === 'clientReads') return readsAsAnswer(action.key);
  return 'condition' in action || action.kind === 'reconfigure';
}

/** The phrases of a reading, inner ones first. */
function matchedPhrasesOf(
  { parts }: PhraseReading,
  whole: LineReading,
  around: TranslatedWords,
): MatchedPhrase[] {
  const found: MatchedPhrase[] = [];
  for (let part = parts; part !== undefined; part = part.before) {
    const { phrase, at, reading } = part;
    const passage = {
      words: textOfWords(whole.words.slice(at, reading.end)),
      standard: reading.text,
    };
    const step = phrase === 'STEP' ? passage : around;
    found.unshift(...matchedPhrasesOf(reading, whole, step), { ...passage, phrase, step });
  }
  return found;
}

/** Extracts the predicates of a line as `TERM` phrases, for conditions that no wording has split into phrases. */
function predicatePhrasesOf(
  { statements, tokens }: LineUnderReview,
  text: string,
  step: TranslatedWords,
): MatchedPhrase[] {
  const offset = tokens[0].startColumn ?? 1;
  return reachableStatements(statements)
    .flatMap(({ action }) => conditionsOf(action).flatMap(predicatesOf))
    .map((condition) => {
      const { span } = condition;
      const words = textOfWords(wordsOf(text.slice(span.column - offset, span.endColumn - offset)));
      const [standard] = printStatements([
        { span, action: { kind: 'always', condition, end: null } },
      ]);
      return { phrase: 'TERM', words, standard: standard.slice('always '.length), step };
    });
}

const CONDITION_USE_PATTERNS = [
  ['during', /^repeat .*\ntick\ncheck (.*)/],
  ['when', /^when(?:ever)? ([^:]*)/],
  ['check', /(?:^|\n|: )check (.*)/],
  ['wait', /(?:^|\n)(?:eventually|tick until|aim for) (.*?)(?: within .*)?$/m],
  ['always', /(?:^|: )always (.*)/],
  ['never', /(?:^|: )never (.*)/],
] as const;

/** The condition of a phrase's statement, and how it is used. That after a watch's `until` is used like a `when`. */
function conditionAround({
  step,
  standard,
}: MatchedPhrase): Pick<PhraseInContext, 'conditionUse' | 'condition'> {
  const [conditionUse, form] =
    CONDITION_USE_PATTERNS.find(([, form]) => form.test(step.standard)) ?? [];
  const condition = form?.exec(step.standard)?.[1] ?? '';
  if (conditionUse !== 'always' && conditionUse !== 'never') return { conditionUse, condition };
  const { watched, end } = splitAtWatchEnd(condition);
  const awaited = end.startsWith(' until ') ? end.slice(' until '.length) : '';
  return awaited.includes(standard) && !watched.includes(standard)
    ? { conditionUse: 'when', condition: awaited }
    : { conditionUse, condition: watched };
}

function phraseInContext(
  found: MatchedPhrase,
  line: TranslatedWords,
  reviewed: LineUnderReview,
  toStandardForm: ToStandardForm,
): PhraseInContext {
  const { step, standard } = found;
  const { reading, tokens } = reviewed;
  const { conditionUse, condition } = conditionAround(found);
  const withStatement = (text: string): string => line.standard.replace(step.standard, () => text);
  return {
    // V8 is many times slower if a literal with further fields begins with a spread.
    line,
    ...reviewed,
    ...found,
    conditionUse,
    condition,
    moved: reading?.moved,
    isStandardForm: reading === undefined,
    lineNumber: tokens[0].startLine ?? 1,
    above: () => [
      ...statementsAbove(reviewed, toStandardForm),
      ...line.standard.slice(0, line.standard.lastIndexOf(step.standard)).split('\n').slice(0, -1),
    ],
    withPhrase: (text) => withStatement(withWordsReplaced(step.standard, standard, text)),
    withStatement,
  };
}

/** Replaces `words` by `text` in a line. Prefers whole words, so that `all` is not found in `eventually`. */
function withWordsReplaced(line: string, words: string, text: string): string {
  const whole = new RegExp(`(?<![\\w-])${RegExp.escape(words)}(?![\\w-])`);
  return line.replace(whole.test(line) ? whole : words, () => text);
}

/** The test's earlier statements in standard form. They are parsed again, because the REPL keeps only a few. */
function statementsAbove(
  { surroundings, tokens }: LineUnderReview,
  toStandardForm: ToStandardForm,
): string[] {
  const lines = surroundings.above(tokens[0].startLine ?? 1);
  const statements = lines
    .map((line) => line.trim())
    .filter((line) => !/^(?:$|>|\/\/)/.test(line))
    .flatMap((line) => (toStandardForm(line) ?? line).split('\n'))
    .filter((standard) => !standard.startsWith('#'))
    .map((standard) =>
      STATEMENT_FIRST_WORDS.has(standard.split(' ')[0]) ? standard : UNKNOWN_STATEMENT,
    );
  return lines.length === PRECEDING_LINES_MAX ? [UNKNOWN_STATEMENT, ...statements] : statements;
}

function toAmbiguityFinding(
  { because, parsedRemark, parsedLine, literalLine, others, respell }: PossibleMeanings,
  readAs: string,
  toStandardForm: ToStandardForm,
  family: AmbiguityFamily | undefined,
): AmbiguityFinding {
  const choices = new Map([[parsedLine ?? readAs, parsedRemark]]);
  for (const [text, remark] of Object.entries(others)) {
    const standard = toStandardForm(text);
    if (standard !== undefined && standard !== readAs && !choices.has(standard))
      choices.set(standard, remark);
  }
  // List the likeliest meaning first.
  const [old, ...rest] = choices;
  const sorted = family !== undefined ? [...rest, old] : [old, ...rest];
  const question = rejectWithChoices(because, {});
  return {
    because,
    readAs,
    literal: literalLine ?? parsedLine ?? readAs,
    family,
    respell,
    choices: sorted.map(([text, remark]) => ({ end: 0, text, doubt: { question, remark } })),
  };
}
