// Golden lines: compares what `show` printed when the file was last updated with what it prints now.

import { diffArrays } from 'diff';
import type { GoldenLine } from '../syntax/ast.ts';
import type { Span } from '../syntax/diagnostics.ts';
import type { GoldenUpdate } from './result.ts';

/** The update that golden lines need; undefined if they match what was shown. */
export function goldenUpdate(
  file: string,
  show: Span,
  golden: readonly GoldenLine[],
  shown: readonly string[],
): GoldenUpdate | undefined {
  const printed = shown.map((line) => line.trimEnd());
  const isEqual =
    golden.length === printed.length && golden.every(({ text }, at) => text === printed[at]);
  if (isEqual) return undefined;
  const indent = ' '.repeat(show.column - 1);
  return {
    file,
    from: golden[0]?.line ?? show.line + 1,
    to: golden.at(-1)?.line ?? show.line,
    lines: printed.map((line) => `${indent}> ${line}`.trimEnd()),
  };
}

/** The first difference, and its golden line. */
export function firstDifference(
  golden: readonly GoldenLine[],
  shown: readonly string[],
): { readonly expected: string; readonly observed: string; readonly line: number } {
  const length = Math.max(golden.length, shown.length);
  for (let at = 0; at < length; at += 1) {
    const expected = golden[at]?.text;
    const observed = shown[at]?.trimEnd();
    if (expected === observed) continue;
    const line = golden[Math.min(at, golden.length - 1)]?.line ?? 0;
    return { expected: expected ?? 'no more lines', observed: observed ?? 'no more lines', line };
  }
  return { expected: '', observed: '', line: 0 };
}

/** Equal lines that are kept around a difference. */
const DIFF_CONTEXT_LINES = 3;

/** The most changed lines of a diff. Beyond that, all old lines are shown as removed and all new ones as added. */
const DIFF_EDITS_MAX = 2_000;

/**
 * Golden lines and shown lines in one list. Golden lines that were not shown begin with `- `, and new lines with `+ `. Equal lines
 * begin with two spaces and are kept only near a difference.
 */
export function goldenDifference(
  golden: readonly GoldenLine[],
  shown: readonly string[],
): readonly string[] {
  const before = golden.map(({ text }) => text);
  const after = shown.map((line) => line.trimEnd());
  const parts = diffArrays(before, after, { maxEditLength: DIFF_EDITS_MAX }) ?? [
    { value: before, added: false, removed: true },
    { value: after, added: true, removed: false },
  ];
  return trimDiffContext(
    parts.flatMap(({ value, added, removed }) =>
      value.map((line) => `${added ? '+' : removed ? '-' : ' '} ${line}`),
    ),
  );
}

/** Omits equal lines that are far from every difference. */
function trimDiffContext(lines: readonly string[]): readonly string[] {
  const isNear = (at: number): boolean =>
    lines
      .slice(Math.max(0, at - DIFF_CONTEXT_LINES), at + DIFF_CONTEXT_LINES + 1)
      .some((line) => !line.startsWith('  '));
  const kept: string[] = [];
  for (const [at, line] of lines.entries()) {
    if (isNear(at)) kept.push(line);
    else if (kept.at(-1) !== '  …') kept.push('  …');
  }
  return kept;
}
