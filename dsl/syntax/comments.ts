// Turns arbitrary text into scenario comments, such as a panic message at the top of a saved failure.

/** Matches the comment on the `edition` line of a saved failure. Its groups are the statement and the checksum. */
export const SEAL_COMMENT_PATTERN =
  /^(edition [\d.]+\s+)# saved by Whitewater \S+, checksum (\w+)/m;

/** Longer texts are truncated. Nothing is lost, because running the scenario prints the whole text again. */
const LINES_MAX = 50;
const COLUMNS_MAX = 2_000;

/** Turns each line of a text into a `#` comment that the parser and editors accept, whatever the text is. */
export function commentLines(text: string): string[] {
  const lines = text.trimEnd().split(/\r\n|\n|\r/, LINES_MAX + 1);
  return lines.map((line, at) => commentOf(at === LINES_MAX ? '…' : line));
}

/** Turns one line into a `#` comment, truncated and without control characters. */
export function commentOf(line: string): string {
  const start = line.length > COLUMNS_MAX ? `${line.slice(0, COLUMNS_MAX)}…` : line;
  // A file with many control characters is rejected as binary, and regular expressions end a line at U+2028.
  return `# ${start.replace(/(?!\t)[\p{Cc}\p{Cs}\u2028\u2029\ufffd]/gu, ' ')}`.trimEnd();
}
