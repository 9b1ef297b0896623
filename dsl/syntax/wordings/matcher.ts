// Finds all readings of a line. Each phrase is looked for once at each word, so the work grows slowly with the length.

import type { Statement } from '../ast.ts';
import { leavesOfPattern, type Pattern, patternOf } from './pattern.ts';
import type { Meaning, Phrases, Written, Question, Wordings } from './wording.ts';

/** A word, number, string or sign. */
export interface Word {
  readonly text: string;
  readonly lower: string;
  /** Its offsets in the line. */
  readonly start: number;
  readonly end: number;
}

/** What some words may mean. */
export interface Reading {
  /** The word after them. */
  readonly end: number;
  /** Their usual form. */
  readonly text: string;
  /** Why the author must confirm it, and how the hint describes this choice. */
  readonly doubt?: { readonly question: Question; readonly remark: string } | undefined;
  /** The pattern of the wording that has found it. */
  readonly notation?: string | undefined;
  /** The last of the phrases that it is made of. */
  readonly parts?: ReadPart | undefined;
}

/** A phrase within a reading. */
export interface ReadPart {
  readonly phrase: string;
  /** Its first word. */
  readonly at: number;
  readonly reading: Reading;
  readonly before: ReadPart | undefined;
}

/** What the file around a line knows. */
export interface Context {
  /** The usual form of some lines; undefined if they are not all right as they are. */
  usual(text: string): string | undefined;
  /** Whether a client uses this key. */
  isKey(word: string): boolean;
  /** The nodes that the test has so far; 0 if that is not known. */
  readonly nodes: number;
  /** The clients that have made requests so far, the latest last, each with its last request. */
  readonly clients: ReadonlyMap<string, Statement>;
}

/** A line that is being read. */
export interface Line extends Context {
  readonly text: string;
  readonly words: readonly Word[];
}

/** Without a meaning, it means its own words and phrases in their usual form. */
export interface Rule {
  readonly pattern: Pattern;
  readonly meaning?: Meaning;
  /** The pattern as it was declared. */
  readonly notation?: string;
}

/** A part of a line that has a name in patterns. */
export interface Phrase {
  /** What code can find better than a pattern. It comes before the rules. */
  readonly find?: (line: Line, at: number) => readonly Reading[];
  /** Rules in groups. Each group has its own opinion: that of its first rule that fits. */
  readonly groups?: readonly (readonly Rule[])[];
  /** The usual form of a text that a rule has made; undefined rejects it. */
  readonly check?: (text: string, line: Line) => string | undefined;
}

export type PhraseBook = Readonly<Record<string, Wordings | (() => Phrase)>>;

export function rulesOf(wordings: Wordings = {}): readonly Rule[] {
  return Object.entries(wordings).map(([notation, meaning]) => ({
    pattern: patternOf(notation),
    meaning,
    notation,
  }));
}

/** The phrases of a book, ready to be looked for. */
export function phrasesOf(book: PhraseBook): ReadonlyMap<string, Phrase> {
  return new Map(
    Object.entries(book).map(([name, entry]) => [
      name,
      typeof entry === 'function' ? entry() : { groups: [rulesOf(entry)] },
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

/** How far a pattern has come. */
interface State {
  readonly at: number;
  readonly phrases: Phrases;
  readonly usual: string;
  readonly doubt: Reading['doubt'];
  readonly parts: Reading['parts'];
}

/** More readings than these of one phrase at one word are not followed. */
const READINGS_MAX = 24;

/** The readings of one line. */
export class Matcher {
  private readonly line: Line;
  private readonly phrases: ReadonlyMap<string, Phrase>;
  private readonly known: Map<string, Reading[]>[];

  constructor(line: Line, phrases: ReadonlyMap<string, Phrase>) {
    this.line = line;
    this.phrases = phrases;
    this.known = [...line.words, null].map(() => new Map<string, Reading[]>());
  }

  /** The readings of a phrase that begins at a word. */
  read(name: string, at: number): readonly Reading[] {
    const known = this.known[at].get(name);
    if (known !== undefined) return known;
    const phrase = this.phrases.get(name);
    if (phrase === undefined) throw new Error(`there is no phrase ${name}`);
    const found = [...(phrase.find?.(this.line, at) ?? [])];
    // A rule that begins with its own phrase sees what the rules above it have found.
    this.known[at].set(name, found);
    const exact = found.map(({ end }) => end);
    const start: State = { at, phrases: {}, usual: '', doubt: undefined, parts: undefined };
    const states: State[] = [];
    for (const group of phrase.groups ?? []) {
      let taken = exact;
      for (const rule of group) {
        this.match(rule.pattern, start, states);
        if (states.length === 0) continue;
        const open = states.splice(0).filter((state) => !taken.includes(state.at));
        for (const reading of this.apply(rule, at, open, phrase)) {
          taken = [...taken, reading.end];
          if (found.length < READINGS_MAX && !found.some((other) => isSame(other, reading)))
            found.push(reading);
        }
      }
    }
    return found;
  }

  private apply(rule: Rule, at: number, states: readonly State[], { check }: Phrase): Reading[] {
    const { words, nodes } = this.line;
    return states
      .flatMap((state) =>
        meaningsOf(rule, state, { words: textOfWords(words.slice(at, state.at)), nodes }),
      )
      .flatMap((reading) => {
        const text = check === undefined ? reading.text : check(reading.text, this.line);
        return text === undefined ? [] : { ...reading, text, notation: rule.notation };
      });
  }

  /** Adds every way in which a pattern can go on. Most attempts fail at once, and should not allocate. */
  private match(pattern: Pattern, state: State, found: State[]): void {
    const { at, phrases, usual, doubt, parts } = state;
    switch (pattern.kind) {
      case 'word':
        if (at < this.line.words.length && pattern.words.includes(this.line.words[at].lower))
          found.push({ at: at + 1, phrases, usual: `${usual} ${pattern.usual}`, doubt, parts });
        return;
      case 'implied':
        found.push({ at, phrases, usual: `${usual} ${pattern.usual}`, doubt, parts });
        return;
      case 'phrase':
        for (const reading of this.read(pattern.phrase, at)) {
          found.push({
            at: reading.end,
            phrases: { ...phrases, [pattern.name]: reading.text },
            usual: `${usual} ${reading.text}`,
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

  private matchRow(parts: readonly Pattern[], next: number, state: State, found: State[]): void {
    if (next === parts.length) return void found.push(state);
    const from = found.length;
    this.match(parts[next], state, found);
    if (found.length === from) return;
    for (const further of found.splice(from)) this.matchRow(parts, next + 1, further, found);
  }
}

function isSame(one: Reading, other: Reading): boolean {
  const isAsSure = one.doubt === undefined || other.doubt !== undefined;
  return one.end === other.end && one.text === other.text && isAsSure;
}

function meaningsOf({ pattern, meaning }: Rule, state: State, written: Written): Reading[] {
  const { at: end, doubt, parts } = state;
  if (meaning === undefined) return [{ end, text: state.usual, doubt, parts }];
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

/** A phrase of one word. `usual` returns its usual form, or undefined if it is not this phrase. */
export function oneWord(usual: (word: Word, line: Line) => string | undefined): () => Phrase {
  return () => ({
    find(line, at) {
      const word = line.words.at(at);
      const text = word && usual(word, line);
      return text === undefined ? [] : [{ end: at + 1, text }];
    },
  });
}

/** A name of up to four words, in any case and with any signs between them. `usual` gets only its letters. */
export function anyName(usual: (letters: string) => string | undefined): () => Phrase {
  return () => ({
    find({ words }, at) {
      let letters = '';
      return words.slice(at, at + 4).flatMap(({ lower }, offset) => {
        letters += lower.replace(/[._-]/g, '');
        const isWhole = /^[a-z]/.test(lower) && /^[a-z]/.test(words[at].lower);
        const text = isWhole ? usual(letters) : undefined;
        return text === undefined ? [] : { end: at + offset + 1, text };
      });
    },
  });
}

/** Looks names up in a table of usual names, each with its other names. */
export function namesIn(
  table: Readonly<Record<string, string>>,
): (letters: string) => string | undefined {
  const names = new Map(
    Object.entries(table).flatMap(([usual, others]) =>
      [usual.replace(/[^a-z]/gi, ''), ...others.split(' ')].map(
        (name) => [name.toLowerCase(), usual] as const,
      ),
    ),
  );
  return (letters) => names.get(letters) ?? names.get(letters.replace(/s$/, ''));
}
