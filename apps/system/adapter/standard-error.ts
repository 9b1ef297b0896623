// What reports show of an adapter's standard error. `--stderr-out` keeps all of it.

/** Standard error is shortened if it has more lines, or longer lines, than these limits. */
const STDERR_LINES_MAX = 60;
const STDERR_LINE_CHARS_MAX = 500;
/** How many of the last lines are always shown. */
const STDERR_LAST_LINES_SHOWN = 10;

/** How Go, Rust, Java, Python and JavaScript say why a program crashed. */
const CRASH_MESSAGE_PATTERN =
  /^(?:panic|fatal error): (.+)|^thread .{0,200} panicked at .*\n(.+)|^(?:Exception in thread ".{0,200}" )?([\w.]{0,200}(?:Error|Exception)\b.+)/gm;

/** The last crash message in a program's standard error, or an empty string. */
export function crashMessageIn(said: string): string {
  return lastCrashMatchIn(said)?.slice(1).join('') ?? '';
}

/**
 * The part of an adapter's standard error that a report shows. Short output is shown whole. Long
 * output is cut to the first lines of the last crash message with its stack trace, and the last
 * lines.
 */
export function stderrExcerptOf(said: string, isCut: boolean): string {
  const lines = said.trimEnd().split('\n');
  const isLong = (line: string): boolean => line.length > STDERR_LINE_CHARS_MAX;
  if (!isCut && lines.length <= STDERR_LINES_MAX && !lines.some(isLong)) return lines.join('\n');
  const end = Math.max(0, lines.length - STDERR_LAST_LINES_SHOWN);
  const start = said.slice(0, lastCrashMatchIn(said)?.index).split('\n').length - 1;
  return [
    ...lines.slice(start, Math.min(end, start + STDERR_LINES_MAX - STDERR_LAST_LINES_SHOWN)),
    '(this is a part of its standard error; to keep all of it, add --stderr-out stderr.log)',
    ...lines.slice(end),
  ]
    .map((line) => (isLong(line) ? `${line.slice(0, STDERR_LINE_CHARS_MAX)}…` : line))
    .join('\n');
}

function lastCrashMatchIn(said: string): RegExpMatchArray | undefined {
  return [...said.matchAll(CRASH_MESSAGE_PATTERN)].at(-1);
}
