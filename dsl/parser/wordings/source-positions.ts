// Maps the tokens of a line's standard form to the source positions of the words that the author wrote, so
// that diagnostics point at the original text.

import type { IToken } from 'chevrotain';

/**
 * Overwrites the positions of the standard form's tokens. A token that also occurs in `written` gets its
 * position there, and any other token covers the written words between its matched neighbours.
 */
export function copySourcePositions(standard: readonly IToken[], written: readonly IToken[]): void {
  const partners = alignTokens(standard, written);
  standard.forEach((token, at) => {
    const before = partners.slice(0, at).findLast((partner) => partner >= 0) ?? -1;
    const after = partners.slice(at).find((partner) => partner >= 0) ?? written.length;
    const isBetween = partners[at] < 0 && after > before + 1;
    const nearest = Math.min(after, written.length - 1);
    const from = isBetween ? before + 1 : nearest;
    const to = isBetween ? after - 1 : nearest;
    // The first and last token stretch to the ends of the line, so that the statement spans all of it.
    const first = written[at === 0 ? 0 : from];
    const last = written[at === standard.length - 1 ? written.length - 1 : to];
    const { startLine, startColumn } = first;
    Object.assign(token, { startLine, startColumn, endLine: startLine, endColumn: last.endColumn });
  });
}

/** For each token of the standard form, its index in `written` by a longest common subsequence, or -1. */
function alignTokens(standard: readonly IToken[], written: readonly IToken[]): readonly number[] {
  const isSame = (one: number, other: number): boolean =>
    standard[one].image.toLowerCase() === written[other].image.toLowerCase();
  const common = [...standard, null].map(() => new Array<number>(written.length + 1).fill(0));
  for (let one = standard.length - 1; one >= 0; one -= 1) {
    for (let other = written.length - 1; other >= 0; other -= 1) {
      common[one][other] = isSame(one, other)
        ? common[one + 1][other + 1] + 1
        : Math.max(common[one + 1][other], common[one][other + 1]);
    }
  }
  let other = 0;
  return standard.map((_, one) => {
    while (other < written.length && !isSame(one, other)) {
      if (common[one + 1][other] >= common[one][other + 1]) return -1;
      other += 1;
    }
    return other < written.length ? other++ : -1;
  });
}
