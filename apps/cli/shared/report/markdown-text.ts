// Escapes untrusted text for GitHub's Markdown, so that it is shown literally.

import { printable, shortened } from '../../../../sim/view/index.ts';

/** Escaped texts are cut to this length, because longer lines are hard to read. */
const ESCAPED_TEXT_LENGTH_MAX = 300;

const MARKDOWN_SPECIAL_CHARACTER = /[\\`*_[\]<>#|~&$]/;
/**
 * Matches the first character of a formula, mention, issue link or emoji. GitHub looks for those in
 * the rendered text, so a backslash does not escape them, but a `<span>` around the character does.
 * `:100:` and `:1234:` are the only numeric emoji names, so `a.raft:4:` does not match.
 */
const GITHUB_EXTENSION_START =
  /\$|(?<![A-Za-z\d])@(?=\w)|#(?=\d)|:(?=(?:100|1234|\d*[A-Za-z_+-][\w+-]*):)/;
const CHARACTER_TO_ESCAPE = new RegExp(
  `(${GITHUB_EXTENSION_START.source})|${MARKDOWN_SPECIAL_CHARACTER.source}`,
  'g',
);

/** Escapes a text, so that nothing in it is read as Markdown or HTML. */
export function escapeMarkdown(text: string): string {
  return shortened(printable(text), ESCAPED_TEXT_LENGTH_MAX).replace(
    CHARACTER_TO_ESCAPE,
    (sign, addition?: string) => {
      const plain = MARKDOWN_SPECIAL_CHARACTER.test(sign) ? `\\${sign}` : sign;
      return addition === undefined ? plain : `<span>${plain}</span>`;
    },
  );
}

/** Formats a text as inline code. */
export function markdownInlineCode(text: string): string {
  const fence = backtickFenceFor(text, 1);
  const space = /^`|`$/.test(text) ? ' ' : '';
  return `${fence}${space}${printable(text)}${space}${fence}`;
}

/** Formats lines as a code block. The lines must already have passed through `printable`. */
export function markdownCodeBlock(lines: readonly string[]): string {
  const text = lines.join('\n');
  const fence = backtickFenceFor(text, 3);
  return `${fence}text\n${text}\n${fence}`;
}

function backtickFenceFor(text: string, lengthMin: number): string {
  const runs: readonly string[] = text.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((length, run) => Math.max(length, run.length + 1), lengthMin));
}
