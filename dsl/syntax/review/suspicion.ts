// How words with a second meaning are described.

import type { Context } from '../wordings/matcher.ts';
import type { LineReading } from '../wordings/readings.ts';
import type { Surroundings } from './surroundings.ts';

/** Some words of a line, in lower case with blanks between them and without `the`, and their usual form. */
export interface Passage {
  readonly words: string;
  readonly usual: string;
}

/** A phrase of a line that has been read, and all that is known around it. */
export interface Suspect extends Passage {
  /** The statement that it is in. One line can have several. */
  readonly step: Passage;
  readonly line: Passage;
  /** What its statement does with a condition. `during` is a check in every tick for some time. */
  readonly asker: 'check' | 'during' | 'wait' | 'always' | 'never' | 'when' | undefined;
  /** The condition of its statement. */
  readonly condition: string;
  readonly moved: LineReading['moved'];
  /** Whether the line is valid without any wording. */
  readonly isAsWritten: boolean;
  readonly isInTest: boolean;
  readonly lineNumber: number;
  readonly context: Context;
  readonly surroundings: Surroundings;
  /** The usual forms of the statements of its test before its own. See `UNKNOWN`. */
  above(): readonly string[];
  /** The line with a text in the place of this phrase. */
  instead(text: string): string;
  /** The line with a text in the place of this statement. */
  insteadOfStep(text: string): string;
}

/** Why a line has several meanings. */
export interface Meanings {
  readonly because: string;
  /** What follows the meaning of older editions in the hint. */
  readonly read: string;
  /** That meaning in other words, if its usual form is suspect, too. */
  readonly same?: string;
  /** The other meanings as whole lines, each with what follows it in the hint. Those that are not valid are left out. */
  readonly others: Readonly<Record<string, string>>;
}

/** Words that may have a second meaning in a phrase. The function gets the groups of the match. */
export type Suspicion = readonly [
  phrase: string,
  words: RegExp,
  meanings: (suspect: Suspect, ...groups: string[]) => Meanings | false,
];

/** The switch of the first edition that rejects a wording. Earlier editions only warn, even in a strict run. */
export type LaterRejection = 'rejectsMisreadings' | 'rejectsUnclearGroups';
