// HTML in which every inserted text stays text. Only `markup` makes elements, so nothing that a
// scenario, a library or a shard says can become one.

import { basename } from 'node:path';
import { printable, shortened } from '../../../sim/view/index.ts';

/** A library can put megabytes into one message. */
const TEXT_MAX = 4_000;

export interface Markup {
  readonly html: string;
}

/** `false` and `undefined` insert nothing. */
export type Part = Markup | string | number | false | undefined | readonly Part[];

/** A tag for templates. Attributes need double quotes, and line breaks of the template are dropped. */
export function markup(pieces: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return {
    html: pieces.map((piece, at) => piece.replace(/\n */g, '') + htmlOf(parts[at])).join(''),
  };
}

function htmlOf(part: Part): string {
  if (part === undefined || part === false) return '';
  if (typeof part === 'object') return 'html' in part ? part.html : part.map(htmlOf).join('');
  const text = String(part);
  const short = text.length > TEXT_MAX ? shortened(text, TEXT_MAX) : text;
  return printable(short).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** A sentence, with what it has in backticks as code. */
export function prose(text: string): Part {
  return text.split(/`([^`]+)`/).map((part, at) => (at % 2 ? markup`<code>${part}</code>` : part));
}

/** A file in the folder of the overview, as an address. */
export function addressOf(file: string): string {
  return encodeURIComponent(basename(file));
}

/** A line to type, with a button that copies it. */
export function command(line: string): Markup {
  // A browser would also break the line after the dashes of an option.
  const words = line
    .split(/( +)/)
    .map((word, at) => (at % 2 ? word : markup`<span>${word}</span>`));
  return markup`<div class="command"><code>${words}</code><button type="button">Copy</button></div>`;
}

/** A part of the overview, with a link in its bar. */
export interface Section {
  readonly title: string;
  readonly count?: number;
  readonly body: Part;
}
