// Checks an accepted line against the ambiguity rules of this folder. A rule only adds a diagnostic, and
// never changes how the line is parsed, so older editions run the line as before.

import type { IToken } from 'chevrotain';
import { predicatesOf } from '../../conditions/condition.ts';
import { firstWords } from '../../statements/kinds.ts';
import type { Statement } from '../ast.ts';
import { reachable } from '../each-statement.ts';
import { operandText } from '../operands.ts';
import { lineText } from '../parser.ts';
import { printStatements } from '../printer.ts';
import { type Context, type Reading, textOfWords, wordsOf } from '../wordings/matcher.ts';
import type { LineReading } from '../wordings/readings.ts';
import { unclear } from '../wordings/wording.ts';
import { COUNTS } from './counts.ts';
import { UNKNOWN } from './course.ts';
import { DROPPED } from './dropped.ts';
import { UNCLEAR_GROUPS } from './groups.ts';
import { MISREADINGS } from './misreadings.ts';
import { REQUESTS } from './requests.ts';
import { ABOVE_MAX, type Surroundings } from './surroundings.ts';
import type { LaterRejection, Meanings, Passage, Suspect, Suspicion } from './suspicion.ts';
import { TENSES } from './tenses.ts';

/** All ambiguity rules. The first match wins, so rules that are errors in more editions come first. */
const SUSPICIONS = [
  ...COUNTS,
  ...REQUESTS,
  ...TENSES,
  ...DROPPED,
  ...MISREADINGS,
  ...UNCLEAR_GROUPS,
];

const OPENERS: ReadonlySet<string> = new Set([...firstWords, 'end']);

/** Lines with more tokens are not checked for ambiguity. They are too long for alternative wordings as well. */
const TOKENS_MAX = 200;

/** A parsed line with the context that the ambiguity rules need. */
export interface Reviewed {
  readonly tokens: readonly IToken[];
  readonly statements: readonly Statement[];
  /** The line's translation into standard form. Absent if the line was written in standard form. */
  readonly reading: LineReading | undefined;
  readonly context: Context;
  readonly isInTest: boolean;
  readonly surroundings: Surroundings;
}

/** Why a line is ambiguous, how it was parsed, and an unambiguous replacement for each meaning. */
export interface Review {
  readonly because: string;
  readonly readAs: string;
  readonly choices: readonly Reading[];
  readonly rejectedBy: LaterRejection | undefined;
}

/** Translates a text into standard form. Returns undefined if it is invalid or has several readings. */
type UsualOf = (text: string) => string | undefined;

interface Found extends Passage {
  readonly phrase: string;
  readonly step: Passage;
}

/**
 * Returns the first ambiguity of a line, if any. `reread` translates an alternative wording into standard
 * form.
 */
export function review(reviewed: Reviewed, reread: UsualOf): Review | undefined {
  const { tokens, statements, reading, context } = reviewed;
  if (tokens.length > TOKENS_MAX) return undefined;
  if (reading === undefined && !statements.some(isReviewedAsWritten)) return undefined;
  const text = lineText(tokens);
  const standard = reading?.text ?? printStatements(statements).join('\n');
  const line = { words: textOfWords(wordsOf(text)), standard };
  const parts = reading === undefined ? [] : partsOf(reading, reading, line);
  const found: readonly Found[] = [
    ...(parts.some(({ phrase }) => phrase === 'FACTOR') ? [] : termsOf(reviewed, text, line)),
    ...(reading === undefined ? [{ ...line, phrase: 'USUAL', step: line }] : parts),
    ...(reading === undefined ? [] : [{ ...line, phrase: 'WHOLE', step: line }]),
  ];
  const toStandardForm: UsualOf = (text) => context.standard(text) ?? reread(text);
  for (const suspicion of SUSPICIONS) {
    const [phrase, words, meaningsOf] = suspicion;
    for (const one of found) {
      const match = one.phrase === phrase && words.exec(one.words);
      const meanings =
        match && meaningsOf(suspectOf(one, line, reviewed, toStandardForm), ...match.slice(1));
      if (meanings)
        return reviewOf(meanings, standard, toStandardForm, laterRejectionOf(suspicion));
    }
  }
  return undefined;
}

function laterRejectionOf(suspicion: Suspicion): LaterRejection | undefined {
  if (UNCLEAR_GROUPS.includes(suspicion)) return 'rejectsUnclearGroups';
  return MISREADINGS.includes(suspicion) ? 'rejectsMisreadings' : undefined;
}

/** Whether the rules here apply to a statement in standard form. Other statements rely on their own `check`. */
function isReviewedAsWritten({ action }: Statement): boolean {
  if ('statement' in action && isReviewedAsWritten(action.statement)) return true;
  if (action.kind === 'clientReads') return /^(?:\d+|nothing|stale)$/.test(operandText(action.key));
  return 'condition' in action || action.kind === 'reconfigure';
}

/** The phrases of a reading, inner ones first. */
function partsOf({ parts }: Reading, whole: LineReading, around: Passage): Found[] {
  const found: Found[] = [];
  for (let part = parts; part !== undefined; part = part.before) {
    const { phrase, at, reading } = part;
    const passage = {
      words: textOfWords(whole.words.slice(at, reading.end)),
      standard: reading.text,
    };
    const step = phrase === 'STEP' ? passage : around;
    found.unshift(...partsOf(reading, whole, step), { ...passage, phrase, step });
  }
  return found;
}

/** Extracts the predicates of a line as `TERM` phrases, for conditions that no wording has split into phrases. */
function termsOf({ statements, tokens }: Reviewed, text: string, step: Passage): Found[] {
  const offset = tokens[0].startColumn ?? 1;
  return reachable(statements)
    .flatMap(({ action }) => ('condition' in action ? predicatesOf(action.condition) : []))
    .map((condition) => {
      const { span } = condition;
      const words = textOfWords(wordsOf(text.slice(span.column - offset, span.endColumn - offset)));
      const [standard] = printStatements([{ span, action: { kind: 'always', condition } }]);
      return { phrase: 'TERM', words, standard: standard.slice('always '.length), step };
    });
}

const ASKERS = [
  ['during', /^repeat .*\ntick\ncheck (.*)/],
  ['when', /^when(?:ever)? ([^:]*)/],
  ['check', /(?:^|\n|: )check (.*)/],
  ['wait', /(?:^|\n)(?:eventually|tick until|aim for) (.*?)(?: within .*)?$/m],
  ['always', /(?:^|: )always (.*)/],
  ['never', /(?:^|: )never (.*)/],
] as const;

function suspectOf(
  found: Found,
  line: Passage,
  reviewed: Reviewed,
  toStandardForm: UsualOf,
): Suspect {
  const { step, standard } = found;
  const { reading, tokens } = reviewed;
  const [conditionUse, form] = ASKERS.find(([, form]) => form.test(step.standard)) ?? [];
  const withStatement = (text: string): string => line.standard.replace(step.standard, () => text);
  return {
    // V8 is many times slower if a literal with further fields begins with a spread.
    line,
    ...reviewed,
    ...found,
    conditionUse,
    condition: form?.exec(step.standard)?.[1] ?? '',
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
  const whole = new RegExp(`(?<![\\w-])${words.replaceAll(/\W/g, '\\$&')}(?![\\w-])`);
  return line.replace(whole.test(line) ? whole : words, () => text);
}

/** The test's earlier statements in standard form. They are parsed again, because the REPL keeps only a few. */
function statementsAbove({ surroundings, tokens }: Reviewed, toStandardForm: UsualOf): string[] {
  const lines = surroundings.above(tokens[0].startLine ?? 1);
  const statements = lines
    .map((line) => line.trim())
    .filter((line) => !/^(?:$|>|\/\/)/.test(line))
    .flatMap((line) => (toStandardForm(line) ?? line).split('\n'))
    .filter((standard) => !standard.startsWith('#'))
    .map((standard) => (OPENERS.has(standard.split(' ')[0]) ? standard : UNKNOWN));
  return lines.length === ABOVE_MAX ? [UNKNOWN, ...statements] : statements;
}

function reviewOf(
  { because, parsedRemark, parsedLine, others }: Meanings,
  readAs: string,
  toStandardForm: UsualOf,
  rejectedBy: LaterRejection | undefined,
): Review {
  const choices = new Map([[parsedLine ?? readAs, parsedRemark]]);
  for (const [text, remark] of Object.entries(others)) {
    const standard = toStandardForm(text);
    if (standard !== undefined && standard !== readAs && !choices.has(standard))
      choices.set(standard, remark);
  }
  // List the likeliest meaning first. For the rules of later editions, that is not the one that was parsed.
  const [old, ...rest] = choices;
  const sorted = rejectedBy !== undefined ? [...rest, old] : [old, ...rest];
  const question = unclear(because, {});
  return {
    because,
    readAs,
    rejectedBy,
    choices: sorted.map(([text, remark]) => ({ end: 0, text, doubt: { question, remark } })),
  };
}
