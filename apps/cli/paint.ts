// Colours, from chalk. Only reports that are shown load it.

import { Chalk, type ChalkInstance } from 'chalk';
import type { Output } from '../system/host.ts';
import { PLAIN, type Style } from '../../sim/view/index.ts';

/** The marks that an output takes. */
export function paintFor(output: Output): Style {
  if (output.colours === 0) return PLAIN;
  const chalk = new Chalk({ level: output.colours });
  return {
    strong: markOf(chalk.bold),
    faint: markOf(chalk.dim),
    good: markOf(chalk.green),
    bad: markOf(chalk.red),
    remark: markOf(chalk.yellow),
  };
}

/**
 * Chalk joins all its arguments, so `lines.map(chalk.red)` would print the number of each line too. Blanks at the end
 * stay outside of the colour, so that they can be trimmed as in plain text.
 */
function markOf(paint: ChalkInstance): (text: string) => string {
  return (text) => {
    const visible = text.trimEnd();
    return paint(visible) + text.slice(visible.length);
  };
}
