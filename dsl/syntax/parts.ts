// Combinators for declaring the syntax of a statement, as in `['crash', { nodes }, { duration }]`. The
// parser, the TypeScript type, the printer, validation, completion and help are all derived from that one
// declaration.

import type { DSLMethodOpts, IOrAlt, IToken, ParserMethod, TokenType } from 'chevrotain';
import type { Statement } from './ast.ts';
import type { Span } from './diagnostics.ts';
import type { ValueGrammar } from './grammar-values.ts';
import type { OperandChecker } from './operand-checker.ts';
import type { UsageForm } from './forms.ts';
import { typeOf } from './tokens.ts';

/**
 * A piece of syntax that parses to a `T`. `compile` and `leaves` must be inverses: the printed leaves of a
 * value must parse back to that value, because recorded runs are saved as text.
 */
export interface SyntaxPart<T> {
  readonly form: UsageForm;
  /** The token types that this part always starts with, if they are fixed. */
  readonly tokens?: readonly TokenType[];
  /** Chooses among alternatives with the same first token: returns whether the next two tokens select this part. */
  readonly isMeantBy?: (second: IToken, first: IToken) => boolean;
  /** Returns the function that parses this part at one position in a Chevrotain rule. */
  compile(by: RuleBuilder): () => T;
  /** Appends the keywords and operands of a parsed value to `found`, in source order. */
  leaves(value: T, found: SyntaxLeaf[]): void;
}

/** A parsed value, with the functions that print and validate it. */
interface ValueLeaf {
  readonly value: unknown;
  write(value: unknown): string;
  readonly check?: ((value: unknown, by: OperandChecker) => void) | undefined;
}

/** One printable element of a statement: keywords, a value, lines of expected output, or nested statements. */
export type SyntaxLeaf =
  | { readonly words: string; readonly singular?: string }
  | ValueLeaf
  | { readonly lines: readonly string[] }
  | { readonly statement: Statement }
  | { readonly block: readonly Statement[] };

/**
 * The Chevrotain methods that parts parse with. Each call needs an index `at` that is unique within its rule,
 * and `place` allocates one.
 */
export interface RuleBuilder {
  readonly values: ValueGrammar;
  place(): number;
  consume(at: number, type: TokenType): IToken;
  subrule<T>(at: number, rule: ParserMethod<[], T>): T;
  option<T>(at: number, read: (() => T) | DSLMethodOpts<T>): T | undefined;
  many(at: number, read: () => unknown): void;
  or<T>(at: number, alternatives: IOrAlt<T>[]): T;
  /** The next token, or the one that is `skipped` tokens after it. */
  next(skipped?: number): IToken;
  /** The span from `first` to the last consumed token. */
  spanFrom(first: IToken): Span;
  /** The Chevrotain rule of an `asSharedRule` part, which is defined on first use. */
  ruleOf<T>(part: SyntaxPart<T>): ParserMethod<[], T>;
}

/** A syntax declaration. A string stands for keywords, and `{ field: part }` parses a part into that field. */
export type SyntaxItems = readonly (string | { readonly [field: string]: SyntaxPart<unknown> })[];
/** The type that a part parses to. */
export type ValueOf<P> = P extends SyntaxPart<infer T> ? T : never;
/** The type of the object that a syntax declaration parses to. */
export type FieldsOf<S extends SyntaxItems> = [Exclude<S[number], string>] extends [never]
  ? unknown
  : ValuesOf<Exclude<S[number], string>>;
type ValuesOf<Item> = { readonly [F in Item as keyof F]: ValueOf<F[keyof F]> };

/**
 * A part for fixed keywords and punctuation. `word?` is optional, and `ticks/tick` lists synonyms. The
 * printer uses the first synonym, but the singular after a count of one.
 */
export function phrase<const P extends string>(words: P): SyntaxPart<P> {
  const all = words.split(' ');
  // Makes all words keywords now, because a text may be split into tokens before the grammar is built.
  all.forEach(synonymTokenTypes);
  const text = all
    .flatMap((word) => (word.endsWith('?') ? [] : word.replace(/\/.+/, '')))
    .join(' ');
  const [first, singular] = words.split('/');
  const leaf = {
    words: text,
    ...((first === `${singular}s` || words === 'have/has') && { singular }),
  };
  return {
    form: text,
    ...(text === words ? { tokens: all.map(typeOf) } : {}),
    compile(by) {
      const reads = all.map((word) => keywordParser(word, by));
      return () => {
        for (const read of reads) read();
        return words;
      };
    },
    leaves: (_, found) => found.push(leaf),
  };
}

/** The token types of a word and its synonyms. */
function synonymTokenTypes(word: string): readonly TokenType[] {
  return word
    .replace(/(?<=.)\?$/, '')
    .split(/(?<=.)\//)
    .map(typeOf);
}

function keywordParser(word: string, by: RuleBuilder): () => unknown {
  const at = by.place();
  const inner = by.place();
  const [only, ...synonyms] = synonymTokenTypes(word);
  if (only === undefined) return () => undefined;
  if (word.endsWith('?')) return () => by.option(at, () => by.consume(inner, only));
  if (synonyms.length === 0) return () => by.consume(at, only);
  const alternatives = [only, ...synonyms].map((type) => {
    const place = by.place();
    return { ALT: () => by.consume(place, type) };
  });
  return () => by.or(at, alternatives);
}

/** The parts of a sequence, each with its field name. The name is empty for keywords. */
type FieldSequence = readonly (readonly [field: string, part: SyntaxPart<unknown>])[];
type Fields = Record<string, unknown>;

const sharedPhrases = new Map<string, SyntaxPart<string>>();

/** Equal words are one part, so that alternatives can begin with the same words. */
function sharedPhrase(words: string): SyntaxPart<string> {
  const part = sharedPhrases.get(words) ?? phrase(words);
  sharedPhrases.set(words, part);
  return part;
}

function toFieldSequence(items: SyntaxItems): FieldSequence {
  return items.flatMap((item): FieldSequence =>
    typeof item === 'string' ? [['', sharedPhrase(item)]] : Object.entries(item),
  );
}

/** A part that parses its items in order, into an object with their fields. */
export function sequence<const S extends SyntaxItems>(items: S): SyntaxPart<FieldsOf<S>> {
  const row = toFieldSequence(items);
  return {
    form: row.map(([, part]) => part.form),
    tokens: fixedLeadingTokens(row.map(([, part]) => part)),
    compile: (by) => sequenceChoiceParser<FieldsOf<S>>(by, [row]),
    leaves: (value, found) => addLeaves(row, value as Fields, found),
  };
}

function addLeaves(row: FieldSequence, fields: Fields, found: SyntaxLeaf[]): void {
  for (const [field, part] of row) part.leaves(fields[field], found);
}

function sequenceChoiceParser<T>(by: RuleBuilder, rows: readonly FieldSequence[]): () => T {
  const read = compileSequenceChoice(by, rows);
  return () => {
    const fields: Fields = {};
    read(fields);
    return fields as T;
  };
}

/**
 * Compiles a choice between sequences. A common prefix is parsed once before the parser branches, so that one
 * token of lookahead is enough.
 */
function compileSequenceChoice(
  by: RuleBuilder,
  rows: readonly FieldSequence[],
): (fields: Fields) => void {
  const groups = Map.groupBy(rows, (row) => row.at(0)?.[1]);
  const reads = [...groups].map(([part, group]) => {
    if (part === undefined) return () => undefined;
    const [field = ''] = group[0]?.[0] ?? [];
    const read = part.compile(by);
    const next = compileSequenceChoice(
      by,
      group.map((row) => row.slice(1)),
    );
    return (fields: Fields) => {
      const value = read();
      if (field !== '') fields[field] = value;
      next(fields);
    };
  });
  const [only] = reads;
  if (only !== undefined && reads.length === 1) return only;
  let current: Fields = {};
  const at = by.place();
  // A value can be any word, so its alternative overlaps with the keyword alternatives declared before it.
  // Chevrotain is told to ignore that ambiguity.
  const parts = [...groups.keys()];
  const last = parts.findLastIndex((part) => part?.tokens === undefined);
  const alternatives = reads.map((read, offset) => {
    const isMeantBy = parts[offset]?.isMeantBy;
    const alternative = { ALT: () => read(current), IGNORE_AMBIGUITIES: offset === last };
    return isMeantBy === undefined
      ? alternative
      : { ...alternative, GATE: () => isMeantBy(by.next(1), by.next()) };
  });
  return (fields) => {
    current = fields;
    by.or(at, alternatives);
  };
}

/** The tokens that a sequence always begins with. */
function fixedLeadingTokens(parts: readonly SyntaxPart<unknown>[]): readonly TokenType[] {
  const end = parts.findIndex(({ tokens }) => tokens === undefined);
  return parts.slice(0, end < 0 ? parts.length : end).flatMap(({ tokens = [] }) => tokens);
}

/** Compiles a choice between parts that start with different tokens. */
export function choice<T>(by: RuleBuilder, parts: readonly SyntaxPart<T>[]): () => T {
  const at = by.place();
  const alternatives = parts.map((part) => ({ ALT: part.compile(by) }));
  return () => by.or(at, alternatives);
}

/** One of several phrases that begin with different words. Its value is the phrase. */
export function oneOf<const P extends string>(...texts: readonly P[]): SyntaxPart<P> {
  const phrases = texts.map((text) => phrase(text));
  return {
    form: { either: texts },
    compile: (by) => choice(by, phrases),
    leaves: (text, found) => found.push({ words: text }),
  };
}

/** A choice between named sequences. The parsed value has the name of the matching one in `kind`. */
export function either<const A extends Readonly<Record<string, SyntaxItems>>>(alternatives: A) {
  type Chosen = { [K in keyof A]: { readonly kind: K } & FieldsOf<A[K]> }[keyof A];
  const rows = new Map(
    Object.entries(alternatives).map(([kind, items]) => {
      const label: SyntaxPart<string> = {
        form: '',
        compile: () => () => kind,
        leaves: () => undefined,
      };
      return [kind, [...toFieldSequence(items), ['kind', label]] satisfies FieldSequence] as const;
    }),
  );
  const part: SyntaxPart<Chosen> = {
    form: { either: [...rows.values()].map((row) => row.map(([, { form }]) => form)) },
    compile: (by) => sequenceChoiceParser<Chosen>(by, [...rows.values()]),
    leaves: (value, found) => addLeaves(rows.get(String(value.kind)) ?? [], value, found),
  };
  return part;
}

/** Maps the value of a part. `make` converts it after parsing, and `take` converts it back for printing. */
export const mapPart = <T, U>(
  part: SyntaxPart<T>,
  make: (value: T, span: () => Span) => U,
  take: (value: U) => T,
): SyntaxPart<U> => ({
  form: part.form,
  compile(by) {
    const read = part.compile(by);
    return () => {
      const first = by.next();
      return make(read(), () => by.spanFrom(first));
    };
  },
  leaves: (value, found) => part.leaves(take(value), found),
});

/** Adds a validation of the whole parsed value to a part. */
export const withValidation = <T>(
  part: SyntaxPart<T>,
  check: (value: T, by: OperandChecker) => void,
): SyntaxPart<T> => ({
  ...part,
  leaves(value, found) {
    part.leaves(value, found);
    found.push({ value, write: () => '', check: (_, by) => check(value, by) });
  },
});

/** Makes a part optional. Its value is null if it is absent. */
export const optional = <T>(part: SyntaxPart<T>): SyntaxPart<T | null> => ({
  form: { either: ['', part.form] },
  compile(by) {
    const at = by.place();
    const read = part.compile(by);
    return () => by.option(at, read) ?? null;
  },
  leaves: (value, found) => (value === null ? undefined : part.leaves(value, found)),
});

/**
 * An optional keyword that only counts as one if a value follows. In `0 has not foo`, `not` negates, while
 * `0 has not` asks for a command named `not`.
 */
export const optionalBeforeValue = <T>(part: SyntaxPart<T>): SyntaxPart<T | null> => ({
  ...optional(part),
  compile(by) {
    const at = by.place();
    const read = part.compile(by);
    const ifNotValue = { GATE: () => by.values.valueFollows(), DEF: read };
    return () => by.option(at, ifNotValue) ?? null;
  },
});

/** Optional keywords as a boolean, which equals `meaning` if they are present. */
export const flag = (words: string, meaning = true): SyntaxPart<boolean> =>
  mapPart(
    optional(phrase(words)),
    (found) => (found === null) !== meaning,
    (value) => (value === meaning ? words : null),
  );

/** A part with fixed words before it. */
export const after = <T>(words: string, part: SyntaxPart<T>): SyntaxPart<T> =>
  mapPart(
    sequence([words, { part }]),
    (fields) => fields.part,
    (part) => ({ part }),
  );

/** One or more repetitions of a part, separated by `sign` if it is given. */
export function list<T>(part: SyntaxPart<T>, sign?: string): SyntaxPart<readonly T[]> {
  const next = sign === undefined ? part : after(sign, part);
  return {
    form: [part.form, ...(sign === '|' ? [sign, part.form] : [sign ?? '', '…'])],
    compile(by) {
      const first = part.compile(by);
      const at = by.place();
      const more = next.compile(by);
      return () => {
        const found = [first()];
        by.many(at, () => found.push(more()));
        return found;
      };
    },
    leaves: (values, found) =>
      values.forEach((value, at) => (at === 0 ? part : next).leaves(value, found)),
  };
}

/** Makes a list optional. Its value is empty if it is absent. */
export const optionalList = <T>(some: SyntaxPart<readonly T[]>): SyntaxPart<readonly T[]> =>
  mapPart(
    optional(some),
    (found) => found ?? [],
    (values) => (values.length === 0 ? null : values),
  );

/** Compiles a part once, as a rule that many statements share. That makes the parser faster to build. */
export const asSharedRule = <T>(part: SyntaxPart<T>): SyntaxPart<T> => ({
  ...part,
  compile(by) {
    const at = by.place();
    const rule = by.ruleOf(part);
    return () => by.subrule(at, rule);
  },
});
