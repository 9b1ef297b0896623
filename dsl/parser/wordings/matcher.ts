// Matches a line against the wording patterns, and finds all its readings: its possible translations into
// standard form. Results are memoised by phrase and position, which avoids exponential backtracking.

import type { Statement } from '../../syntax/ast.ts';
import { leavesOfPattern, type WordingPattern, parseWordingPattern } from './pattern.ts';
import type {
  WordingTranslation,
  CapturedPhrases,
  MatchedWords,
  WordingError,
  Wordings,
} from '../../syntax/wording.ts';

/** A word, number, string or sign. */
export interface Word {
  readonly text: string;
  readonly lower: string;
  /** The character offset at which the word starts in the line. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
}

/** One possible translation of consecutive words into standard form. */
export interface PhraseReading {
  /** The index of the first word after the match. */
  readonly end: number;
  /** The matched words in standard form. */
  readonly text: string;
  /** Set if this reading is only a suggestion. Has the error, and the reading's description in the hint. */
  readonly doubt?: { readonly question: WordingError; readonly remark: string } | undefined;
  /** The source text of the pattern that matched. */
  readonly notation?: string | undefined;
  /** The sub-phrases that matched, as a linked list from the last to the first. */
  readonly parts?: SubphraseMatch | undefined;
}

/** A matched sub-phrase of a reading, linked to the one before it. */
export interface SubphraseMatch {
  readonly phrase: string;
  /** The index of the sub-phrase's first word. */
  readonly at: number;
  readonly reading: PhraseReading;
  readonly before: SubphraseMatch | undefined;
}

/** The facts about the enclosing file and test that wordings depend on. */
export interface WordingContext {
  /** See `MatchedWords`. */
  readonly isLastResort?: boolean;
  /** Parses lines with the grammar alone, and prints them in standard form. Undefined if any is invalid. */
  standard(text: string): string | undefined;
  /** Whether a client uses this key. */
  isKey(word: string): boolean;
  /** The number of nodes that the test has so far, or 0 if it is unknown. */
  readonly nodes: number;
  /** Each client's last request so far, keyed by client id, oldest first. */
  readonly clients: ReadonlyMap<string, Statement>;
}

/** The line that is being matched, split into words, with its context. */
export interface LineToMatch extends WordingContext {
  readonly text: string;
  readonly words: readonly Word[];
}

/** A pattern with its translation. Without `meaning`, the standard forms of the matched pieces are joined. */
export interface WordingRule {
  readonly pattern: WordingPattern;
  readonly meaning?: WordingTranslation;
  /** The pattern as it was declared. */
  readonly notation?: string;
}

/** A nonterminal of the wording patterns, such as `NODES` or `TIME`. */
export interface Phrase {
  /** A matcher in code. Its readings take precedence over rules that match the same words. */
  readonly find?: (line: LineToMatch, at: number) => readonly PhraseReading[];
  /**
   * Within a group, the first rule that matches some words wins. Different groups can give competing
   * readings.
   */
  readonly groups?: readonly (readonly WordingRule[])[];
  /** Validates and normalises the output of a rule. Returns undefined to reject the reading. */
  readonly check?: (text: string, line: LineToMatch) => string | undefined;
}

export type PhraseDeclarations = Readonly<Record<string, Wordings | (() => Phrase)>>;

export function compileWordings(wordings: Wordings = {}): readonly WordingRule[] {
  return Object.entries(wordings).map(([notation, meaning]) => ({
    pattern: parseWordingPattern(notation),
    meaning,
    notation,
  }));
}

/** Compiles phrase declarations for the `WordingMatcher`. */
export function compilePhrases(book: PhraseDeclarations): ReadonlyMap<string, Phrase> {
  return new Map(
    Object.entries(book).map(([name, entry]) => [
      name,
      typeof entry === 'function' ? entry() : { groups: [compileWordings(entry)] },
    ]),
  );
}

const WORDS = new RegExp(
  [
    String.raw`"(?:[^"\\]|\\.)*"|[“„][^“”]*[“”]|(?<![\p{L}\d])['‘][^'’]*['’](?![\p{L}\d])|['’]s\b`,
    String.raw`\d{1,3}(?:,\d{3})+\b|\d+\.\d+|\d+(?=(?:ticks?|ms|s|secs?|seconds?|x)\b)`,
    String.raw`\$?\d*[\p{L}_](?:[\p{L}\d_-]*[\p{L}\d_])?(?:['’]t\b)?|\d+`,
    String.raw`<[-=]+>|[-=]+>|[<>:]=|[=!]=+|&&|\|\||\.\.+|--|\S`,
  ].join('|'),
  'gu',
);

/** The words of a text, without `the`. */
export function wordsOf(text: string): readonly Word[] {
  const all = [...text.matchAll(WORDS)].map(({ 0: word, index: start }) => {
    const lower = word.toLowerCase().replace('’', "'");
    return { text: word, lower, start, end: start + word.length };
  });
  return all.filter(({ lower }, at) => lower !== 'the' || at === all.length - 1);
}

/** Words in lower case, with a blank between any two. */
export function textOfWords(words: readonly Word[]): string {
  return words.map(({ lower }) => lower).join(' ');
}

/** A partial match of a pattern: the index of the next word, and what has been captured so far. */
interface PartialMatch {
  readonly at: number;
  readonly phrases: CapturedPhrases;
  readonly standard: string;
  readonly doubt: PhraseReading['doubt'];
  readonly parts: PhraseReading['parts'];
}

/** The most readings that are kept for one phrase at one position, to bound the work. */
const READINGS_MAX = 24;

/**
 * Matches phrases in one line. `known` memoises the readings by position and phrase, and has one extra
 * position for the end of the line, where a phrase can still match no words.
 */
export class WordingMatcher {
  private readonly line: LineToMatch;
  private readonly phrases: ReadonlyMap<string, Phrase>;
  private readonly known: Map<string, PhraseReading[]>[];

  constructor(line: LineToMatch, phrases: ReadonlyMap<string, Phrase>) {
    this.line = line;
    this.phrases = phrases;
    this.known = [...line.words, null].map(() => new Map<string, PhraseReading[]>());
  }

  /** All readings of the phrase `name` that start at word index `at`. */
  read(name: string, at: number): readonly PhraseReading[] {
    const known = this.known[at].get(name);
    if (known !== undefined) return known;
    const phrase = this.phrases.get(name);
    if (phrase === undefined) throw new Error(`there is no phrase ${name}`);
    const found = [...(phrase.find?.(this.line, at) ?? [])];
    // Memoise before matching, so that a left-recursive rule sees the results of earlier rules, and
    // terminates.
    this.known[at].set(name, found);
    const exact = found.map(({ end }) => end);
    const start: PartialMatch = {
      at,
      phrases: {},
      standard: '',
      doubt: undefined,
      parts: undefined,
    };
    const states: PartialMatch[] = [];
    for (const group of phrase.groups ?? []) {
      let taken = exact;
      for (const rule of group) {
        this.match(rule.pattern, start, states);
        if (states.length === 0) continue;
        const open = states.splice(0).filter((state) => !taken.includes(state.at));
        for (const reading of this.apply(rule, at, open, phrase)) {
          taken = [...taken, reading.end];
          if (
            found.length < READINGS_MAX &&
            !found.some((other) => subsumesReading(other, reading))
          )
            found.push(reading);
        }
      }
    }
    return found;
  }

  private apply(
    rule: WordingRule,
    at: number,
    states: readonly PartialMatch[],
    { check }: Phrase,
  ): PhraseReading[] {
    const { words, nodes } = this.line;
    return states
      .flatMap((state) =>
        translateMatch(rule, state, {
          words: textOfWords(words.slice(at, state.at)),
          nodes,
          isLastResort: this.line.isLastResort,
        }),
      )
      .flatMap((reading) => {
        const text = check === undefined ? reading.text : check(reading.text, this.line);
        return text === undefined ? [] : { ...reading, text, notation: rule.notation };
      });
  }

  /**
   * Appends every match of `pattern` from `state` to `found`. Most attempts fail at once, and allocate
   * nothing.
   */
  private match(pattern: WordingPattern, state: PartialMatch, found: PartialMatch[]): void {
    const { at, phrases, standard, doubt, parts } = state;
    switch (pattern.kind) {
      case 'word':
        if (at < this.line.words.length && pattern.words.includes(this.line.words[at].lower))
          found.push({
            at: at + 1,
            phrases,
            standard: `${standard} ${pattern.standard}`,
            doubt,
            parts,
          });
        return;
      case 'implied':
        found.push({ at, phrases, standard: `${standard} ${pattern.standard}`, doubt, parts });
        return;
      case 'phrase':
        for (const reading of this.read(pattern.phrase, at)) {
          found.push({
            at: reading.end,
            phrases: { ...phrases, [pattern.name]: reading.text },
            standard: `${standard} ${reading.text}`,
            doubt: doubt ?? reading.doubt,
            parts: { phrase: pattern.phrase, at, reading, before: parts },
          });
        }
        return;
      case 'either':
        for (const part of pattern.parts) this.match(part, state, found);
        return;
      case 'row':
        return this.matchRow(pattern.parts, 0, state, found);
    }
  }

  private matchRow(
    parts: readonly WordingPattern[],
    next: number,
    state: PartialMatch,
    found: PartialMatch[],
  ): void {
    if (next === parts.length) return void found.push(state);
    const from = found.length;
    this.match(parts[next], state, found);
    if (found.length === from) return;
    for (const further of found.splice(from)) this.matchRow(parts, next + 1, further, found);
  }
}

function subsumesReading(one: PhraseReading, other: PhraseReading): boolean {
  const isAsSure = one.doubt === undefined || other.doubt !== undefined;
  return one.end === other.end && one.text === other.text && isAsSure;
}

function translateMatch(
  { pattern, meaning }: WordingRule,
  state: PartialMatch,
  written: MatchedWords,
): PhraseReading[] {
  const { at: end, doubt, parts } = state;
  if (meaning === undefined) return [{ end, text: state.standard, doubt, parts }];
  const phrases: Record<string, string> = {};
  for (const leaf of leavesOfPattern(pattern))
    if (leaf.kind === 'phrase') phrases[leaf.name] = state.phrases[leaf.name] ?? '';
  const isMade = typeof meaning === 'function';
  const meant = isMade ? meaning(phrases, written) : meaning;
  const filled = (text: string): string =>
    isMade ? text : text.replace(/\b[A-Z]{2,}\d?\b/g, (name) => phrases[name] ?? name).trim();
  if (meant === undefined) return [];
  if (typeof meant === 'string') return [{ end, text: filled(meant), doubt, parts }];
  return Object.entries(meant.choices).map(([text, remark]) => ({
    end,
    text: filled(text),
    doubt: { question: meant, remark },
  }));
}

/** Declares a phrase of one word. The callback returns the word's standard form, or undefined for no match. */
export function singleWordPhrase(
  standard: (word: Word, line: LineToMatch) => string | undefined,
): () => Phrase {
  return () => ({
    find(line, at) {
      const word = line.words.at(at);
      const text = word && standard(word, line);
      return text === undefined ? [] : [{ end: at + 1, text }];
    },
  });
}

/**
 * Declares a phrase for a name of up to four words, so that `commit index`, `commit_index` and `commitIndex`
 * all match. The callback gets the name in lower case without separators, and returns its standard form.
 */
export function multiWordNamePhrase(
  standard: (letters: string) => string | undefined,
): () => Phrase {
  return () => ({
    find({ words }, at) {
      let letters = '';
      return words.slice(at, at + 4).flatMap(({ lower }, offset) => {
        letters += lower.replace(/[._-]/g, '');
        const isWhole = /^[a-z]/.test(lower) && /^[a-z]/.test(words[at].lower);
        const text = isWhole ? standard(letters) : undefined;
        return text === undefined ? [] : { end: at + offset + 1, text };
      });
    },
  });
}

/** Makes a lookup from synonyms to standard names. `table` maps each name to its space-separated synonyms. */
export function synonymLookup(
  table: Readonly<Record<string, string>>,
): (letters: string) => string | undefined {
  const names = new Map(
    Object.entries(table).flatMap(([standard, others]) =>
      [standard.replace(/[^a-z]/gi, ''), ...others.split(' ')].map(
        (name) => [name.toLowerCase(), standard] as const,
      ),
    ),
  );
  return (letters) => names.get(letters) ?? names.get(letters.replace(/s$/, ''));
}
