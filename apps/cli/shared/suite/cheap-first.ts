// Orders the suite with the cheapest files first. This applies with `--bail`, with `--watch` and on
// a server, where the user waits for the first failure.

import { readFileSync } from 'node:fs';
import { type Implementation, isServer } from '../../../../sim/index.ts';
import type { InputFile } from '../../../system/files/collect.ts';

const ESTIMATED_TICKS_PER_STATEMENT = 4;
const ESTIMATED_TICKS_PER_TIMEOUT = 20;
/**
 * A tick with random faults and client requests takes about this many times as long as an idle
 * tick.
 */
const RANDOM_TICK_COST_FACTOR = 5;
/**
 * Matches single-node scenarios, which run last on a server. Many servers never elect a leader in a
 * cluster of one, and that minor problem should not be the first failure that the user sees.
 */
const SINGLE_NODE_CLUSTER = /^cluster of 1\b/m;

export function sortCheapestFilesFirst(
  files: readonly InputFile[],
  about?: Implementation,
): InputFile[] {
  const isOfServer = about !== undefined && isServer(about);
  return files
    .map((file) => {
      const text = readFileSync(file.path, 'utf8');
      return {
        file,
        isLast: isOfServer && SINGLE_NODE_CLUSTER.test(text),
        cost: estimatedTicksOf(text),
      };
    })
    .sort((one, other) => Number(one.isLast) - Number(other.isLast) || one.cost - other.cost)
    .map(({ file }) => file);
}

/**
 * Estimates the ticks of a suite's scenario from the first words of each line, because parsing all
 * files would delay the first test. This is reliable enough, since the suite's files are formatted.
 */
export function estimatedTicksOf(text: string): number {
  let cost = 0;
  let rounds = 1;
  for (const line of text.split('\n')) {
    const [verb, second, third] = line.trim().split(' ');
    const count = Number(second) || 0;
    if (verb === 'repeat') rounds = count;
    else if (verb === 'end') rounds = 1;
    else if (verb === 'run') cost += RANDOM_TICK_COST_FACTOR * (Number(third) || 0);
    else if (verb === 'tick' && count > 0)
      cost += rounds * count * (third === 'timeouts' ? ESTIMATED_TICKS_PER_TIMEOUT : 1);
    else if (verb !== '' && verb !== '#') cost += rounds * ESTIMATED_TICKS_PER_STATEMENT;
  }
  return cost;
}
