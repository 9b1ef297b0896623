// Faults pile up until a cluster cannot commit, and a sequence of faults then has nothing to disturb. So most runs repair
// such a cluster before the next sequence.

import { isReported, newestConfiguration, presumedLeader, type World } from '../../sim/index.ts';
import type { GeneratorContext, FaultGenerator, GeneratorStep } from './context.ts';
import { checkRecoveryWithoutLeader, electingLeaderFirst } from './fault-sequences/parts.ts';
import { nonMembersOf } from './operations.ts';

/** Runs a fault sequence, often after repairing the cluster and electing a leader. */
export function withLeaderAndOptionalRepair(
  context: GeneratorContext,
  sequence: FaultGenerator,
): GeneratorStep {
  const { dice, profile, world } = context;
  const isRepaired = world.lastFaultAt > 0 && dice.chance(profile.freshStartPercent ?? 0);
  if (hasWorkingLeader(world)) {
    const growth = isRepaired && regrowCluster(context);
    return growth ? [growth, sequence] : sequence(context);
  }
  // Sometimes check a bare majority first, because its deadlock would go unnoticed once all nodes are back.
  const repair = [dice.chance(15) && checkRecoveryWithoutLeader, 'calm', 'settle'];
  return [isRepaired && repair, electingLeaderFirst(sequence)];
}

/**
 * Grows the cluster back to three voters. Removals succeed more often than additions, so long runs would end
 * with one.
 */
function regrowCluster(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const { voters, learners } = newestConfiguration(world);
  const lacking = Math.min(3, world.setup.nodes) - voters.length;
  if (lacking <= 0 || !world.raft.about.can.has('changes') || dice.chance(40)) return null;
  const changes = [
    ...learners.map((id) => `promote ${id}`),
    ...nonMembersOf(context).map((id) => `add ${id}`),
  ];
  return changes.slice(0, lacking).map((line) => [line, 'settle', 'tick 5']);
}

/**
 * Whether a leader has committed its whole log. If the adapter does not report writes, whether
 * there seems to be a leader.
 */
function hasWorkingLeader(world: World): boolean {
  const leader = presumedLeader(world);
  if (leader?.isLive !== true) return false;
  if (!isReported(world.raft.about, 'writes')) return true;
  const { commitIndex, log } = leader.core;
  return commitIndex >= Math.max(log.lastIndex, world.checker.committedIndex);
}
