// The text report's line for a test that passed or was interrupted.

import { cellsOf } from '../../../../sim/index.ts';
import {
  hardWrapped,
  counted,
  grouped,
  printable,
  type Style,
} from '../../../../sim/view/index.ts';
import { isUnreachedStateGap } from './account.ts';
import type { TestOutcome } from './reporter.ts';

/** The smallest terminal width at which the hash is shown. */
const WIDTH_TO_SHOW_HASH = 120;
/** The smallest terminal width at which the ticks and the seed are shown. */
const WIDTH_TO_SHOW_TICKS_AND_SEED = 60;

/**
 * Formats a test's line, or several lines on a narrow terminal. The test's name is never cut. First
 * the hash is dropped, then the ticks, the seed and the file's folders, and then the name wraps.
 */
export function testResultLines(outcome: TestOutcome, style: Style, width: number): string[] {
  const { result } = outcome;
  const isBad = result.verdict !== 'passed';
  const aim = !isBad && result.gaps?.some(isUnreachedStateGap) === true ? ' (missed its aim)' : '';
  const [paint, mark] = isBad ? [style.remark, '-'] : [aim ? style.remark : style.good, '✓'];
  const facts = ticksSeedAndHashColumns(outcome, width);
  const file = printable(result.file);
  const name = printable(`${isBad ? `${result.verdict}: ` : ''}${result.test}${aim}`);
  const room = width - cellsOf(`${mark} ${facts}`);
  const label = `${file}  ${name}`;
  const shown =
    cellsOf(label) <= room ? label : `${file.slice(file.lastIndexOf('/') + 1)}  ${name}`;
  const [first = '', ...rest] = room === Infinity ? [shown] : hardWrapped(shown, room, room - 2);
  const paintName = isBad ? style.bad : (text: string): string => text;
  const indent = ' '.repeat(cellsOf(`${mark} ${facts}`) + 2);
  return [
    `${paint(mark)} ${style.faint(facts)}${paintName(first)}`,
    ...rest.map((line) => `${indent}${paintName(line)}`),
  ];
}

/**
 * The fixed-width columns before the test's name, with their padding. Empty on a narrow terminal.
 */
function ticksSeedAndHashColumns({ result, seeds }: TestOutcome, width: number): string {
  if (width < WIDTH_TO_SHOW_TICKS_AND_SEED) return '';
  if (seeds !== undefined && result.failure === undefined)
    return `${counted(seeds.passed, 'seed').padStart(12)}  `;
  const ticks = `${grouped(result.ticks).padStart(6)} ticks`;
  const hash = width < WIDTH_TO_SHOW_HASH ? '' : `${result.hash}  `;
  return `${ticks}  seed ${printable(result.seed).padEnd(2)}  ${hash}`;
}
