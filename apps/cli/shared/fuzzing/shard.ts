// `--shard 2/8`: which runs of a fuzz session belong to a shard.

import { UsageError } from '../../../system/common/exit.ts';
import { counted } from '../../../../sim/view/index.ts';
import { commandName } from '../../../command-line/index.ts';
import type { RawFuzzOptions } from './options.ts';
import type { RunRange } from '../session/schemas.ts';

export const SHARDS_MAX = 10_000;

/** One shard of a fuzz session, as in `--shard 2/8`. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/**
 * The range of runs that a shard makes. Shards are consecutive ranges, so that with `--bail`,
 * `merge` stops at the same run as a session on one machine would.
 */
export function runRangeOfShard({ index, count }: Shard, runs: number): RunRange {
  const endOf = (shard: number): number => Math.floor((shard * runs) / count);
  return { from: endOf(index - 1), to: endOf(index) };
}

export function shardText({ index, count }: Shard): string {
  return `${index}/${count}`;
}

/**
 * Parses `--shard`, if it was given. Throws a `UsageError` for an invalid value, and for options
 * with which the shards could not be merged.
 */
export function parseShardOption(typed: RawFuzzOptions, runs: number): Shard | undefined {
  if (typed.shard === undefined) return undefined;
  const shard = parseShardFraction(typed.shard);
  if (typed.minutes !== undefined || typed.seconds !== undefined) {
    throw new UsageError(
      'a shard cannot have a time limit, because it must make all of its runs',
      'give the size of the whole fuzz session with --runs, or use --queue',
    );
  }
  if (typed.seed.toLowerCase() === 'random') {
    throw new UsageError(
      'with --seed random, each shard would draw another fuzz session',
      'give all shards one seed, such as the number of the CI run',
    );
  }
  if (typed.updateKnown) {
    throw new UsageError(
      'a shard cannot update the known bugs, because it sees only a part of them',
      `add --update-known to ${commandName()} merge instead`,
    );
  }
  if (shard.count <= runs) return shard;
  throw new UsageError(
    `${counted(runs, 'run')} cannot be divided into ${counted(shard.count, 'shard')}`,
    `--runs is for the whole fuzz session: type --runs ${shard.count} or more`,
  );
}

function parseShardFraction(typed: string): Shard {
  const [index, count] = /^(\d{1,9})\/(\d{1,9})$/.exec(typed.trim())?.slice(1).map(Number) ?? [];
  if (index === undefined || count === undefined || count < 1 || count > SHARDS_MAX) {
    throw new UsageError(
      `--shard ${typed} is not possible`,
      `type the number of this shard and how many there are, as in --shard 2/8; there can be ${counted(SHARDS_MAX, 'shard')}`,
    );
  }
  if (index >= 1 && index <= count) return { index, count };
  throw new UsageError(
    `there is no shard ${index} of ${count}`,
    `shards are counted from 1: type --shard 1/${count} up to --shard ${count}/${count}`,
  );
}
