// Runs in the build that has the rules of rules.ts.

import { TestRun } from '../../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../../fuzz/index.ts';
import type { SearchCluster } from '../../../sim/explore/cluster.ts';
import type { Exploration } from '../../../sim/explore/index.ts';
import { type Case, outcomeOf, type Path, runCase } from '../case.ts';
import { forget, hearing } from './log.ts';

export { outcomeOf, runCase } from '../case.ts';
export { CASES } from '../cases/index.ts';
export { hearing } from './log.ts';

export function randomRun(seed: string, path: Exclude<Path, 'adapter'>): string {
  const { test } = new RandomRun({ seed, profile: 'everything', overrides: { ticks: 150 } });
  const run = new TestRun(test, { random: createRandomPort() });
  const guest = { called: () => undefined, copy: () => guest };
  if (path === 'general') run.scope.world.listen(guest);
  if (run.scope.world.isFast !== (path === 'fast')) throw new Error('it takes the other path');
  while (!run.advance(1_000)) continue;
  return outcomeOf(run.result());
}

/** What rules hear from the start of a search on. */
export function search(given: string, scope: string, worlds: boolean) {
  const searches: Exploration[] = [];
  const onStart = (one: Exploration): void => {
    searches.push(one);
    forget();
  };
  const lines = `explore ${scope}; no convergence`;
  const heard = hearing(() => runCase({ given, lines }, 'fast', { explore: { worlds, onStart } }));
  return { ...heard, over: searches[0].over, states: searches[0].states };
}

/** The core search numbers no messages, and no requests of operators. */
const HIDDEN = [
  'id',
  'request',
  'checksum',
  'prevLogChecksum',
  'headerChecksum',
  'chain',
  'previous',
];
const SCOPE = '9 terms, 3 commands, 9 crashes, 2 changes, 9 snapshots, partitions, 1 line';

type Hearing = ReturnType<typeof hearing>;

/**
 * Tries the same lines in both kinds of search, and returns what rules hear of each. `choose` is given the
 * lines that can follow, and ends the walk with undefined.
 */
export function walk(one: Case, choose: (lines: string[]) => string | undefined) {
  const steps: { line: string; core: Hearing; worlds: Hearing }[] = [];
  const onStart = (started: Exploration): void => {
    let alone = started['path'][0].cluster;
    let whole = started['start'];
    for (let commands = 0; !whole.hasFailed;) {
      const possible = started['moves'].filter(({ node, applies }) =>
        applies(alone.nodes[node], commands),
      );
      const lines = possible.map(({ line }) => line(whole['trial'].world));
      const line = choose(lines);
      if (line === undefined) break;
      const move = possible[lines.indexOf(line)];
      if (move.costs === 'commands') commands += 1;
      [alone, whole] = [alone.copy(), whole.copy()];
      const play = (cluster: SearchCluster) => () => {
        cluster.act(move);
        cluster.settle();
        return cluster.hasFailed;
      };
      const [core, worlds] = [alone, whole].map((cluster) => hearing(play(cluster), 200, HIDDEN));
      steps.push({ line, core, worlds });
    }
    started.status = 'exhausted';
  };
  const result = runCase({ ...one, lines: `explore ${SCOPE}; no convergence` }, 'fast', {
    explore: { onStart },
  });
  if (result.verdict !== 'passed') throw new Error(outcomeOf(result));
  return steps;
}
