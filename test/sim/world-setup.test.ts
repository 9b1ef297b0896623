// An invalid setup is refused with all its problems.

import { describe, expect, it } from 'vitest';
import { setupProblems, World, type WorldSetup } from '../../sim/index.ts';

/** A setup as an untyped program may pass it. */
function untyped(over: object): WorldSetup {
  return { nodes: 3, seed: '1', ...over };
}

describe('a world’s setup', () => {
  it('with the defaults has no problems', () => {
    expect(setupProblems(untyped({}))).toEqual([]);
  });

  it.each([
    { nodes: 0 },
    { nodes: 2.5 },
    { nodes: '3' },
    { nodes: 1000, learners: 2 },
    { seed: undefined },
    { seed: 7 },
    { seed: '' },
    { options: { heartbeat: 2 } },
    { options: { heartbeatTicks: 99 } },
    { nodes: 1, logs: [[1], [1]] },
    { logs: [[2, 1]] },
    { off: ['gravity'] },
  ])('%o is rejected with an explanation', (over) => {
    expect(setupProblems(untyped(over)).join('\n')).toMatchSnapshot();
    expect(() => new World(untyped(over))).toThrowErrorMatchingSnapshot();
  });

  it('is rejected with one error that lists all its problems', () => {
    const broken = untyped({ nodes: 0, seed: '', options: { heartbeatTicks: 99 } });
    expect(() => new World(broken)).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: a world cannot begin so: nodes must be a whole number from 1 to 1001 (got 0); seed must be a text that is not empty (got ''); heartbeatTicks must be smaller than electionTimeoutTicksMin (got 99 and 10)]`,
    );
  });
});
