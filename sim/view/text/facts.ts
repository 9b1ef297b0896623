// Renders the labelled lines of a report, such as `expected` and `observed`.

import { hardWrapped, printable } from './printable.ts';
import { PLAIN, type Style } from './style.ts';
import { withoutControlCharacters, wrapped } from './words.ts';

/** A labelled line of a report, such as `['expected', 'one leader']`. */
export type LabelledFact = readonly [label: string, text: string];

/** The smallest width for a fact beside its label. If there is less, the fact goes below. */
const FACT_WIDTH_MIN = 20;

/**
 * One line per fact, after its label, wrapped at `columns`. If `width` is given, longer words are
 * broken, so that no line has more cells.
 */
export function renderFacts(
  facts: readonly LabelledFact[],
  columns: number,
  style: Style = PLAIN,
  width = Infinity,
): string[] {
  const indent = Math.max(10, ...facts.map(([name]) => name.length + 1));
  const lines: string[] = [];
  let label = '';
  for (const [name, text] of facts) {
    const shown = name === label ? '' : name;
    label = name;
    // Only the observed fact can have several lines, such as the requests of a history.
    const texts =
      name === 'observed' ? withoutControlCharacters(text).split('\n') : [printable(text)];
    if (width < FACT_WIDTH_MIN + indent + 2) {
      if (shown !== '') lines.push(...hardWrapped(shown, width).map(style.faint));
      const below = texts.flatMap((line) => hardWrapped(line, width - 2, width - 4));
      lines.push(...below.map((line, at) => (at === 0 ? `  ${line}` : `    ${line}`)));
      continue;
    }
    const room = Math.max(FACT_WIDTH_MIN, columns - indent - 4);
    const [first = '', ...rest] = texts.flatMap((line) =>
      width === Infinity
        ? wrapped(line, room)
        : hardWrapped(line, Math.min(room, width - indent - 2)),
    );
    lines.push(`${style.faint(shown.padEnd(indent))}${first}`);
    lines.push(...rest.map((line) => `${' '.repeat(indent + 2)}${line}`));
  }
  return lines;
}
