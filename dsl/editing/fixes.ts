// Turns the hints of diagnostics into quick fixes for editors.

import type { Diagnostic, Fix } from '../syntax/diagnostics.ts';
import { maskStringsAndComment, statementIn } from './help.ts';

/** A quick fix, with the title that an editor shows. */
export interface TitledFix extends Fix {
  /** The label in the editor's menu, such as "Write `tick 5`". */
  readonly title: string;
  /** Whether the fix is only an example from the hint's text, and may not be what the author meant. */
  readonly isExample: boolean;
}

/** The quick fixes for a diagnostic, the likeliest first. They keep the indentation and comment of its `line`. */
export function fixesOf(
  { span, hint = '', fixes }: Pick<Diagnostic, 'span' | 'hint' | 'fixes'>,
  line: string,
): readonly TitledFix[] {
  const indent = line.slice(0, line.length - line.trimStart().length);
  const code = {
    ...span,
    column: indent.length + 1,
    endColumn: maskStringsAndComment(line).trimEnd().length + 1,
  };
  const examples = quotedIn(hint).filter((example) => isReplacementForLine(example, line));
  return (fixes ?? examples.map((text) => ({ span: code, text }))).map(({ span, text }) => ({
    span,
    text: text.replaceAll(/(?<=.)\n(?=.)/g, `\n${indent}`),
    title: text === '' ? 'Delete it' : `Write \`${text.trim().replaceAll('\n', '`, then `')}\``,
    isExample: fixes === undefined,
  }));
}

function quotedIn(text: string): string[] {
  return Array.from(text.matchAll(/`(.+?)`/g), ([, quoted]) => quoted);
}

/**
 * Whether `text` can replace `line`: a different valid statement with the same first word, and no
 * placeholders.
 */
function isReplacementForLine(text: string, line: string): boolean {
  const [first] = line.trim().toLowerCase().split(/\s/, 1);
  const isAlike = text.split(' ', 1)[0] === first && text !== maskStringsAndComment(line).trim();
  return isAlike && !/\b[A-Z]+\b/.test(text) && statementIn(text) !== undefined;
}
