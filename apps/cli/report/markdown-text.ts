// Escapes untrusted text for GitHub's Markdown, so that it is shown literally.

import { printable, shortened } from '../../../sim/view/index.ts';

/** Escaped texts are cut to this length, because longer lines are hard to read. */
const LENGTH_MAX = 300;

const MARKUP = /[\\`*_[\]<>#|~&$]/;
/**
 * Matches the first character of a formula, mention, issue link or emoji. GitHub looks for those in
 * the rendered text, so a backslash does not escape them, but a `<span>` around the character does.
 * `:100:` and `:1234:` are the only numeric emoji names, so `a.raft:4:` does not match.
 */
const GITHUB_EXTENSION_START =
  /\$|(?<![A-Za-z\d])@(?=\w)|#(?=\d)|:(?=(?:100|1234|\d*[A-Za-z_+-][\w+-]*):)/;
const SIGN = new RegExp(`(${GITHUB_EXTENSION_START.source})|${MARKUP.source}`, 'g');

/** Escapes a text, so that nothing in it is read as Markdown or HTML. */
export function escaped(text: string): string {
  return shortened(printable(text), LENGTH_MAX).replace(SIGN, (sign, addition?: string) => {
    const plain = MARKUP.test(sign) ? `\\${sign}` : sign;
    return addition === undefined ? plain : `<span>${plain}</span>`;
  });
}

/** Formats a text as inline code. */
export function code(text: string): string {
  const fence = fenceFor(text, 1);
  const space = /^`|`$/.test(text) ? ' ' : '';
  return `${fence}${space}${printable(text)}${space}${fence}`;
}

/** Formats lines as a code block. The lines must already have passed through `printable`. */
export function fenced(lines: readonly string[]): string {
  const text = lines.join('\n');
  const fence = fenceFor(text, 3);
  return `${fence}text\n${text}\n${fence}`;
}

function fenceFor(text: string, lengthMin: number): string {
  const runs: readonly string[] = text.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((length, run) => Math.max(length, run.length + 1), lengthMin));
}
