// Judges the messages of the violations that a planted bug causes.

import type { RaftFactory } from '../../sim/index.ts';
import type { PlantedEngine } from '../../tools/detection/planting/index.ts';
import { judgeViolation } from './oracle.ts';
import { Witness } from './witness.ts';

const SEEDS = ['1', '2', '3', '4'];

/** The false sentences in the violations of a scenario, with several seeds. */
export function falseSentences(
  engine: PlantedEngine,
  text: string,
  raftFor?: (seed: string) => RaftFactory,
): string[] {
  const [test] = engine.parseFile('scenario.raft', text).tests;
  return SEEDS.flatMap((seed) => {
    const raft = raftFor?.(seed);
    const run = new engine.TestRun(test, { raft, seed, trace: true, lenient: true });
    const members = run.scope.world.initialConfiguration;
    while (!run.advance(1_000));
    const { failure, ticks } = run.result();
    if (failure?.property === undefined) return [];
    const witness = new Witness(failure.events, members, raft === undefined, ticks);
    return judgeViolation(witness, failure).flatMap(({ text, verdict }) =>
      verdict === 'false' ? `seed ${seed}: ${text}` : [],
    );
  });
}
