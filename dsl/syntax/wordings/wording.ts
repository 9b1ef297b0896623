// How a statement or a condition declares the other ways in which people write it.
//
// A pattern has words, `kill/stop` for synonyms, `write~` for a word with or without its `s`, `[…]` for what may be left
// out, `(… | …)` for alternatives, and signs in single quotes. Capitals name a phrase, such as `NODES` or `TIME`, with a
// digit if there are two. In the meaning, they stand for the usual form of what was written there. `the` counts nowhere.

/** The usual form of each phrase in a pattern; empty for one that was left out. */
export type Phrases = Readonly<Record<string, string>>;

/** The words that fit a pattern, in lower case and with blanks between them, and the number of nodes if it is known. */
export interface Written {
  readonly words: string;
  readonly nodes: number;
}

/** What has several meanings, or none that is exact. Such a line is an error. */
export interface Question {
  /** The error. */
  readonly because: string;
  /** What may be meant, the likeliest first, each with the words that follow it in the hint. */
  readonly choices: Readonly<Record<string, string>>;
  /** The whole hint, if no line means the same. The choices then only show that nothing else is wrong. */
  readonly instead?: string;
}

/** The usual form, in which a line break separates statements. A function can also refuse the pattern. */
export type Meaning =
  string | Question | ((phrases: Phrases, written: Written) => string | Question | undefined);

/** Patterns and their meanings. The first one that fits counts. */
export type Wordings = Readonly<Record<string, Meaning>>;

/** A meaning that the author must confirm or choose. */
export function unclear(because: string, choices: Question['choices']): Question {
  return { because, choices };
}

/** For what the language cannot say. `nearest` is any usual form with the same phrases. */
export function cannot(because: string, instead: string, nearest: string): Question {
  return { because, choices: { [nearest]: '' }, instead };
}

/** A change of members for each of the `NODES`. Only one can be in progress, so each waits until the last `isOver`. */
export function forEachNode(verb: string, isOver: string): Meaning {
  return ({ NODES }) =>
    (NODES.match(/(?:a |two |three |four )?[^\s{}]+/g) ?? [])
      .flatMap((node) => [`${verb} ${node}`, `tick until ${node} ${isOver}`])
      .slice(0, -1)
      .join('\n');
}
