import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { copyNode, type Node, ROLE_KINDS } from '../../core/index.ts';
import { runWithChanges } from '../sim/random-members.ts';
import { runWithFaults } from '../sim/random-faults.ts';
import { slow } from '../setup/tier.ts';
import { plainState } from './driver.ts';

/** Nodes from random runs, in every role, with all kinds of logs, votes, snapshots and timers. */
function randomNodes(seed: number, ticks: number): Node[] {
  const worlds = [runWithFaults(`copy-${seed}`, ticks), runWithChanges(`copy-${seed}`, ticks)];
  return worlds.flatMap(({ nodes }) => nodes.flatMap(({ core }) => (core === null ? [] : [core])));
}

describe('a copy of a node', () => {
  slow.it('is equal in every field, whatever the role', async () => {
    const roles = new Set<string>();
    const anyRun = [
      fc.integer({ min: 0, max: 100_000 }),
      fc.integer({ min: 0, max: 400 }),
    ] as const;
    await fc.assert(
      fc.property(...anyRun, (seed, ticks) => {
        for (const node of randomNodes(seed, ticks)) {
          roles.add(node.role.kind);
          expect(plainState(copyNode(node))).toEqual(plainState(node));
        }
      }),
      { numRuns: 8, seed: 1 },
    );
    // Otherwise, the comparison would prove little.
    expect([...roles].sort()).toEqual([...ROLE_KINDS].sort());
  });

  it('shares no mutable state', () => {
    for (const node of randomNodes(3, 200)) {
      const before = plainState(node);
      const copy = copyNode(node);
      copy.currentTerm += 1;
      copy.options.heartbeatTicks += 1;
      copy.configurations.pop();
      if (copy.log.lastIndex > copy.log.baseIndex) copy.log.truncateFrom(copy.log.baseIndex + 1);
      expect(plainState(node)).toEqual(before);
    }
  });
});
