// Lets ambiguity rules query the other lines of a file. The queries search plain text, because later lines
// are not parsed yet, and the REPL keeps few earlier statements. All results are computed lazily.

/** Matches a request verb and the rest of its line, which holds the values that the client sends. */
const REQUEST_WITH_VALUES =
  /\b(?:writes?|wrote|sets?|puts?|sends?|cas|appends?|proposes?|submits?|stores?|assigns?|swaps?|compare-and-\w+|client(?! \d))\b.*/g;
const CONDITION_LINE =
  /^\s*(?:check|assert|expect|verify|ensure|eventually|always|never|wait|tick)\b/;
/** Lines after which a certain node leads. */
const CHOOSES_LEADER =
  /\b(?:elect|transfer|campaign|nominate)|\b(?:make|given|until|till|wait|await|eventually)\b.*\blead/;
const CRASH_VERB = /\b(?:crash|kill|stop|fail|die|shut|terminate|halt|down|off)/;
/** The most preceding lines that an ambiguity rule looks at. */
export const PRECEDING_LINES_MAX = 200;

export class SurroundingLines {
  private readonly text: () => string;
  private known: readonly string[] | undefined;
  private values: ReadonlySet<string> | undefined;
  private readonly answers = new Map<string, boolean>();

  constructor(text: () => string) {
    this.text = text;
  }

  /** Whether a line of the file matches. */
  mentions(words: RegExp): boolean {
    const answer = this.answers.get(words.source) ?? this.lines.some((line) => words.test(line));
    this.answers.set(words.source, answer);
    return answer;
  }

  /** Whether some client in this file may send `word` as a value. True if the text cannot tell. */
  isValue(word: string): boolean {
    if (this.mentions(/^\s*(?:for|define|use)\b|\brandom\b/)) return true;
    this.values ??= new Set(
      this.lines
        .filter((line) => !CONDITION_LINE.test(line))
        .flatMap((line) => line.match(REQUEST_WITH_VALUES) ?? [])
        .flatMap((rest) => rest.split(/[^\p{L}\d_-]+/u)),
    );
    return this.values.has(word);
  }

  /** How many earlier lines of the same test elect a leader or wait for one. */
  leadersAbove(line: number): number {
    return this.above(line).filter((text) => CHOOSES_LEADER.test(text)).length;
  }

  /**
   * Whether all earlier crashes of the same test name `role`, or there is just one crash, of one numbered
   * node.
   */
  crashesOnly(role: string, line: number): boolean {
    const crashes = this.above(line).filter((text) => CRASH_VERB.test(text));
    return (
      crashes.every((text) => text.includes(role)) ||
      (crashes.length === 1 && crashes[0].match(/\d+/g)?.length === 1)
    );
  }

  /** The lines of the same test that precede a line, up to `PRECEDING_LINES_MAX` of them. */
  above(line: number): readonly string[] {
    const above = this.lines.slice(Math.max(0, line - 1 - PRECEDING_LINES_MAX), line - 1);
    const begin = above.findLastIndex((text) => /\bcluster of\b|^\s*(?:test|cluster)\b/.test(text));
    return above.slice(begin + 1);
  }

  /** The lines of the file in lower case, without comments and test names. */
  private get lines(): readonly string[] {
    return (this.known ??= this.text()
      .toLowerCase()
      .split(/\r\n|\n|\r/)
      .map((line) => line.replace(/#.*|(?<=^test ).*/, '')));
  }
}
