import { faults } from '../../sim/index.ts';
import { instruct } from '../run/each-node.ts';
import { refusal } from '../run/members.ts';
import type { Problem } from '../run/result.ts';
import { nodes, statement } from '../syntax/index.ts';

export const forgetLeader = statement({
  family: 'nodes',
  syntax: ['forget leader', { nodes }],
  help: 'Makes followers forget their leader, so that they vote for candidates.',
  example: 'forget leader 2',
  needs: () => ['forget-leader'],
  act: ({ nodes }, run) => {
    let refused: Problem | undefined;
    const forget = (id: number): boolean => {
      if (faults.forget(run.world, id)) return true;
      const { core, isLive } = run.world.node(id);
      if (!isLive || core?.role.kind !== 'follower' || core.leaderId < 0) return false;
      refused ??= refusal(
        id,
        'to forget its leader',
        'the lease of its leader may count on it; turn `leaseReads` off, or use `campaign … by force`',
      );
      return true;
    };
    return instruct(nodes, run, 'follows a leader', forget, () => 'no-change') ?? refused;
  },
});
