// The notation for alternative wordings. Each statement has one standard form, which the grammar parses and
// `fmt` prints. A wording maps a pattern to that form: with `'kill/stop NODES [FOR]': 'crash NODES FOR'`, the
// line `kill the leader for 5 ticks` becomes `crash leader for 5`.
//
// In a pattern:
// - `kill/stop` lists synonyms, and `write~` matches `write` or `writes`.
// - `[…]` is optional, and `(… | …)` lists alternatives. Single quotes make such a character literal.
// - Capitals name a phrase, such as `NODES` or `TIME`, with a digit for a second one, as in `NODES2`. In the
//   translation, the name stands for the standard form of the words that the phrase matched.
//
// The word `the` is ignored in the input.

/** The standard form of each phrase that a pattern captured, by name. An omitted phrase is empty. */
export type CapturedPhrases = Readonly<Record<string, string>>;

/** The lower-case words that a pattern matched, and the number of nodes in the test (0 if unknown). */
export interface MatchedWords {
  readonly words: string;
  readonly nodes: number;
  /** Whether the line has been matched before, without any reading. */
  readonly isLastResort?: boolean | undefined;
}

/** The result of a wording that is ambiguous or has no exact translation: an error with suggested lines. */
export interface WordingError {
  /** The error message. */
  readonly because: string;
  /** The suggested translations, the likeliest first, each mapped to its description in the hint. */
  readonly choices: Readonly<Record<string, string>>;
  /** Replaces the hint if the language has no equivalent. `choices` then only serves to validate the operands. */
  readonly instead?: string;
}

/**
 * What a pattern translates to: a standard form with one statement per line, or an error with suggestions. A
 * function computes either from the captures, or returns undefined to reject the match.
 */
export type WordingTranslation =
  | string
  | WordingError
  | ((phrases: CapturedPhrases, written: MatchedWords) => string | WordingError | undefined);

/** Maps patterns to their translations. The first matching pattern wins. */
export type Wordings = Readonly<Record<string, WordingTranslation>>;

/** Rejects a wording with the message `because`, and suggests the `choices` instead. */
export function rejectWithChoices(because: string, choices: WordingError['choices']): WordingError {
  return { because, choices };
}

/**
 * Rejects a wording that the language cannot express, with the hint `instead`. `nearest` is any valid
 * standard form with the same phrases, and is never shown.
 */
export function rejectAsInexpressible(
  because: string,
  instead: string,
  nearest: string,
): WordingError {
  return { because, choices: { [nearest]: '' }, instead };
}

/**
 * Translates `add 3 and 4` into one membership change per node. Only one change can be in progress, so a
 * `tick until NODE …` with the condition `isOver` goes between them.
 */
export function oneChangePerNode(verb: string, isOver: string): WordingTranslation {
  return ({ NODES }) =>
    (NODES.match(/(?:a |two |three |four )?[^\s{}]+/g) ?? [])
      .flatMap((node) => [`${verb} ${node}`, `tick until ${node} ${isOver}`])
      .slice(0, -1)
      .join('\n');
}
