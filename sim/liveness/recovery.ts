// The state that the phases of one liveness check share.

import type { NodeId } from '../../core/index.ts';
import type { TrialKind } from '../checks/final-check-exemptions.ts';
import { hasMajority, isMember } from '../common/majority.ts';
import { isReported } from '../common/declared/model.ts';
import { excludesFault } from '../common/declared/stage.ts';
import type { NodeView } from '../common/node-view.ts';
import type { RunningHost, SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import type { CalmTrial } from './calm-trial.ts';
import type { LaggingMembers } from './catch-up.ts';
import { Deadline, recoveringHosts } from './deadline.ts';
import type { Trial } from './exemption-trials.ts';
import type { UnservedRead, Stall } from '../checks/final-check-facts.ts';
import { isInAutoLeavingJoint } from './idle-joint.ts';
import { FinalCheckWrite } from './new-write.ts';
import { areReadOnlyPeersUpToDate } from './read-only-peers.ts';
import { longestTimeout } from './recovery-time.ts';
import { isMajorityBlocked } from './unrecoverable.ts';

/** What one liveness check demands, and where it runs. */
export interface CheckScope {
  /** Whether it has all the phases of the final check. Otherwise it begins with the write. */
  readonly isWhole: boolean;
  /** Set if it runs in the trial of an exemption. */
  readonly within?: TrialKind;
}

/** The trial of an exemption, in which the cluster has stalled too. */
export interface FailedTrial {
  readonly trial: Trial;
  readonly recovery: RecoveryProgress;
  /** Whether the report is about the trial's copy. Otherwise it only mentions the trial. */
  readonly isShown: boolean;
}

/**
 * The progress of one liveness check. The phases set the fields. The getters and methods must not change the
 * world, because reports call them again after the check has ended.
 */
export class RecoveryProgress {
  readonly world: World;
  /** If set, only these nodes recover. */
  readonly among: readonly NodeId[] | null;
  readonly scope: CheckScope;
  readonly longestTimeout: number;
  readonly write: FinalCheckWrite;
  /** The deadline of the present phase. */
  deadline: Deadline;
  /** Set if the catch-up has failed: the members that have not applied the log up to `owed`. */
  idle: { behind: readonly NodeId[]; owed: number; recoversWithWrite: boolean } | undefined;
  /** The read that was not served at the last attempt. */
  unread: UnservedRead<World> | undefined;
  /**
   * The copy of the world in which the reads were tried. The last phase reuses it, because copying a library
   * replays all of its calls.
   */
  readCopy: World | undefined;
  calmTrial: CalmTrial | undefined;
  failedTrial: FailedTrial | undefined;

  constructor(world: World, among: readonly NodeId[] | null, scope: CheckScope) {
    this.world = world;
    this.among = among;
    this.scope = scope;
    this.longestTimeout = longestTimeout(this.hosts);
    this.write = new FinalCheckWrite(world, this.longestTimeout);
    this.deadline = new Deadline(world, among);
  }

  failCatchUp({ behind, owed, failedTrial }: LaggingMembers, recoversWithWrite: boolean): void {
    this.idle = { behind, owed, recoversWithWrite };
    this.failedTrial = failedTrial;
  }

  get hosts(): readonly SimulatedHost[] {
    return recoveringHosts(this.world, this.among);
  }

  /**
   * Whether a candidate has accepted entries without stepping down, which has its own warning. If
   * such a candidate applies the new write, no user sees a stall.
   */
  get obeysAsCandidate(): boolean {
    return this.world.notes.warnings.some(({ rule }) => rule === 'candidate-stays');
  }

  /** What the cluster has achieved so far. The rules that listen to `stalled` turn this into a violation. */
  get stall(): Stall {
    const { world, write } = this;
    const leader = world.currentLeader();
    return {
      leader,
      isMajorityBlocked: isMajorityBlocked(world),
      idleBehind: this.idle?.behind ?? [],
      hasWritten: write.index > 0 || excludesFault(world.raft.about, 'clients'),
      unpromoted: leader === undefined ? [] : learnersDueForPromotion(leader),
      arePeersUpToDate: areReadOnlyPeersUpToDate(world, this.hosts, write.index),
      read: this.hasEqualLogs() ? this.unread : undefined,
      unaware: leader === undefined ? [] : this.unawareOf(leader),
      isChanging: leader !== undefined && isInAutoLeavingJoint(leader.core),
    };
  }

  private unawareOf({ core: leader }: RunningHost): readonly NodeId[] {
    const members = this.hosts.flatMap(({ id, core }) =>
      core !== null && isMember(leader.configuration, id) ? core : [],
    );
    const isDone = ({ currentTerm, lastApplied }: NodeView): boolean =>
      currentTerm === leader.currentTerm && lastApplied >= this.write.index;
    if (!members.every(isDone)) return [];
    return members.flatMap(({ id, leaderId }) => (leaderId === leader.id ? [] : id));
  }

  /** Whether the new write has reached every node that must get it, and no promotion is due. */
  isWritten(): boolean {
    if (this.write.index === 0 || !this.hasEqualLogs()) return false;
    const isAlone = this.among !== null && !this.scope.isWhole;
    if (isAlone || !this.world.checks.reportsLog) return true;
    const { unpromoted, arePeersUpToDate: areUpToDate } = this.stall;
    return unpromoted.length === 0 && areUpToDate;
  }

  /**
   * Whether all running members follow one leader and have applied the log up to the new write.
   * Later writes of clients may still be in progress.
   */
  hasEqualLogs(obeysAsCandidate = this.obeysAsCandidate): boolean {
    const { world } = this;
    const target = this.write.index;
    if (!isReported(world.raft.about, 'status'))
      return this.hosts.every(({ core }) => core === null || core.lastApplied >= target);
    const leader = world.currentLeader()?.core;
    if (leader === undefined || isInAutoLeavingJoint(leader)) return false;
    const members = this.hosts.filter(
      ({ id, core, life }) =>
        life.condition === 'up' && core !== null && isMember(leader.configuration, id),
    );
    return (
      hasMajority(leader.configuration, (id) => members.some((member) => member.id === id)) &&
      members.every(
        ({ core, hasOpaqueDisk }) =>
          core?.currentTerm === leader.currentTerm &&
          (core.leaderId === leader.id || (obeysAsCandidate && core.role.kind === 'candidate')) &&
          (hasOpaqueDisk || core.commitIndex >= target) &&
          core.lastApplied >= target,
      )
    );
  }
}

/** Learners that have the whole log and were to be promoted, but are not voters yet. */
function learnersDueForPromotion({
  core: { role, configuration, log },
}: RunningHost): readonly NodeId[] {
  // A promotion is a membership change, so it waits until an operator ends the joint configuration.
  if (role.kind !== 'leader' || configuration.staysJoint === true) return [];
  return configuration.staged.filter((id) => role.matchIndex[id] === log.lastIndex);
}
