// A phase of the final check: without a new write, every running member must apply what the
// leader has committed. A write would wake a leader that has stopped replicating, and so hide that.
// Source: paper section 5.3, "the leader retries AppendEntries RPCs indefinitely".

import type { LogIndex, NodeId } from '../../core/index.ts';
import { checkGap, type Excuse, type Gap } from '../common/findings/gaps.ts';
import { hasMajority, isMember } from '../common/majority.ts';
import { isReported } from '../common/declared/model.ts';
import type { NodeView } from '../common/node-view.ts';
import type { World } from '../world.ts';
import { Deadline } from './deadline.ts';
import { liveServers } from './electable.ts';
import { countExcuse, exemptionFor } from './excused.ts';
import { hasSteadyLeader } from './timing-requirement.ts';
import { retimedCopy, takeOutcome } from './trials.ts';
import { unrecoverable } from './unrecoverable.ts';

/** Lets an idle world catch up. */
export class CatchUp {
  readonly deadline: Deadline;
  /** After the end: the members that have not applied the log up to `owed`. */
  behind: readonly NodeId[] = [];
  owed: LogIndex = 0;
  /** After the end: why members that are behind do not count. */
  gap: Gap | undefined;
  private readonly world: World;
  /** The end of the log at the start. Clients may still add to it, and members never reach a moving end. */
  private readonly end: LogIndex;
  private isRetimed = false;

  constructor(world: World) {
    const { checks, checker } = world;
    this.world = world;
    this.deadline = new Deadline(world);
    this.end =
      checks.commands?.all.length ??
      Math.max(checker.committedIndex, world.currentLeader()?.core.log.lastIndex ?? 0);
  }

  /** Moves the world until the catch-up has ended. */
  finish(): void {
    do this.deadline.tick();
    while (!this.hasEnded());
  }

  /** Ask once in each tick. Judges the cluster when its time is over. */
  hasEnded(): boolean {
    const { world, deadline } = this;
    if (world.halted || this.isDone()) return true;
    if (!deadline.hasPassed()) return false;
    this.judge();
    return true;
  }

  /**
   * Whether all members have applied all that their leader can commit without a new write. If so,
   * it records the exemptions for the entries that they still lack.
   */
  isDone(): boolean {
    const { world, end } = this;
    const members = membersOf(world);
    if (!isReported(world.raft.about, 'status')) return members.every((one) => has(one, end));
    const leader = world.currentLeader()?.core;
    if (leader === undefined) return false;
    const index = Math.min(end, committable(world, leader));
    if (!members.every((one) => one.currentTerm === leader.currentTerm && has(one, index)))
      return false;
    this.countRest(members, index);
    return true;
  }

  /**
   * Records the exemptions for what members still lack, once all have the log up to `index`, which
   * is what they must have.
   */
  private countRest(members: readonly NodeView[], index: LogIndex): void {
    const { checks, checker, raft } = this.world;
    const all = Math.min(this.end, checks.commands?.all.length ?? checker.committedIndex);
    if (members.some((one) => !has(one, all)))
      checks.rules.waive('idle-member-behind/no-entry-in-term');
    const skips = ({ id, lastApplied }: NodeView): boolean =>
      lastApplied < index && this.world.node(id).disk.pending.length === 0;
    if (raft.library !== undefined && members.some(skips))
      checks.rules.waive('idle-member-behind/only-commands');
  }

  private judge(): void {
    const { world } = this;
    const members = membersOf(world);
    this.owed = Math.min(this.end, committed(world, members));
    const behind = members.filter((member) => !has(member, this.owed));
    if (behind.length === 0) {
      // Without a leader, the next step fails or has an excuse.
      if (world.currentLeader() !== undefined) this.countRest(members, this.owed);
      return;
    }
    const isUnknown =
      !isReported(world.raft.about, 'status') && members.some(({ options }) => !options.noOp);
    if (isUnknown) {
      this.gap = checkGap('catch-up', 'unknown-leader');
      return world.checks.rules.waive('idle-member-behind/unknown-leader');
    }
    const excuse = unrecoverable(world);
    const ids = behind.map(({ id }) => id);
    this.behind = excuse === undefined ? ids : this.unexplained(ids, excuse);
    if (excuse === undefined || this.behind.length > 0) return;
    this.gap = checkGap('catch-up', excuse.code, excuse.detail);
    countExcuse(world, excuse.code, 'idle-member-behind');
  }

  /** Those of the members `behind` that an excuse does not explain. */
  private unexplained(behind: readonly NodeId[], excuse: Excuse): readonly NodeId[] {
    const { world } = this;
    if (exemptionFor(world, excuse.code, 'idle-member-behind') === undefined) return behind;
    if (excuse.code === 'damaged-leader' && hasSteadyLeader(world, liveServers(world)))
      return behindDespiteDamage(world, behind);
    const copy = this.isRetimed ? undefined : retimedCopy(world, excuse);
    if (copy === undefined) return [];
    const again = new CatchUp(copy);
    again.isRetimed = true;
    again.finish();
    takeOutcome(world, copy, 'a better timing');
    return behind.filter((id) => again.behind.includes(id));
  }
}

/**
 * Those of the members `behind` that have rejected no damaged entry. If all such members are no
 * quorum, the leader cannot commit, and they owe only what it has committed already.
 */
function behindDespiteDamage(world: World, behind: readonly NodeId[]): readonly NodeId[] {
  const intact = membersOf(world).filter(
    ({ id }) => !world.node(id).eventCounts.has('checksum-mismatch'),
  );
  const leader = world.currentLeader()?.core;
  const isStuck =
    leader !== undefined &&
    !hasMajority(leader.configuration, (voter) => intact.some(({ id }) => id === voter));
  return intact
    .filter((one) => behind.includes(one.id) && !(isStuck && has(one, leader.commitIndex)))
    .map(({ id }) => id);
}

/** The running voters and learners of the leader's configuration. Without logs, it never changes. */
function membersOf(world: World): readonly NodeView[] {
  const configuration = world.currentLeader()?.core.configuration;
  return liveServers(world).flatMap(({ id, core }) =>
    core !== null && (configuration === undefined || isMember(configuration, id)) ? core : [],
  );
}

/** A leader commits entries of earlier terms only with one of its own (5.4.2). */
function committable({ checks }: World, leader: NodeView): LogIndex {
  const { options, log, currentTerm, commitIndex, lastApplied } = leader;
  if (checks.commands !== null) return options.noOp ? checks.commands.all.length : lastApplied;
  return options.noOp || log.lastTerm === currentTerm ? log.lastIndex : commitIndex;
}

/** What the leader has committed. One with an entry of its term also owes what earlier leaders have. */
function committed(world: World, members: readonly NodeView[]): LogIndex {
  if (!isReported(world.raft.about, 'status'))
    return Math.max(0, ...members.map(({ lastApplied }) => lastApplied));
  const leader = world.currentLeader()?.core;
  if (leader === undefined) return 0;
  const { log, currentTerm, commitIndex, lastApplied } = leader;
  if (world.checks.commands !== null) return lastApplied;
  if (log.lastTerm < currentTerm) return commitIndex;
  return Math.max(commitIndex, Math.min(world.checker.committedIndex, log.lastIndex));
}

/** A library may show its state machine only commands, and its adapter the other entries with the next one. */
function has({ lastApplied, commitIndex, log }: NodeView, index: LogIndex): boolean {
  if (lastApplied >= index) return true;
  if (commitIndex < index) return false;
  for (let next = lastApplied + 1; next <= index; next++) {
    if ((log.entryAt(next)?.kind ?? 'command') === 'command') return false;
  }
  return true;
}
