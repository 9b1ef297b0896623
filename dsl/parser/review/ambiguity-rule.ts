// The types with which ambiguity rules are declared.

import type { WordingContext } from '../wordings/matcher.ts';
import type { LineReading } from '../wordings/readings.ts';
import type { SurroundingLines } from './surroundings.ts';

/** A piece of a line, as written and in standard form. `words` is in lower case, spaced evenly, without `the`. */
export interface TranslatedWords {
  readonly words: string;
  readonly standard: string;
}

/** The phrase that an ambiguity rule examines, with its statement, line and file. */
export interface PhraseInContext extends TranslatedWords {
  /** The statement that contains the phrase. One line can have several statements. */
  readonly step: TranslatedWords;
  readonly line: TranslatedWords;
  /** How the statement uses its condition. `during` checks it in every tick for some time. */
  readonly conditionUse: 'check' | 'during' | 'wait' | 'always' | 'never' | 'when' | undefined;
  /** The statement's whole condition in standard form, or empty if it has none. */
  readonly condition: string;
  readonly moved: LineReading['moved'];
  /** Whether the line was written in standard form. */
  readonly isStandardForm: boolean;
  readonly isInTest: boolean;
  readonly lineNumber: number;
  readonly context: WordingContext;
  readonly surroundings: SurroundingLines;
  /** The test's earlier statements in standard form, with `UNKNOWN` for lines whose effect is not known. */
  readonly above: () => readonly string[];
  /** The whole line in standard form, with this phrase replaced by `text`. */
  readonly withPhrase: (text: string) => string;
  /** The whole line in standard form, with the phrase's statement replaced by `text`. */
  readonly withStatement: (text: string) => string;
}

/** What an ambiguity rule reports: the reason, and the meanings for the hint "write `A` for …, or `B` for …". */
export interface PossibleMeanings {
  readonly because: string;
  /** How the hint describes the meaning that was parsed, such as "for that node". */
  readonly parsedRemark: string;
  /** An unambiguous line for the parsed meaning. Only needed if the standard form is ambiguous too. */
  readonly parsedLine?: string;
  /** An unambiguous line that does what was parsed, if `parsedLine` does something more useful. */
  readonly literalLine?: string;
  /** A line for each other meaning, mapped to its description in the hint. Invalid lines are dropped. */
  readonly others: Readonly<Record<string, string>>;
  /** Rewrites the line, if its wording is beyond doubt although its standard form says something else. */
  readonly respell?: (line: string) => string;
}

/**
 * An ambiguity rule. For each phrase of the given name whose words match, `meanings` is called with the
 * capture groups, and returns false if the line is unambiguous after all.
 *
 * `phrase` names a phrase of `wordings/`, such as `TERM` for a predicate. `USUAL` stands for a whole line in
 * standard form, and `WHOLE` for a whole line in an alternative wording.
 */
export type AmbiguityRule = readonly [
  phrase: string,
  words: RegExp,
  meanings: (suspect: PhraseInContext, ...groups: string[]) => PossibleMeanings | false,
];
