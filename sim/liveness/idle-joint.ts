// A phase of the final check: the leader must leave a committed joint configuration without a new write. A
// write could wake a leader that has given up, and so hide that bug. Source: paper section 6, "it is now safe
// for the leader to create a log entry describing C-new".

import { isJoint } from '../common/majority.ts';
import type { NodeView } from '../common/node-view.ts';
import { changesNotInEffect } from '../checks/facts/active-configurations.ts';
import type { World } from '../world/world.ts';
import type { Deadline } from './deadline.ts';
import { copyWithoutProgressRules, adoptViolationsOfCopy } from './trials.ts';

/**
 * The least time that a leader gets to leave a joint configuration, even if elected late, in longest election
 * timeouts.
 */
const LEAVE_JOINT_TIMEOUTS = 4;

/**
 * Waits for the leader to append C-new. If it does not in time, returns that leader and how many ticks it
 * had.
 */
export function* awaitLeavingJoint(world: World, deadline: Deadline) {
  let leader;
  for (;;) {
    leader = world.currentLeader();
    if (world.halted || (leader !== undefined && !mustLeaveJointNow(leader.core))) return undefined;
    if (deadline.hasPassed()) break;
    yield 'waiting' as const;
  }
  if (!leader || leader.core.configurationIndex > leader.core.commitIndex) return undefined;
  const ticks = world.now - Math.max(deadline.startedAt, leader.diagnostics.roleSince);
  const left = Math.max(
    0,
    LEAVE_JOINT_TIMEOUTS * leader.core.options.electionTimeoutTicksMax - ticks,
  );
  if (left === 0 || staysJointInCopy(world, leader.core, left))
    return { leader, ticks: ticks + left };
  world.checks.rules.exempt('idle-joint/new-leader');
  return undefined;
}

/** Whether a leader keeps leading for `ticks` more without appending C-new. Tried in a copy. */
function staysJointInCopy(world: World, { currentTerm }: NodeView, ticks: number): boolean {
  const copy = copyWithoutProgressRules(world);
  const owes = (): boolean => {
    const leader = copy.currentLeader()?.core;
    return leader?.currentTerm === currentTerm && mustLeaveJointNow(leader);
  };
  for (let left = ticks; left > 0 && owes(); left--) copy.tick();
  return !adoptViolationsOfCopy(world, copy, 'when the final check tries a longer wait') && owes();
}

/** Whether a node is in a joint configuration that must end without an operator's request. */
export function isInAutoLeavingJoint({ configuration }: NodeView): boolean {
  return isJoint(configuration) && configuration.staysJoint !== true;
}

/** Whether a leader has yet to append the entry that ends its joint configuration, and can do so now. */
export function mustLeaveJointNow(leader: NodeView): boolean {
  return (
    isInAutoLeavingJoint(leader) &&
    !needsWriteToLeaveJoint(leader) &&
    changesNotInEffect(leader).length === 0
  );
}

/**
 * Whether a leader without a no-op needs a write before it can leave its joint configuration. It may not
 * change the configuration before it has committed an entry of its term (thesis 4.1).
 */
export function needsWriteToLeaveJoint(leader: NodeView): boolean {
  const { options, log, currentTerm } = leader;
  return isInAutoLeavingJoint(leader) && !options.noOp && log.lastTerm !== currentTerm;
}
