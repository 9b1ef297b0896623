// What a crashed implementation wrote last, in one line.

import { counted } from './words.ts';

const FRAMES_MAX = 2;
/** `raft.go:12`, `(Node.java:12)` or `File "node.py", line 12`. */
const PLACE = /([\w$-]{1,100}\.(?:go|rs|java|scala|kt|py|[cm]?[jt]s|cc?|cpp|h))(?::|", line )(\d+)/;
/** Frames of a runtime or a logger, which say how a program crashes, but not where. */
const PLUMBING = /(?:^|[\s/])runtime\/|\/rustc\/|\bjava\.base\/|\bnode:|\/log(?:ger)?\.go:/;

/** The innermost places of a stack, or the last line of any other text. A single line stays as it is. */
export function stackLine(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length < 2) return lines.join();
  // In Go, the frames above the panic are those of its handler.
  const from = lines.findLastIndex((line) => line.startsWith('panic(')) + 1;
  const places = lines.slice(from).flatMap((line) => {
    const found = PLUMBING.test(line) ? null : PLACE.exec(line);
    return found === null ? [] : `${found[1]}:${found[2]}`;
  });
  if (output.includes('(most recent call last)')) places.reverse();
  const gist = places.length > 0 ? places.slice(0, FRAMES_MAX).join(', ') : lines.at(-1)?.trim();
  return `${gist ?? ''} (--verbose shows all ${counted(lines.length, 'line')})`;
}
