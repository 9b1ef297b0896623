// Looks for a second meaning in a line that has been read. The review never changes how a line is read, so older editions
// run it as before.

import type { IToken } from 'chevrotain';
import { predicatesOf } from '../../conditions/condition.ts';
import type { Statement } from '../ast.ts';
import { reachable } from '../each-statement.ts';
import { operandText } from '../operands.ts';
import { lineText } from '../parser.ts';
import { printStatements } from '../printer.ts';
import { type Context, type Reading, textOfWords, wordsOf } from '../wordings/matcher.ts';
import type { LineReading } from '../wordings/readings.ts';
import { unclear } from '../wordings/wording.ts';
import { COUNTS } from './counts.ts';
import { DROPPED } from './dropped.ts';
import { REQUESTS } from './requests.ts';
import type { Surroundings } from './surroundings.ts';
import type { Meanings, Passage, Suspect } from './suspicion.ts';
import { TENSES } from './tenses.ts';

const SUSPICIONS = [...COUNTS, ...REQUESTS, ...TENSES, ...DROPPED];

/** Longer lines are not reviewed, as they are not read again. */
const TOKENS_MAX = 200;

/** A line with what has been made of it. */
export interface Reviewed {
  readonly tokens: readonly IToken[];
  readonly statements: readonly Statement[];
  /** Absent for a line in its usual form. */
  readonly reading: LineReading | undefined;
  readonly context: Context;
  readonly isInTest: boolean;
  readonly surroundings: Surroundings;
}

/** Why a line has several meanings, how it was read, and lines for each meaning. */
export interface Review {
  readonly because: string;
  readonly readAs: string;
  readonly choices: readonly Reading[];
}

interface Found extends Passage {
  readonly phrase: string;
  readonly step: Passage;
}

/** Undefined for a line with one meaning. `reread` returns the usual form of a line in other words. */
export function review(
  reviewed: Reviewed,
  reread: (text: string) => string | undefined,
): Review | undefined {
  const { tokens, statements, reading, context } = reviewed;
  if (tokens.length > TOKENS_MAX) return undefined;
  if (reading === undefined && !statements.some(isReviewedAsWritten)) return undefined;
  const text = lineText(tokens);
  const usual = reading?.text ?? printStatements(statements).join('\n');
  const line = { words: textOfWords(wordsOf(text)), usual };
  const parts = reading === undefined ? [] : partsOf(reading, reading, line);
  const found: readonly Found[] = [
    ...(parts.some(({ phrase }) => phrase === 'FACTOR') ? [] : termsOf(reviewed, text, line)),
    ...(reading === undefined ? [{ ...line, phrase: 'USUAL', step: line }] : parts),
    ...(reading === undefined ? [] : [{ ...line, phrase: 'WHOLE', step: line }]),
  ];
  for (const [phrase, words, meaningsOf] of SUSPICIONS) {
    for (const one of found) {
      const match = one.phrase === phrase && words.exec(one.words);
      const meanings = match && meaningsOf(suspectOf(one, line, reviewed), ...match.slice(1));
      if (meanings) return reviewOf(meanings, usual, (text) => context.usual(text) ?? reread(text));
    }
  }
  return undefined;
}

/** The usual forms of other statements are checked by their declarations. */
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
    const passage = { words: textOfWords(whole.words.slice(at, reading.end)), usual: reading.text };
    const step = phrase === 'STEP' ? passage : around;
    found.unshift(...partsOf(reading, whole, step), { ...passage, phrase, step });
  }
  return found;
}

/** The predicates of statements that were read by the grammar alone. */
function termsOf({ statements, tokens }: Reviewed, text: string, step: Passage): Found[] {
  const offset = tokens[0].startColumn ?? 1;
  return reachable(statements)
    .flatMap(({ action }) => ('condition' in action ? predicatesOf(action.condition) : []))
    .map((condition) => {
      const { span } = condition;
      const words = textOfWords(wordsOf(text.slice(span.column - offset, span.endColumn - offset)));
      const [usual] = printStatements([{ span, action: { kind: 'always', condition } }]);
      return { phrase: 'TERM', words, usual: usual.slice('always '.length), step };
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

function suspectOf(found: Found, line: Passage, reviewed: Reviewed): Suspect {
  const { step, usual } = found;
  const { reading, tokens } = reviewed;
  const [asker, form] = ASKERS.find(([, form]) => form.test(step.usual)) ?? [];
  const insteadOfStep = (text: string): string => line.usual.replace(step.usual, () => text);
  return {
    ...reviewed,
    ...found,
    line,
    asker,
    condition: form?.exec(step.usual)?.[1] ?? '',
    moved: reading?.moved,
    isAsWritten: reading === undefined,
    lineNumber: tokens[0].startLine ?? 1,
    instead: (text) => insteadOfStep(step.usual.replace(usual, () => text)),
    insteadOfStep,
  };
}

function reviewOf(
  { because, read, same, others }: Meanings,
  readAs: string,
  usualOf: (text: string) => string | undefined,
): Review {
  const choices = new Map([[same ?? readAs, read]]);
  for (const [text, remark] of Object.entries(others)) {
    const usual = usualOf(text);
    if (usual !== undefined && usual !== readAs && !choices.has(usual)) choices.set(usual, remark);
  }
  const question = unclear(because, {});
  return {
    because,
    readAs,
    choices: [...choices].map(([text, remark]) => ({ end: 0, text, doubt: { question, remark } })),
  };
}
