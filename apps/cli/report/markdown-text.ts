// Foreign text in GitHub's Markdown, so that it is shown as it is.

import { printable, shortened } from '../../../sim/view/index.ts';

/** The length at which a line becomes hard to read. */
const LENGTH_MAX = 300;

const MARKUP = /[\\`*_[\]<>#|~&$]/;
/**
 * The first sign of a formula, a mention, a link to an issue, or an emoji. GitHub looks for those in the rendered text,
 * where backslashes are gone, but not across elements. Only two numbers name an emoji, so `a.raft:4:` stays.
 */
const ADDITION = /\$|(?<![A-Za-z\d])@(?=\w)|#(?=\d)|:(?=(?:100|1234|\d*[A-Za-z_+-][\w+-]*):)/;
const SIGN = new RegExp(`(${ADDITION.source})|${MARKUP.source}`, 'g');

/** Text in which nothing is Markdown or HTML. */
export function escaped(text: string): string {
  return shortened(printable(text), LENGTH_MAX).replace(SIGN, (sign, addition?: string) => {
    const plain = MARKUP.test(sign) ? `\\${sign}` : sign;
    return addition === undefined ? plain : `<span>${plain}</span>`;
  });
}

/** Text as it is typed. */
export function code(text: string): string {
  const fence = fenceFor(text, 1);
  const space = /^`|`$/.test(text) ? ' ' : '';
  return `${fence}${space}${printable(text)}${space}${fence}`;
}

/** Printable lines as a block of code. */
export function fenced(lines: readonly string[]): string {
  const text = lines.join('\n');
  const fence = fenceFor(text, 3);
  return `${fence}text\n${text}\n${fence}`;
}

function fenceFor(text: string, lengthMin: number): string {
  const runs: readonly string[] = text.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((length, run) => Math.max(length, run.length + 1), lengthMin));
}
