// Builds HTML with every inserted text escaped. Only `markup` creates elements, so no text from a
// scenario, a library or a shard can inject one.

import { basename } from 'node:path';
import { printable, shortened } from '../../../../sim/view/index.ts';
import { withoutAdapterArguments } from '../../../system/files/adapter-arguments.ts';

/** Inserted texts are cut to this length, because a library can put megabytes into one message. */
const INSERTED_TEXT_LENGTH_MAX = 4_000;

export interface Markup {
  readonly html: string;
}

/** A value that can be inserted into `markup`. `false` and `undefined` insert nothing. */
export type MarkupPart = Markup | string | number | false | undefined | readonly MarkupPart[];

/**
 * A template tag that escapes inserted texts. Attributes must use double quotes, and the template's
 * line breaks are dropped.
 */
export function markup(pieces: TemplateStringsArray, ...parts: readonly MarkupPart[]): Markup {
  return {
    html: pieces.map((piece, at) => piece.replace(/\n */g, '') + htmlOf(parts[at])).join(''),
  };
}

function htmlOf(part: MarkupPart): string {
  if (part === undefined || part === false) return '';
  if (typeof part === 'object') return 'html' in part ? part.html : part.map(htmlOf).join('');
  const text = withoutAdapterArguments(String(part));
  const short =
    text.length > INSERTED_TEXT_LENGTH_MAX ? shortened(text, INSERTED_TEXT_LENGTH_MAX) : text;
  return printable(short).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** Renders a sentence, with the parts in backticks as `<code>`. */
export function renderWithInlineCode(text: string): MarkupPart {
  return text.split(/`([^`]+)`/).map((part, at) => (at % 2 ? markup`<code>${part}</code>` : part));
}

/** The relative URL of a file in the overview's folder. */
export function relativeUrlOf(file: string): string {
  return encodeURIComponent(basename(file));
}

/** Renders a command line, with a button that copies it. */
export function renderCopyableCommand(line: string): Markup {
  // Each word gets a span, or a browser would also break the line after the dashes of a flag.
  const words = withoutAdapterArguments(line)
    .split(/( +)/)
    .map((word, at) => (at % 2 ? word : markup`<span>${word}</span>`));
  return markup`<div class="command"><code>${words}</code><button type="button">Copy</button></div>`;
}

/** A section of the overview, which gets a link in the navigation bar. */
export interface OverviewSection {
  readonly title: string;
  readonly count?: number;
  readonly body: MarkupPart;
}
