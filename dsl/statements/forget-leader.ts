import { faults } from '../../sim/index.ts';
import { requestOnNodes } from '../scope/each-node.ts';
import { rejectionProblem } from '../scope/members.ts';
import type { Problem } from '../results/result.ts';
import { nodes, statement } from './building-blocks.ts';

const LEADER_KEPT_REASON =
  'the lease of its leader may count on it; turn `leaseReads` off, or use `campaign … by force`';

export const forgetLeader = statement({
  family: 'nodes',
  syntax: ['forget leader', { nodes }],
  help: 'Makes followers forget their leader, so that they vote for candidates.',
  example: 'forget leader 2',
  needs: () => ['forget-leader'],
  effect: 'at-once',
  act: ({ nodes }, run) => {
    let refused: Problem | undefined;
    const forget = (id: number): boolean => {
      if (faults.forget(run.world, id)) return true;
      const { core, isLive } = run.world.node(id);
      if (!isLive || core?.role.kind !== 'follower' || core.leaderId < 0) return false;
      const why =
        run.world.raft.library === undefined ? LEADER_KEPT_REASON : 'the library rejects that';
      refused ??= rejectionProblem(id, 'to forget its leader', why);
      return true;
    };
    return requestOnNodes(nodes, run, 'follows a leader', forget, () => 'no-change') ?? refused;
  },
});
