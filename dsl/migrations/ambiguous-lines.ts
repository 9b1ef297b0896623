// An ambiguous line used to run with one of its meanings, and a warning. `fmt` writes that meaning in a form
// that has no other.

import type { Diagnostic, Fix } from '../syntax/diagnostics.ts';

export interface ResolvedLine {
  readonly line: number;
  readonly before: string;
  /** One line, or several. */
  readonly after: string;
}

/** A line can be ambiguous in several ways, and one is reported at a time. */
const ROUNDS_MAX = 5;

/** `diagnose` returns the diagnostics of a text, without those of the files that it uses. */
export function withFormerReadings(
  written: string,
  diagnose: (text: string) => readonly Diagnostic[],
): { readonly text: string; readonly resolved: readonly ResolvedLine[] } {
  const original = written.split(/\r\n|\n|\r/);
  // Each item stays one line of the original, so that its number is known.
  const lines = [...original];
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const owners = lines.flatMap((text, at) =>
      text.split('\n').map((_, offset) => ({ at, offset })),
    );
    const fixes = new Map(
      diagnose(lines.join('\n')).flatMap(({ formerReading: fix }) =>
        fix ? [[fix.span.line, fix] as const] : [],
      ),
    );
    if (fixes.size === 0) break;
    for (const [line, fix] of [...fixes].sort(([one], [other]) => other - one)) {
      const { at, offset } = owners[line - 1];
      const parts = lines[at].split('\n');
      lines[at] = parts.with(offset, fixed(parts[offset], fix)).join('\n');
    }
  }
  const resolved = lines.flatMap((after, at) =>
    after === original[at]
      ? []
      : { line: at + 1, before: original[at].trim(), after: after.trim() },
  );
  return { text: resolved.length === 0 ? written : lines.join('\n'), resolved };
}

function fixed(line: string, { span, text }: Fix): string {
  return `${line.slice(0, span.column - 1)}${text}${line.slice(span.endColumn - 1)}`;
}
