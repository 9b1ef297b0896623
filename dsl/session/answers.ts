// Prints the responses that clients get, for the REPL.

import { grouped, type World } from '../../sim/index.ts';
import { requestOutcomeSentence } from '../conditions/client.ts';

/** The most responses that are printed for one statement. The rest are only counted. */
const ANSWERS_MAX = 20;

/** How many requests of each client have ended. */
export type AnswerCounts = ReadonlyMap<number, number>;

export function answerCounts(world: World): AnswerCounts {
  return new Map([...world.clients].map(([number, { ended }]) => [number, ended.length]));
}

/** A line for each request that has ended since `counts` was taken, oldest first. */
export function answersSince(counts: AnswerCounts, world: World): readonly string[] {
  const ended = [...world.clients]
    .flatMap(([number, client]) => client.ended.slice(counts.get(number) ?? 0))
    .sort((one, other) => one.endedAt - other.endedAt);
  const lines = ended.slice(0, ANSWERS_MAX).map((one) => requestOutcomeSentence(one, world));
  const more = ended.length - lines.length;
  return more === 0 ? lines : [...lines, `… ${grouped(more)} more`];
}
