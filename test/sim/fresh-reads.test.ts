// After convergence, a new read must be answered. The check names the node that does not answer,
// and does not change the world.

import { describe, expect, test } from 'vitest';
import { plantBug } from '../../tools/detection/planting/index.ts';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { findUnservedRead } from '../../sim/liveness/fresh-reads.ts';
import type { World } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';

function worldOf(text: string): World {
  const [found] = parseFile('test.raft', `no convergence\n${text}`).tests;
  if (found === undefined) throw new Error('no test');
  const run = new TestRun(found);
  while (!run.advance(1_000)) continue;
  expect(run.result().verdict).toBe('passed');
  return run.scope.world;
}

const TICKS = 60;

describe('the final check’s read', () => {
  test.each([
    ['with a no-op', 'cluster of 3\ntick until one leader\n'],
    [
      'without a no-op, and with nothing committed yet',
      'cluster of 3 with noop off\ncampaign 0\nsettle\n',
    ],
    ['of one node', 'cluster of 1\ntick until one leader\n'],
    ['with a learner', 'cluster of 2 with 1 learners\ntick until one leader\ntick 10\n'],
  ])('succeeds in a cluster %s, and leaves the world unchanged', (_, text) => {
    const world = worldOf(text);
    const { now, hash } = world;
    const before = hash.toString();
    expect(findUnservedRead(world, TICKS)).toBeUndefined();
    expect([world.now, world.hash.toString()]).toEqual([now, before]);
  });

  test('names an isolated leader that cannot answer, and says why', () => {
    const world = worldOf('cluster of 3\ncampaign 0\nsettle\nisolate 0\n');
    expect(findUnservedRead(world, 5)).toMatchObject({
      node: 0,
      isAtLeader: true,
      isRefused: false,
      why: 'n0 does not know yet which entry it must apply before it answers; it leads: tried by the final check for 5 ticks',
    });
  });
});

/** Bugs that lose a read. */
const MISTAKES: readonly (readonly [string, string, string])[] = [
  [
    'the leader forgets forwarded reads',
    '    beginRead(node, node.role, { request, from, messageId }, out);\n    return;',
    '    return;',
  ],
  [
    'the leader queues nothing',
    '  leader.reads.push({ request, from, messageId, round: leader.round, readIndex: index });\n',
    '',
  ],
];

slow.describe('a planted bug', () => {
  test.each(MISTAKES)('by which %s is reported as a stall', async (_, find, replace) => {
    const engine = await plantBug({
      id: 'reads-lost',
      category: 'read',
      property: 'convergence',
      summary: 'A read is lost.',
      source: 'made up',
      edits: [{ file: 'core/reads.ts', find, replace }],
    });
    const [found] = engine.parseFile('test.raft', 'cluster of 3\ntick until one leader\n').tests;
    const { verdict, failure } = engine.runTest(found);
    expect(verdict).toBe('stalled');
    expect(failure?.observed).toMatchSnapshot();
    expect(failure?.why[0]).toMatchSnapshot();
    // The events are those of the copy in which the read was sent.
    expect(failure?.events.map(({ text }) => text).join('\n')).toContain('read of converged');
  });
});
