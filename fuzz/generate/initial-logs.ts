// Initial logs as in Figure 7 of the paper: the result of an unlucky but correct history.

import type { Dice } from './dice.ts';

/**
 * The terms of the entries in `count` logs. They arise as in Raft: each term has at most one
 * leader, which appends entries to its own log and replicates them to some other nodes. So the logs
 * always match.
 */
export function drawInitialLogs(dice: Dice, count: number): readonly (readonly number[])[] {
  const logs: number[][] = Array.from({ length: count }, () => []);
  const last = dice.between(1, 4);
  for (let term = 1; term <= last; term++) {
    if (dice.chance(25)) continue;
    const leader = dice.between(0, count - 1);
    const own = logs[leader] ?? [];
    // To win the election, this leader's log must be at least as up to date as those of a majority.
    const voters = logs.filter((log) => !isBehind(own, log)).length;
    if (2 * voters <= count) continue;
    const length = dice.between(1, 3);
    for (let added = 0; added < length; added++) own.push(term);
    for (let follower = 0; follower < count; follower++) {
      if (follower === leader || !dice.chance(40)) continue;
      const kept = own.length - dice.between(0, length - 1);
      logs[follower] = own.slice(0, kept);
    }
  }
  return logs;
}

function isBehind(log: readonly number[], other: readonly number[]): boolean {
  const term = log.at(-1) ?? 0;
  const theirs = other.at(-1) ?? 0;
  return term < theirs || (term === theirs && log.length < other.length);
}
