// Finds and shortens the stack trace in a crashed implementation's message or last output.

import { counted } from './words.ts';

const FRAMES_MAX = 2;
/** Matches a source location: `raft.go:12`, `(Node.java:12)` or `File "node.py", line 12`. */
const SOURCE_LOCATION =
  /([\w$-]{1,100}\.(?:go|rs|java|scala|kt|py|[cm]?[jt]s|cc?|cpp|h))(?::|", line )(\d+)/;
/** Frames of a runtime or a logger, which say how a program crashes, but not where. */
const RUNTIME_OR_LOGGER_FRAME =
  /(?:^|[\s/])runtime\/|\/rustc\/|\bjava\.base\/|\bnode:|\/log(?:ger)?\.go:/;

/** How a stack begins in JavaScript, Java, Go, Python and Rust. */
const STACK_TRACE_START =
  /\n(?=\s+at |\s*goroutine \d+ \[|Traceback \(|\s+File "|stack backtrace:)/;
/** The most lines of a stack that a message quotes. */
const QUOTED_LINES_MAX = 10;

/** A message of a panic up to the stack that some adapters append. */
export function withoutStack(message: string): string {
  return message.split(STACK_TRACE_START, 1)[0].trimEnd();
}

/** The first lines of the stack trace that follows a panic's message. */
export function quotedStack(message: string): string[] {
  const lines = message.slice(withoutStack(message).length).split('\n');
  return lines.flatMap((line) => line.trim() || []).slice(0, QUOTED_LINES_MAX);
}

/**
 * Summarizes a crash's output in one line: the innermost source locations of its stack, or else its last line.
 */
export function crashOutputSummary(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length < 2) return lines.join();
  // In Go, the frames above the panic are those of its handler.
  const from = lines.findLastIndex((line) => line.startsWith('panic(')) + 1;
  const places = lines.slice(from).flatMap((line) => {
    const found = RUNTIME_OR_LOGGER_FRAME.test(line) ? null : SOURCE_LOCATION.exec(line);
    return found === null ? [] : `${found[1]}:${found[2]}`;
  });
  if (output.includes('(most recent call last)')) places.reverse();
  const gist = places.length > 0 ? places.slice(0, FRAMES_MAX).join(', ') : lines.at(-1)?.trim();
  return `${gist ?? ''} (--verbose shows all ${counted(lines.length, 'line')})`;
}
