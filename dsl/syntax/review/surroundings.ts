// What the other lines of a file tell about a line. They are taken as plain text, because those below are not read yet, and
// a session keeps few of those above. Nothing is computed before it is needed.

/** A verb of a request, and all that follows it. */
const SENT =
  /\b(?:writes?|wrote|sets?|puts?|sends?|cas|appends?|proposes?|submits?|stores?|assigns?|swaps?|compare-and-\w+|client(?! \d))\b.*/g;
const CONDITION = /^\s*(?:check|assert|expect|verify|ensure|eventually|always|never|wait|tick)\b/;
/** Lines after which a certain node leads. */
const CHOOSES_LEADER =
  /\b(?:elect|transfer|campaign|nominate)|\b(?:make|given|until|till|wait|await|eventually)\b.*\blead/;
const CRASHES = /\b(?:crash|kill|stop|fail|die|shut|terminate|halt|down|off)/;
/** Lines above these are not looked at. */
export const ABOVE_MAX = 200;

export class Surroundings {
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

  /** Whether a client may send a word as a value. */
  isValue(word: string): boolean {
    if (this.mentions(/^\s*(?:for|define|use)\b|\brandom\b/)) return true;
    this.values ??= new Set(
      this.lines
        .filter((line) => !CONDITION.test(line))
        .flatMap((line) => line.match(SENT) ?? [])
        .flatMap((rest) => rest.split(/[^\p{L}\d_-]+/u)),
    );
    return this.values.has(word);
  }

  /** How many lines of its test choose or await a leader above a line. */
  leadersAbove(line: number): number {
    return this.above(line).filter((text) => CHOOSES_LEADER.test(text)).length;
  }

  /** Whether all that its test has crashed above a line was named by a role, or is a single node. */
  crashesOnly(role: string, line: number): boolean {
    const crashes = this.above(line).filter((text) => CRASHES.test(text));
    return (
      crashes.every((text) => text.includes(role)) ||
      (crashes.length === 1 && crashes[0].match(/\d+/g)?.length === 1)
    );
  }

  /** The lines of its test above a line, `ABOVE_MAX` at most. */
  above(line: number): readonly string[] {
    const above = this.lines.slice(Math.max(0, line - 1 - ABOVE_MAX), line - 1);
    const begin = above.findLastIndex((text) => /\bcluster of\b|^\s*(?:test|cluster)\b/.test(text));
    return above.slice(begin + 1);
  }

  /** In lower case, without comments and the names of tests. */
  private get lines(): readonly string[] {
    return (this.known ??= this.text()
      .toLowerCase()
      .split(/\r\n|\n|\r/)
      .map((line) => line.replace(/#.*|(?<=^test ).*/, '')));
  }
}
