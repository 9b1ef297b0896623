// What the syntax of a statement is made of. A part says how it is read and what it consists of when it is written.
// Grammar, types, printed form, checks, completion and help all follow from that.

import type { DSLMethodOpts, IOrAlt, IToken, ParserMethod, TokenType } from 'chevrotain';
import type { Statement } from './ast.ts';
import type { Span } from './diagnostics.ts';
import type { ValueGrammar } from './grammar-values.ts';
import type { OperandChecker } from './operand-checker.ts';
import type { Form } from './forms.ts';
import { typeOf } from './tokens.ts';

/** A piece of a statement whose value is a `T`. */
export interface Part<T> {
  readonly form: Form;
  /** Its tokens, if it is always written the same way. */
  readonly tokens?: readonly TokenType[];
  /** Among alternatives that begin with the same token: whether the token after that one means this part. */
  readonly isMeantBy?: (second: IToken) => boolean;
  /** Prepares its reading at one place of a rule. */
  compile(by: Reader): () => T;
  /** Adds its words and values, in the order of the text. */
  leaves(value: T, found: Leaf[]): void;
}

/** A value with what writes and checks it. */
interface ValueLeaf {
  readonly value: unknown;
  write(value: unknown): string;
  readonly check?: ((value: unknown, by: OperandChecker) => void) | undefined;
}

/** What a part consists of: fixed words, a value, lines of text below the statement, or other statements. */
export type Leaf =
  | { readonly words: string; readonly singular?: string }
  | ValueLeaf
  | { readonly lines: readonly string[] }
  | { readonly statement: Statement }
  | { readonly block: readonly Statement[] };

/** Chevrotain's methods. Each call needs a number, its `place`, that no other call in the same rule has. */
export interface Reader {
  readonly values: ValueGrammar;
  place(): number;
  consume(at: number, type: TokenType): IToken;
  subrule<T>(at: number, rule: ParserMethod<[], T>): T;
  option<T>(at: number, read: (() => T) | DSLMethodOpts<T>): T | undefined;
  many(at: number, read: () => unknown): void;
  or<T>(at: number, alternatives: IOrAlt<T>[]): T;
  /** The next token, or the one that is `skipped` tokens after it. */
  next(skipped?: number): IToken;
  /** From a token to the one that was read last. */
  spanFrom(first: IToken): Span;
  /** The rule of a part that many statements have. */
  ruleOf<T>(part: Part<T>): ParserMethod<[], T>;
}

/** Fixed words as they are written, or the name of a field and the part that it holds. */
export type Items = readonly (string | { readonly [field: string]: Part<unknown> })[];
type ValueOf<P> = P extends Part<infer T> ? T : never;
export type FieldsOf<S extends Items> = [Exclude<S[number], string>] extends [never]
  ? unknown
  : [Extract<S[number], LaterField>] extends [never]
    ? ValuesOf<Exclude<S[number], string>>
    : ValuesOf<Exclude<S[number], string | LaterField>> &
        Partial<ValuesOf<Extract<S[number], LaterField>>>;
type ValuesOf<Item> = { readonly [F in Item as keyof F]: ValueOf<F[keyof F]> };
type LaterField = Readonly<Record<string, { readonly isLater: true }>>;

/** A flag that a released statement gains. Its field is optional, because programs make statements too. */
export function laterFlag(words: string): Part<boolean> & { readonly isLater: true } {
  return { ...flag(words), isLater: true };
}

/** The same for a value that may be left out. */
export function laterValue<T>(part: Part<T>): Part<T | null> & { readonly isLater: true } {
  const whole = optional(part);
  return { ...whole, leaves: (value, found) => whole.leaves(value ?? null, found), isLater: true };
}

/**
 * Fixed words and signs. A word with a question mark may be left out. A word can have a synonym, as in `entries/entry`;
 * the first of them is the one that is printed, unless the second is its singular and there is only one.
 */
export function phrase<const P extends string>(words: P): Part<P> {
  const all = words.split(' ');
  // Makes all words keywords now, because a text may be split into tokens before the grammar is built.
  all.forEach(typesOf);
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
      const reads = all.map((word) => readerOf(word, by));
      return () => {
        for (const read of reads) read();
        return words;
      };
    },
    leaves: (_, found) => found.push(leaf),
  };
}

/** The token types of a word and its synonyms. */
function typesOf(word: string): readonly TokenType[] {
  return word
    .replace(/(?<=.)\?$/, '')
    .split(/(?<=.)\//)
    .map(typeOf);
}

function readerOf(word: string, by: Reader): () => unknown {
  const at = by.place();
  const inner = by.place();
  const [only, ...synonyms] = typesOf(word);
  if (only === undefined) return () => undefined;
  if (word.endsWith('?')) return () => by.option(at, () => by.consume(inner, only));
  if (synonyms.length === 0) return () => by.consume(at, only);
  const alternatives = [only, ...synonyms].map((type) => {
    const place = by.place();
    return { ALT: () => by.consume(place, type) };
  });
  return () => by.or(at, alternatives);
}

/** The parts of a sequence, with the names of their fields; fixed words have none. */
type Row = readonly (readonly [field: string, part: Part<unknown>])[];
type Fields = Record<string, unknown>;

function rowOf(items: Items): Row {
  return items.flatMap((item): Row =>
    typeof item === 'string' ? [['', phrase(item)]] : Object.entries(item),
  );
}

/** Several items in a row. */
export function sequence<const S extends Items>(items: S): Part<FieldsOf<S>> {
  const row = rowOf(items);
  return {
    form: row.map(([, part]) => part.form),
    tokens: openingOf(row.map(([, part]) => part)),
    compile: (by) => readerOfRows<FieldsOf<S>>(by, [row]),
    leaves: (value, found) => addLeaves(row, value as Fields, found),
  };
}

function addLeaves(row: Row, fields: Fields, found: Leaf[]): void {
  for (const [field, part] of row) part.leaves(fields[field], found);
}

function readerOfRows<T>(by: Reader, rows: readonly Row[]): () => T {
  const read = compileRows(by, rows);
  return () => {
    const fields: Fields = {};
    read(fields);
    return fields as T;
  };
}

/** Reads one of several rows. Rows that begin with the same part are told apart after it. */
function compileRows(by: Reader, rows: readonly Row[]): (fields: Fields) => void {
  const groups = new Map<Part<unknown> | undefined, Row[]>();
  for (const row of rows) {
    const begin = row[0]?.[1];
    groups.set(begin, [...(groups.get(begin) ?? []), row]);
  }
  const reads = [...groups].map(([part, group]) => {
    if (part === undefined) return () => undefined;
    const [field = ''] = group[0]?.[0] ?? [];
    const read = part.compile(by);
    const next = compileRows(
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
  // A value can be any word, so it comes after what begins with a certain one.
  const parts = [...groups.keys()];
  const last = parts.findLastIndex((part) => part?.tokens === undefined);
  const alternatives = reads.map((read, offset) => {
    const isMeantBy = parts[offset]?.isMeantBy;
    const alternative = { ALT: () => read(current), IGNORE_AMBIGUITIES: offset === last };
    return isMeantBy === undefined
      ? alternative
      : { ...alternative, GATE: () => isMeantBy(by.next(1)) };
  });
  return (fields) => {
    current = fields;
    by.or(at, alternatives);
  };
}

/** The tokens that a sequence always begins with. */
function openingOf(parts: readonly Part<unknown>[]): readonly TokenType[] {
  const end = parts.findIndex(({ tokens }) => tokens === undefined);
  return parts.slice(0, end < 0 ? parts.length : end).flatMap(({ tokens = [] }) => tokens);
}

/** Reads one of several parts that begin differently. */
export function choice<T>(by: Reader, parts: readonly Part<T>[]): () => T {
  const at = by.place();
  const alternatives = parts.map((part) => ({ ALT: part.compile(by) }));
  return () => by.or(at, alternatives);
}

/** One of several phrases that begin with different words. Its value is the phrase. */
export function oneOf<const P extends string>(...texts: readonly P[]): Part<P> {
  const phrases = texts.map((text) => phrase(text));
  return {
    form: { either: texts },
    compile: (by) => choice(by, phrases),
    leaves: (text, found) => found.push({ words: text }),
  };
}

/** One of several sequences; `kind` says which. */
export function either<const A extends Readonly<Record<string, Items>>>(alternatives: A) {
  type Chosen = { [K in keyof A]: { readonly kind: K } & FieldsOf<A[K]> }[keyof A];
  const rows = new Map(
    Object.entries(alternatives).map(([kind, items]) => {
      const label: Part<string> = { form: '', compile: () => () => kind, leaves: () => undefined };
      return [kind, [...rowOf(items), ['kind', label]] satisfies Row] as const;
    }),
  );
  const part: Part<Chosen> = {
    form: { either: [...rows.values()].map((row) => row.map(([, { form }]) => form)) },
    compile: (by) => readerOfRows<Chosen>(by, [...rows.values()]),
    leaves: (value, found) => addLeaves(rows.get(String(value.kind)) ?? [], value, found),
  };
  return part;
}

/** The same part with another value: `make` gets what was read and can ask where; `take` is the reverse. */
export const made = <T, U>(
  part: Part<T>,
  make: (value: T, span: () => Span) => U,
  take: (value: U) => T,
): Part<U> => ({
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

/** The same part with a check of its whole value. */
export const checked = <T>(
  part: Part<T>,
  check: (value: T, by: OperandChecker) => void,
): Part<T> => ({
  ...part,
  leaves(value, found) {
    part.leaves(value, found);
    found.push({ value, write: () => '', check: (_, by) => check(value, by) });
  },
});

/** A part that may be left out, which makes it null. */
export const optional = <T>(part: Part<T>): Part<T | null> => ({
  form: { either: ['', part.form] },
  compile(by) {
    const at = by.place();
    const read = part.compile(by);
    return () => by.option(at, read) ?? null;
  },
  leaves: (value, found) => (value === null ? undefined : part.leaves(value, found)),
});

/** The same for words that a value can also be. The last of them is the value: `has not` asks for the command `not`. */
export const beforeValue = <T>(part: Part<T>): Part<T | null> => ({
  ...optional(part),
  compile(by) {
    const at = by.place();
    const read = part.compile(by);
    const ifNotValue = { GATE: () => by.values.valueFollows(), DEF: read };
    return () => by.option(at, ifNotValue) ?? null;
  },
});

/** Words that may be left out. `meaning` is the value when they are there. */
export const flag = (words: string, meaning = true): Part<boolean> =>
  made(
    optional(phrase(words)),
    (found) => (found === null) !== meaning,
    (value) => (value === meaning ? words : null),
  );

/** A part with fixed words before it. */
export const after = <T>(words: string, part: Part<T>): Part<T> =>
  made(
    sequence([words, { part }]),
    (fields) => fields.part,
    (part) => ({ part }),
  );

/** One or more, with a sign between them or nothing. */
export function list<T>(part: Part<T>, sign?: string): Part<readonly T[]> {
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

/** A list that may be left out, which makes it empty. */
export const orNone = <T>(some: Part<readonly T[]>): Part<readonly T[]> =>
  made(
    optional(some),
    (found) => found ?? [],
    (values) => (values.length === 0 ? null : values),
  );

/** The same part with a rule of its own, which many statements share: that makes the parser faster to build. */
export const shared = <T>(part: Part<T>): Part<T> => ({
  ...part,
  compile(by) {
    const at = by.place();
    const rule = by.ruleOf(part);
    return () => by.subrule(at, rule);
  },
});
