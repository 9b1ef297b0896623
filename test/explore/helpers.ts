import { readFileSync } from 'node:fs';
import * as language from '../../dsl/index.ts';
import type { Exploration } from '../../sim/explore/index.ts';

export const PLAIN = 'cluster of 3 with preVote off, checkQuorum off';

export const BUGS = JSON.parse(readFileSync('fixtures/explore/bugs.json', 'utf8')) as {
  found: { cluster: string; scope: string; worlds?: boolean; bugs: string[] }[];
  leftOut: { why: string; bugs: string[] }[];
};

/** Runs a test whose lines are separated by semicolons. `plan` is all that it has carried out. */
export function explored(
  text: string,
  options: language.RunOptions = {},
  engine: Pick<typeof language, 'parseFile' | 'TestRun' | 'recordingText'> = language,
) {
  const { tests, diagnostics } = engine.parseFile('test.raft', text.replaceAll('; ', '\n'));
  if (tests.length === 0) throw new Error(diagnostics[0].message);
  const searches: Exploration[] = [];
  const explore = { ...options.explore, onStart: (search: Exploration) => searches.push(search) };
  const run = new engine.TestRun(tests[0], { ...options, explore, record: true });
  while (!run.advance(1_000)) continue;
  return {
    search: searches[0],
    result: run.result(),
    plan: engine.recordingText(tests[0], run.recording),
  };
}

/** The results of one search over the built-in Raft alone and one over whole worlds. */
export function bothWays(text: string) {
  return [false, true].map((worlds) => {
    const { over, status, states, depth, abandoned } = explored(text, {
      explore: { worlds },
    }).search;
    return { over, status, states, depth, abandoned };
  });
}
