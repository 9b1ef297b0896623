// Draws the path of one request for a terminal.

import { pathColumns, type PathStep, pathSummary, type RequestPath } from '../../index.ts';
import { hardWrapped, cellsOf, printable } from './printable.ts';
import { PLAIN, type Style } from './style.ts';

/**
 * The smallest width for the text of a step beside its position. If there is less, the text goes
 * below.
 */
const STEP_WIDTH_MIN = 16;

/** The steps of a request and its summary. Empty if the trace does not contain the request. */
export function renderPath(path: RequestPath, width = Infinity, style: Style = PLAIN): string[] {
  if (path.steps.length === 0) return [];
  const steps = pathColumns(path).flatMap(({ place, step }) => {
    const mark = stepHighlighter(step, style);
    const text = printable(step.text);
    const indent = cellsOf(place) + 2;
    if (width - indent < STEP_WIDTH_MIN) {
      const short = place.trim().replace(/ +/g, ' ');
      return [style.faint(short), ...hardWrapped(text, width - 2).map((line) => `  ${mark(line)}`)];
    }
    const [first = '', ...more] = hardWrapped(text, width - indent);
    const rest = more.map((line) => ' '.repeat(indent) + mark(line));
    return [`${style.faint(place)}  ${mark(first)}`, ...rest];
  });
  const summary = pathSummary(path).flatMap((line) =>
    hardWrapped(printable(line), width, width - 2),
  );
  return [...steps, ...summary.map((line) => style.strong(line))];
}

function stepHighlighter({ tone }: PathStep, style: Style): (text: string) => string {
  switch (tone) {
    case 'trouble':
      return style.remark;
    case 'outcome':
      return style.strong;
    case 'progress':
      return (text) => text;
  }
}
