// Terminal colours, from chalk. Only commands that print a styled report load this file.

import { Chalk, type ChalkInstance } from 'chalk';
import type { CommandOutput } from '../../../system/common/host.ts';
import { PLAIN, type Style } from '../../../../sim/view/index.ts';

/** The text styles for an output: coloured if it supports colours, and otherwise plain. */
export function textStylesFor(output: CommandOutput): Style {
  if (output.colours === 0) return PLAIN;
  const chalk = new Chalk({ level: output.colours });
  return {
    strong: singleArgumentStyle(chalk.bold),
    faint: singleArgumentStyle(chalk.dim),
    good: singleArgumentStyle(chalk.green),
    bad: singleArgumentStyle(chalk.red),
    remark: singleArgumentStyle(chalk.yellow),
  };
}

/**
 * Wraps a chalk style to take one argument: chalk joins all its arguments, so
 * `lines.map(chalk.red)` would print each line's index too. Trailing spaces stay outside the
 * colour, so that they can be trimmed as in plain text.
 */
function singleArgumentStyle(paint: ChalkInstance): (text: string) => string {
  return (text) => {
    const visible = text.trimEnd();
    return paint(visible) + text.slice(visible.length);
  };
}
