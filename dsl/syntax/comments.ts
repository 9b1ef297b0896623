// Any text as comments, such as the message of a panic at the top of a saved failure.

/** A comment is only a reminder: running the scenario gives the whole text again. */
const LINES_MAX = 50;
const COLUMNS_MAX = 2_000;

/** One comment for each line of a text. They parse whatever the text is, and stay comments in every editor. */
export function commentLines(text: string): string[] {
  const lines = text.trimEnd().split(/\r\n|\n|\r/, LINES_MAX + 1);
  return lines.map((line, at) => commentOf(at === LINES_MAX ? '…' : line));
}

/** One line as a comment. */
export function commentOf(line: string): string {
  const start = line.length > COLUMNS_MAX ? `${line.slice(0, COLUMNS_MAX)}…` : line;
  // A file with many of these counts as binary, and a regular expression ends a line at U+2028.
  return `# ${start.replace(/(?!\t)[\p{Cc}\p{Cs}\u2028\u2029\ufffd]/gu, ' ')}`.trimEnd();
}
