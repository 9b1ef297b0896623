// One line to the fields of a statement. Of the kinds that the line may be, the first that fits is meant. If none does,
// the error is where the one that came furthest could not go on.

import { EOF, type IToken, type TokenType } from 'chevrotain';
import { type Action, kinds } from '../statements/kinds.ts';
import { type Accept, SILENT } from './diagnostics.ts';
import { type Form, formsOf, writeItLike } from './forms.ts';
import { grammarFor, prepareFor } from './grammar.ts';
import { describeToken, describeTypes, errorMessages, misspelt } from './parse-errors.ts';
import * as t from './tokens.ts';

/** A kind of statement as a line is compared with it. */
interface Candidate {
  readonly name: string;
  readonly form: Form;
  /** The tokens that it always begins with. */
  readonly opening: readonly TokenType[];
  /** The words in its plainest form. */
  readonly words: readonly TokenType[];
}

const byFirstWord = new Map<string, Candidate[]>();
for (const [name, { syntax }] of kinds) {
  const { form, tokens: opening = [] } = syntax;
  const words = formsOf(form)[0]?.match(/\b[a-z]+\b/g) ?? [];
  const first = words[0] ?? '';
  byFirstWord.set(first, [
    ...(byFirstWord.get(first) ?? []),
    { name, form, opening, words: words.map(t.typeOf) },
  ]);
}

/** The kinds of statements that begin with a word, in lower case; calls of definitions without one. */
export function candidatesFor(word: string): readonly Candidate[] {
  return byFirstWord.get(word) ?? [];
}

/** Makes reading a first text faster. */
export function prepareToRead(text: string): void {
  prepareFor(() => {
    const lower = text.toLowerCase();
    const present = [...byFirstWord].filter(([word]) => lower.includes(word));
    return present.flatMap(([, candidates]) => candidates.map(({ name }) => name));
  });
}

/** Of some kinds that begin with the same word those that a line may be, the likeliest first. */
function likeliest(
  candidates: readonly Candidate[],
  tokens: readonly IToken[],
): readonly Candidate[] {
  if (candidates.length < 2) return candidates;
  let longest = 0;
  let likely: Candidate[] = [];
  for (const candidate of candidates) {
    const { opening } = candidate;
    if (opening.length < longest || !begins(tokens, opening)) continue;
    if (opening.length > longest) likely = [];
    longest = opening.length;
    likely.push(candidate);
  }
  if (likely.length < 2) return likely;
  // A line with all words of a longer form is meant as that.
  const [first] = likely.filter(({ words }) => words.length > longest && hasAll(tokens, words));
  return first === undefined ? likely : [first, ...likely.filter((other) => other !== first)];
}

function begins(tokens: readonly IToken[], opening: readonly TokenType[]): boolean {
  for (let at = 0; at < opening.length; at += 1) {
    if (tokens[at]?.tokenType !== opening[at]) return false;
  }
  return true;
}

function hasAll(tokens: readonly IToken[], words: readonly TokenType[]): boolean {
  return words.every((word) => tokens.some(({ tokenType }) => tokenType === word));
}

/** Reads a line as one of some kinds of statements. Returns undefined after reporting what is wrong. */
export function readStatement(
  tokens: IToken[],
  candidates: readonly Candidate[],
  accept: Accept,
): Action | undefined {
  const likely = likeliest(candidates, tokens);
  const failures: Failure[] = [];
  for (const { name } of likely) {
    const read = readAs(name, tokens);
    if ('action' in read) return read.action;
    failures.push(read);
  }
  if (accept === SILENT) return undefined;
  // The others say what else is possible there.
  for (const candidate of candidates) {
    if (likely.includes(candidate)) continue;
    const read = readAs(candidate.name, tokens);
    if ('at' in read) failures.push(read);
  }
  explain(tokens, failures, candidates, accept);
  return undefined;
}

/** Where a line cannot go on as some statement, and what it expects there: nothing at the end of the statement. */
interface Failure {
  readonly at: number;
  readonly expected: readonly TokenType[];
}

function readAs(name: string, tokens: IToken[]): Failure | { readonly action: Action } {
  const parser = grammarFor(name);
  parser.input = tokens;
  const fields = parser.statements.get(name)?.call(parser);
  const [error] = parser.errors;
  if (error === undefined) return { action: Object.assign(fields ?? {}, { kind: name }) as Action };
  const at = error.token.tokenType === EOF ? tokens.length : tokens.indexOf(error.token);
  return { at, expected: errorMessages.expected };
}

function explain(
  tokens: readonly IToken[],
  failures: readonly Failure[],
  candidates: readonly Candidate[],
  accept: Accept,
): void {
  const furthest = Math.max(...failures.map(({ at }) => at));
  const [likeliest, ...others] = failures.filter(({ at }) => at === furthest);
  // Kinds that differ only in their next word are named together.
  const isWord = (failure: Failure | undefined): boolean => failure?.expected.length === 1;
  const named = isWord(likeliest) ? [likeliest, ...others.filter(isWord)] : [likeliest];
  const expected = named.flatMap((failure) => failure?.expected ?? []);
  const wrong = tokens[furthest];
  const last = tokens.at(-1);
  if (last === undefined) return;
  const found = describeToken(wrong);
  // The client of a request is read like a node.
  const isRequest = tokens[furthest - 1]?.tokenType === t.typeOf('request');
  const wanted = isRequest ? 'a request such as c1.3' : describeTypes(expected);
  const message =
    expected.length === 0
      ? `the statement is complete without ${found}`
      : `expected ${wanted}, but found ${found}`;
  const near = wrong === undefined ? undefined : misspelt(expected, wrong);
  const forms = candidates.map(({ form }) => form);
  // A line that only had this word misspelt is repaired elsewhere, so here more than that is wrong.
  const meant = tokens.map((token) =>
    token === wrong && near !== undefined ? { ...token, image: near } : token,
  );
  const isUnfinished = wrong === undefined || (near !== undefined && wrong === last);
  const hint = writeItLike(forms, meant, isUnfinished);
  accept('syntax', wrong === undefined ? t.spanAfter(last) : t.spanOf(wrong), message, hint);
}
