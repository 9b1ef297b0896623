// A watch that ends is the endless watch up to its end. The oracles are that watch, and `check`.

import { describe, expect, it, onTestFinished } from 'vitest';
import { snapshotEventCounts } from '../../../dsl/conditions/evaluate.ts';
import type { EventCountBaseline } from '../../../dsl/conditions/predicate-kind.ts';
import type { RunOptions, TestResult } from '../../../dsl/index.ts';
import { sweep } from '../../setup/sweep.ts';
import { drawPredicate, isValid } from './drawn-conditions.ts';
import {
  conditionOf,
  diceOf,
  drawLines,
  finish,
  IMPLEMENTATIONS,
  lineAt,
  NODES,
  observe,
  passes,
  start,
} from './drawn-runs.ts';

const SEEDS = Array.from({ length: sweep(40, 3) }, (_, seed) => seed + 1);
const WATCHES_PER_RUN = 12;

/** A run's result, and how many events and statements it had looked at when it ended. */
function counted(
  lines: readonly string[],
  options: RunOptions,
): TestResult & { readonly moment: number } {
  const run = start(lines, options);
  run.scope.world.makeRoom(NODES.length - 1);
  let moment = 0;
  run.addInvariant({ name: 'count', check: () => void (moment += 1) });
  return { ...finish(run), moment };
}

describe.each(IMPLEMENTATIONS)('on %s', (name, connect) => {
  it('a watch fails exactly if the endless one fails before its end', () => {
    const raft = connect();
    onTestFinished(() => void raft?.end());
    const problems: string[] = [];
    const seen = { failsInTime: 0, failsTooLate: 0 };
    for (const seed of SEEDS) {
      const dice = diceOf(`ends ${name} ${seed}`);
      const options: RunOptions = { seed: String(seed), ...(raft && { raft }) };
      const lines = drawLines(dice, options);
      const at = 1 + dice.below(lines.length / 3);
      const withLine = (line: string) => lines.toSpliced(at, 0, line);
      const runs = (line: string) => isValid([line]) && !start(withLine(line), options).hasEnded;
      const ends = Array.from(
        { length: 3 * WATCHES_PER_RUN },
        () => drawPredicate(dice).text,
      ).filter(
        (text) => runs(`always 0.term < 999 until ${text}`) && !(raft && text.includes('because')),
      );
      const marks = new Map<string, EventCountBaseline>();
      /** By condition: the first moment from the watch's line on at which `check` passes. */
      const comesAt = new Map<string, number>();
      /** The tick of each moment, and whether a statement is what led to it. */
      const moments: { tick: number; isOfLine: boolean }[] = [];
      let since: number | undefined;
      let lastLine = 0;
      observe(withLine('tick 0'), options, (scope, line) => {
        const isOfLine = line !== lastLine || moments.at(-1)?.isOfLine === true;
        const tick = scope.world.now;
        moments.push({
          tick,
          isOfLine: line !== lastLine || (isOfLine && moments.at(-1)?.tick === tick),
        });
        lastLine = line;
        if (line < lineAt(at)) return;
        since ??= tick;
        for (const text of ends) {
          if (!marks.has(text))
            marks.set(text, snapshotEventCounts(conditionOf(text), scope.world));
          if (!comesAt.has(text) && passes(text, scope, marks.get(text)))
            comesAt.set(text, moments.length);
        }
      });
      for (let found = 0, tries = 0; found < WATCHES_PER_RUN && tries < 200; tries += 1) {
        const watch = `${dice.pick(['always', 'never'])} ${drawPredicate(dice).text}`;
        if (!runs(watch)) continue;
        const { verdict, ticks, moment } = counted(withLine(watch), options);
        if (verdict !== 'failed') continue;
        found += 1;
        const age = ticks - since!;
        // A statement in the tick of the failure comes after that tick's end.
        const shortest = moments[moment - 1].isOfLine ? age + 1 : age;
        const until = dice.pick([...comesAt.keys()]);
        const cases = [
          [`for ${Math.max(shortest, 1)}`, true],
          ...(shortest > 1 ? [[`for ${shortest - 1}`, false] as const] : []),
          [`until ${until}`, moment < comesAt.get(until)!],
        ] as const;
        for (const [end, mustFail] of cases) {
          const result = counted(withLine(`${watch} ${end}`), options);
          seen[mustFail ? 'failsInTime' : 'failsTooLate'] += 1;
          const isRight = mustFail
            ? result.verdict === 'failed' && result.moment === moment
            : result.verdict === 'passed';
          if (!isRight)
            problems.push(
              `seed ${seed}: \`${watch} ${end}\` is ${result.verdict} at tick ${result.ticks}`,
            );
        }
      }
    }
    expect(problems).toEqual([]);
    expect(Math.min(seen.failsInTime, seen.failsTooLate)).toBeGreaterThan(3 * SEEDS.length);
  });
});
