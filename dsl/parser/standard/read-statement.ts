// Parses a line by trying each kind of statement that starts with its first word. The first kind that parses
// wins. If none does, the error comes from the kind that got furthest.

import { EOF, type IToken, type TokenType } from 'chevrotain';
import { statementKinds } from '../../kinds/kinds.ts';
import type { Action } from '../../syntax/ast.ts';
import { type ReportDiagnostic, IGNORE_DIAGNOSTICS } from '../../syntax/diagnostics.ts';
import {
  type UsageForm,
  allForms,
  formsForHelp,
  isConditionHint,
  usageHint,
} from '../../syntax/forms.ts';
import { grammarFor, prebuildGrammarFor } from './grammar.ts';
import { sectionHint } from './sections.ts';
import {
  describeToken,
  describeTypes,
  expectedTokenRecorder,
  intendedKeyword,
} from './parse-errors.ts';
import type { Family } from '../../statements/statement-kind.ts';
import * as t from '../../syntax/tokens.ts';

/** A kind of statement that a line may be, with the data to rank it against other kinds. */
interface StatementCandidate {
  readonly name: string;
  readonly form: UsageForm;
  readonly family: Family;
  /** The tokens that this kind of statement always starts with. */
  readonly opening: readonly TokenType[];
  /** The keywords of the statement's shortest form. */
  readonly words: readonly TokenType[];
}

const byFirstWord = new Map<string, StatementCandidate[]>();
for (const [name, { syntax, family }] of statementKinds) {
  const { form, tokens: opening = [] } = syntax;
  const words = formsForHelp(form)[0]?.match(/\b[a-z]+\b/g) ?? [];
  const first = words[0] ?? '';
  byFirstWord
    .getOrInsert(first, [])
    .push({ name, form, family, opening, words: words.map(t.typeOf) });
}

/** The kinds of statements that start with a lower-case word. The empty word gives the call of a definition. */
export function candidatesFor(word: string): readonly StatementCandidate[] {
  return byFirstWord.get(word) ?? [];
}

/** Speeds up the first parse, by building a parser for only the statements whose first word is in `text`. */
export function prebuildParserForText(text: string): void {
  prebuildGrammarFor(() => {
    const lower = text.toLowerCase();
    const present = [...byFirstWord].filter(([word]) => lower.includes(word));
    return present.flatMap(([, candidates]) => candidates.map(({ name }) => name));
  });
}

/** The candidates with the longest opening that matches the line, the likeliest first. */
function rankCandidates(
  candidates: readonly StatementCandidate[],
  tokens: readonly IToken[],
): readonly StatementCandidate[] {
  if (candidates.length < 2) return candidates;
  let longest = 0;
  let likely: StatementCandidate[] = [];
  for (const candidate of candidates) {
    const { opening } = candidate;
    if (opening.length < longest || !startsWithTokens(tokens, opening)) continue;
    if (opening.length > longest) likely = [];
    longest = opening.length;
    likely.push(candidate);
  }
  if (likely.length < 2) return likely;
  // Prefer a kind whose later keywords are all in the line too, such as `slow` in `disk 0 slow 5`.
  const [first] = likely.filter(
    ({ words }) => words.length > longest && hasAllKeywords(tokens, words),
  );
  return first === undefined ? likely : [first, ...likely.filter((other) => other !== first)];
}

function startsWithTokens(tokens: readonly IToken[], opening: readonly TokenType[]): boolean {
  for (let at = 0; at < opening.length; at += 1) {
    if (tokens[at]?.tokenType !== opening[at]) return false;
  }
  return true;
}

function hasAllKeywords(tokens: readonly IToken[], words: readonly TokenType[]): boolean {
  return words.every((word) => tokens.some(({ tokenType }) => tokenType === word));
}

/** Parses a line as one of the candidate kinds, or reports a syntax error and returns undefined. */
export function readStatement(
  tokens: IToken[],
  candidates: readonly StatementCandidate[],
  accept: ReportDiagnostic,
): Action | undefined {
  const likely = rankCandidates(candidates, tokens);
  const failures: ParseFailure[] = [];
  for (const { name } of likely) {
    const read = parseAsKind(name, tokens);
    if ('action' in read) return read.action;
    failures.push(read);
  }
  if (accept === IGNORE_DIAGNOSTICS) return undefined;
  // Also try the unlikely kinds, so that the error can list everything that was expected.
  for (const candidate of candidates) {
    if (likely.includes(candidate)) continue;
    const read = parseAsKind(candidate.name, tokens);
    if ('at' in read) failures.push(read);
  }
  reportFurthestFailure(tokens, failures, candidates, accept);
  return undefined;
}

/** The index of the token at which parsing failed, and the token types expected there: none at the line's end. */
interface ParseFailure {
  readonly at: number;
  readonly expected: readonly TokenType[];
}

function parseAsKind(name: string, tokens: IToken[]): ParseFailure | { readonly action: Action } {
  const parser = grammarFor(name);
  parser.input = tokens;
  const fields = parser.statements.get(name)?.call(parser);
  const [error] = parser.errors;
  if (error === undefined) return { action: Object.assign(fields ?? {}, { kind: name }) as Action };
  const at = error.token.tokenType === EOF ? tokens.length : tokens.indexOf(error.token);
  return { at, expected: expectedTokenRecorder.expected };
}

function reportFurthestFailure(
  tokens: readonly IToken[],
  failures: readonly ParseFailure[],
  candidates: readonly StatementCandidate[],
  accept: ReportDiagnostic,
): void {
  const furthest = Math.max(...failures.map(({ at }) => at));
  const [likeliest, ...others] = failures.filter(({ at }) => at === furthest);
  // Kinds that differ only in their next word are named together.
  const isWord = (failure: ParseFailure | undefined): boolean => failure?.expected.length === 1;
  const named = isWord(likeliest) ? [likeliest, ...others.filter(isWord)] : [likeliest];
  const expected = named.flatMap((failure) => failure?.expected ?? []);
  const wrong = tokens[furthest];
  const last = tokens.at(-1);
  if (last === undefined) return;
  const found = describeToken(wrong);
  // In `show request c1.3`, the rule for nodes parses `c1`, so the default message would ask for a node.
  const isRequest = tokens[furthest - 1]?.tokenType === t.typeOf('request');
  const wanted = isRequest ? 'a request such as c1.3' : describeTypes(expected);
  const message =
    expected.length === 0
      ? `the statement is complete without ${found}`
      : `expected ${wanted}, but found ${found}`;
  const near = wrong === undefined ? undefined : intendedKeyword(expected, wrong);
  const forms = candidates.map(({ form }) => form);
  // `LineReader` handles a line with only one typo, so this line has more errors. Show the usage forms that
  // are closest to the respelt line.
  const meant = tokens.map((token) =>
    token === wrong && near !== undefined ? { ...token, image: near } : token,
  );
  const isUnfinished = wrong === undefined || (near !== undefined && wrong === last);
  const usage = usageHint(forms, meant, isUnfinished);
  const isNear =
    near !== undefined || isConditionHint(usage) || isNearForms(forms, tokens, furthest, expected);
  const hint = isNear ? usage : sectionHint(candidates.map(({ family }) => family));
  accept('syntax', wrong === undefined ? t.spanAfter(last) : t.spanOf(wrong), message, hint);
}

/**
 * Whether a line that fails at token `at` is still one of these statements, so that their usage
 * mends it. That is not so if a foreign word stands there, as in `add 3 as witness`, unless it
 * stands for a value that a keyword has announced, as in `crash 0 for ever`.
 */
function isNearForms(
  forms: readonly UsageForm[],
  tokens: readonly IToken[],
  at: number,
  expected: readonly TokenType[],
): boolean {
  const keywords = new Set(
    forms.flatMap(allForms).flatMap((form) => form.match(/\b[a-z]+\b/g) ?? []),
  );
  const isForeign = ({ image }: IToken): boolean =>
    /^[a-z][a-z-]+$/i.test(image) && !keywords.has(image.toLowerCase());
  if (!tokens.slice(at).some(isForeign)) return true;
  const isValue = expected.includes(t.Numeral) && at === tokens.length - 1;
  return isValue && at > 1 && keywords.has(tokens[at - 1].image.toLowerCase());
}
