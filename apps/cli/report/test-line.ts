// The line of a test that passed or was interrupted, in a report for people.

import { cellsOf } from '../../../sim/index.ts';
import { hardWrapped, counted, grouped, printable, type Style } from '../../../sim/view/index.ts';
import type { TestOutcome } from './reporter.ts';

/** Columns from which the hash is shown. */
const HASH_FROM = 120;
/** Columns from which ticks and seed are shown. */
const FACTS_FROM = 60;

/**
 * The line, or several where the terminal has few columns. The test's name is what people look for, so it is never
 * cut: first the hash is left out, then ticks and seed and the file's folders, and a name that is still too long
 * goes on below.
 */
export function testLines(outcome: TestOutcome, style: Style, width: number): string[] {
  const { result } = outcome;
  const isBad = result.verdict !== 'passed';
  const [paint, mark] = isBad ? [style.remark, '-'] : [style.good, '✓'];
  const facts = factsOf(outcome, width);
  const file = printable(result.file);
  const name = printable(`${isBad ? `${result.verdict}: ` : ''}${result.test}`);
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

/** Columns of the same width for all tests, with what parts them from the name; empty without room. */
function factsOf({ result, seeds }: TestOutcome, width: number): string {
  if (width < FACTS_FROM) return '';
  if (seeds !== undefined && result.failure === undefined)
    return `${counted(seeds.passed, 'seed').padStart(12)}  `;
  const ticks = `${grouped(result.ticks).padStart(6)} ticks`;
  const hash = width < HASH_FROM ? '' : `${result.hash}  `;
  return `${ticks}  seed ${printable(result.seed).padEnd(2)}  ${hash}`;
}
