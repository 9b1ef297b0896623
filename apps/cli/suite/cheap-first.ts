// The order of the suite with `--bail`, with `--watch` and on a server, where an author waits for the first failure.

import { readFileSync } from 'node:fs';
import type { FoundFile } from '../../system/files/collect.ts';

const TICKS_PER_LINE = 4;
const TICKS_PER_TIMEOUT = 20;
/** A tick with random faults and clients costs as much as this many quiet ones. */
const RANDOM_TICK = 5;

export function cheapFirst(files: readonly FoundFile[]): FoundFile[] {
  return files
    .map((file) => ({ file, cost: costOf(readFileSync(file.path, 'utf8')) }))
    .sort((one, other) => one.cost - other.cost)
    .map(({ file }) => file);
}

/**
 * Estimates the ticks of a bundled scenario. Those files are formatted, so their words suffice; parsing
 * all of them would delay the first test.
 */
export function costOf(text: string): number {
  let cost = 0;
  let rounds = 1;
  for (const line of text.split('\n')) {
    const [verb, second, third] = line.trim().split(' ');
    const count = Number(second) || 0;
    if (verb === 'repeat') rounds = count;
    else if (verb === 'end') rounds = 1;
    else if (verb === 'run') cost += RANDOM_TICK * (Number(third) || 0);
    else if (verb === 'tick' && count > 0)
      cost += rounds * count * (third === 'timeouts' ? TICKS_PER_TIMEOUT : 1);
    else if (verb !== '' && verb !== '#') cost += rounds * TICKS_PER_LINE;
  }
  return cost;
}
