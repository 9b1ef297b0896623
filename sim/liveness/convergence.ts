// The liveness check at the end of a test. All faults end and crashed nodes restart, except those
// whose disk is wiped or damaged. In time, the cluster must have one leader, and its members must
// catch up and leave a joint configuration while it is idle (catch-up.ts, idle-joint.ts). Then a new
// write must succeed and reach them all. Where a fault or the settings make that impossible, the
// result is not a stall. This is checked at the start and at the end, because damage may be
// discovered in between.

import type { NodeId } from '../../core/index.ts';
import { checkClientHistory } from '../checks/facts/client-history.ts';
import { clientOf, repeatRequest, submit } from '../clients/simulated-clients.ts';
import { probeOldClusters } from '../clients/split-brain.ts';
import { commandAsk } from '../common/command.ts';
import { PROBE, PROBES_LAST } from '../common/endpoint.ts';
import { checkGap, type Excuse } from '../common/gaps.ts';
import type { NodeView } from '../common/node-view.ts';
import { hasMajority, isMember } from '../common/majority.ts';
import { missingQuorum, newestConfiguration } from '../explain/explain.ts';
import { type Reason, reasonText, whyStalled } from '../explain/index.ts';
import { clearFaults } from '../faults/clear-faults.ts';
import type { RunningServer, Server } from '../server/server.ts';
import { takeKnown, takeWaivers } from '../tolerance.ts';
import type { World } from '../world.ts';
import { type MissingRead, missingReads } from './fresh-reads.ts';
import { findRule } from '../checks/catalogue.ts';
import { CatchUp } from './catch-up.ts';
import { Deadline, recoveringServers } from './deadline.ts';
import { awaitsWrite, IdleJoint, isChanging, owesEnd } from './idle-joint.ts';
import { longestTimeout, tripTicks, usualTicks } from './recovery-time.ts';
import { liveServers } from './electable.ts';
import { freezeOthers, silenceOthers } from './freeze.ts';
import { stallDetails, stallFacts } from './stall-facts.ts';
import { countExcuse, exemptionFor } from './excused.ts';
import { awaitsOperations } from './open-operations.ts';
import { outrunExcuse } from './outrun.ts';
import { arePeersUpToDate } from './read-only-peers.ts';
import { retimedCopy, takeOutcome, unlessCrashed } from './trials.ts';
import { type StallExcuse, unrecoverable } from './unrecoverable.ts';
import { isReported } from '../common/model.ts';
import { leavesOut } from '../common/stage.ts';
import { presumedLeader } from '../server/presumed-leader.ts';

/**
 * The time for a new write and a read through a lagging follower, far more than they need: in
 * maximum election timeouts, and in messages with disk writes, one after the other.
 */
const READ_TIMEOUTS = 2;
const READ_TRIPS = 24;

const CURED = 'with one more write, the cluster recovers';
const RETIMED =
  'the timing of this test does not explain the stall: this report shows a copy of the cluster with a better timing, such as fast messages and writes, which stalls too';
const NO_OP_ASSUMED =
  'this assumes that a new leader appends an empty entry; if the library does not, declare `fixed.noOp: false` in `hello`, but first rule out a bug that looks the same: a new leader may forget its no-op';

/** `impossible`: a fault took away what a convergence needs, so it is not checked. */
export type ConvergenceState = 'running' | 'converged' | 'stalled' | 'impossible';

/** How far a cluster has come when its time is over. */
export interface Stall {
  readonly leader: RunningServer | undefined;
  /** The members that did not catch up before the new write. */
  readonly idleBehind: readonly NodeId[];
  /** Whether the new write has succeeded. */
  readonly hasWritten: boolean;
  /** Learners that have the whole log and were to be promoted. */
  readonly unpromoted: readonly NodeId[];
  readonly arePeersUpToDate: boolean;
  /** A read that was not served, although all members have the new write. */
  readonly read: MissingRead | undefined;
  /** Whether the leader has a joint configuration to end. */
  readonly isChanging: boolean;
}

/** Checks whether a world recovers. Call `advance` until it no longer returns `running`. */
export class Convergence {
  private readonly world: World;
  private readonly among: readonly NodeId[] | null;
  /** The tick in which the check began. */
  readonly startedAt: number;
  /** The time for the present step. */
  private limit: Deadline;
  /** The step before the new write, while it lasts or if it has failed. */
  private catchUp: CatchUp | null = null;
  /** Whether that step has yet to begin. A majority that recovers alone does not have it. */
  private mustCatchUp: boolean;
  /** Whether a write would have ended the stall of that step. */
  private isCuredByWrite = false;
  /** The same as `catchUp` and `mustCatchUp`, for the step after that one. */
  private idleJoint: IdleJoint | null = null;
  private mustLeaveJoint: boolean;
  private readonly longestTimeout: number;
  private state: ConvergenceState = 'running';
  /** Why it is impossible; empty otherwise. */
  reason = '';
  /** The same as a code. */
  code: Excuse['code'] | undefined;
  /** The client that makes the new write, and the number of its request. */
  private probe = PROBE;
  private sequence = 0;
  /** What all members must have: the committedIndex when the new write succeeded. 0 before. */
  private target = 0;
  /** The read that was not answered last time, and when reads are tried again. */
  private unread: MissingRead | undefined;
  private readAt = 0;
  /** Once the cluster has recovered: the tick by which nodes must give the answers that are overdue. */
  private answersDue: number | undefined;
  /** The tick in which the cluster had recovered. */
  private recoveredAt: number | undefined;
  /** Whether it is the final check itself, and no trial in a copy. */
  private readonly isFinal: boolean;
  /** The check of a copy that has stalled with a better timing, too. Reports are about that one. */
  private retimed: Convergence | undefined;
  private isRetimed = false;

  /**
   * Ends all faults of the world and restarts nodes. With `among`, only these nodes recover; the
   * caller must keep the others from sending anything.
   */
  constructor(world: World, among?: readonly NodeId[] | null);
  /** @internal For a copy of a world whose check has come to the new write. */
  constructor(world: World, among: readonly NodeId[] | null, from: 'write');
  constructor(world: World, among: readonly NodeId[] | null = null, from?: 'write') {
    this.world = world;
    this.among = among;
    this.startedAt = world.now;
    this.longestTimeout = longestTimeout(this.servers);
    this.limit = new Deadline(world, among);
    this.isFinal = among === null && from !== 'write';
    this.mustCatchUp = this.isFinal;
    this.mustLeaveJoint = this.mustCatchUp;
    if (from === 'write') return;
    world.remark('phase', 'convergence begins');
    clearFaults(world, among);
    // The newest configuration on a running node may differ from the newest committed one, for
    // instance after a recovery. A quorum of either is enough.
    const missing = missingQuorum(world, world.checker.committedConfiguration.configuration);
    if (missing !== undefined && missingQuorum(world, newestConfiguration(world)) !== undefined) {
      this.endAsImpossible({ code: 'no-majority', detail: missing });
    }
  }

  /** Lets the nodes `ids` of a world recover, while all others stay silent for good. */
  static alone(world: World, ids: readonly NodeId[]): Convergence {
    freezeOthers(world, ids);
    const convergence = new Convergence(world, ids);
    silenceOthers(world, ids);
    return convergence;
  }

  /** The tick in which it must have converged. Extended when the settings require it. */
  get deadline(): number {
    return this.limit.at;
  }

  set deadline(tick: number) {
    this.limit.at = tick;
  }

  private get servers(): readonly Server[] {
    return recoveringServers(this.world, this.among);
  }

  private get leadersTakeTurns(): boolean {
    return this.world.nodes.some(({ options }) => options.maxLeaderTicks > 0);
  }

  /**
   * Whether a candidate has accepted entries without stepping down, which has its own warning. If
   * such a candidate applies the new write, no user sees a stall.
   */
  private get obeysAsCandidate(): boolean {
    return this.world.warnings.some(({ rule }) => rule === 'candidate-stays');
  }

  /** Where a late answer was only a warning, one that never comes is still a failure. */
  private awaitAnswers(): void {
    const { world } = this;
    const { requests } = world.checks;
    this.recoveredAt ??= world.now;
    if (this.isFinal && awaitsOperations(world, this.recoveredAt)) return;
    if (world.failOn !== 'convention' && this.among === null) {
      if (requests.hasOverdue) {
        this.answersDue ??= world.now + usualTicks(world, this.servers);
        if (world.now < this.answersDue) return;
      }
      requests.closeOverdue();
    }
    this.endAsConverged();
  }

  private endAsConverged(): void {
    const { world } = this;
    const isBehind = ({ state, core }: Server): boolean =>
      state === 'read-only' && (core?.commitIndex ?? 0) < this.target;
    if (this.servers.some(isBehind)) {
      world.noteGap(checkGap('read-only-peers', 'no-source'));
      world.checks.rules.waive('peer-behind/no-source');
    }
    if (this.obeysAsCandidate && this.hasEqualLogs() && !this.hasEqualLogs(false))
      world.checks.rules.waive('member-behind/obeys-as-candidate');
    if (world.generation > 0) probeOldClusters(world, usualTicks(world, world.nodes));
    this.state = world.halted ? 'stalled' : 'converged';
  }

  private endAsImpossible({ code, detail }: Excuse): void {
    this.state = 'impossible';
    this.reason = detail;
    this.code = code;
    if (this.world.checker.checks('convergence')) countExcuse(this.world, code, this.lack().rule);
    this.world.suspend('convergence', detail, code);
  }

  /** Moves the world by one tick and checks it. */
  advance(): ConvergenceState {
    if (this.state !== 'running') return this.state;
    if (this.idleJoint !== null) {
      if (this.idleJoint.advance()) this.endIdleJoint(this.idleJoint);
    } else if (this.catchUp === null) this.limit.tick();
    else if (this.catchUp.advance()) this.endCatchUp(this.catchUp);
    // A violation halts the world, so it can no longer converge. The report is about the violation.
    if (this.world.halted) this.state = 'stalled';
    else if (this.catchUp === null && this.idleJoint === null) this.checkProgress();
    return this.state;
  }

  /** Moves the world until the check has ended. */
  finish(): Exclude<ConvergenceState, 'running'> {
    let state = this.advance();
    while (state === 'running') state = this.advance();
    return state;
  }

  private checkProgress(): void {
    if (this.recoveredAt !== undefined || (this.hasConverged() && this.servesReads()))
      this.awaitAnswers();
    else if (this.limit.hasPassed()) this.checkStall();
  }

  /**
   * Whether the new write must wait, because the members have to catch up first. Older editions
   * write at once, unless that would hide a failure: such a run then fails as in the newest edition.
   */
  private beginsCatchUp(): boolean {
    const { world } = this;
    if (!this.mustCatchUp) return false;
    this.mustCatchUp = false;
    const catchUp = new CatchUp(world);
    if (!world.checker.checks('convergence') || catchUp.isDone()) return false;
    if (
      !world.edition.catchesUpFirst &&
      !(this.failsWhileIdle() && this.tryWrite() === 'converged')
    )
      return false;
    this.catchUp = catchUp;
    this.limit = catchUp.deadline;
    return true;
  }

  /** Tries the catch-up in a copy. */
  private failsWhileIdle(): boolean {
    const copy = this.world.copy();
    const catchUp = new CatchUp(copy);
    return unlessCrashed(true, () => {
      while (!catchUp.advance()) continue;
      if (catchUp.gap !== undefined) this.world.noteGap(catchUp.gap);
      takeKnown(this.world, copy);
      takeWaivers(this.world, copy);
      return copy.halted || catchUp.behind.length > 0;
    });
  }

  /** How the check ends if it writes now. Tried in a copy. Any other failure counts as a stall. */
  private tryWrite(world = this.world): ConvergenceState {
    const copy = world.copy();
    const rest = new Convergence(copy, null, 'write');
    return unlessCrashed('stalled', () => {
      rest.checkProgress();
      const state = rest.finish();
      if (!copy.halted) checkClientHistory(copy);
      return copy.halted ? 'stalled' : state;
    });
  }

  /** If a write would not end the stall either, the check goes on, and reports the worse failure. */
  private endCatchUp({ behind, gap }: CatchUp): void {
    if (gap !== undefined) this.world.noteGap(gap);
    const withWrite = behind.length > 0 ? this.tryWrite() : undefined;
    if (withWrite === undefined || withWrite === 'stalled') {
      this.catchUp = null;
      this.limit = new Deadline(this.world);
      return;
    }
    this.isCuredByWrite = withWrite === 'converged';
    this.state = 'stalled';
  }

  /**
   * Whether the new write must wait, because the leader has a joint configuration to end first. Older editions
   * write at once, and wait in a copy.
   */
  private beginsIdleJoint(leader: NodeView): boolean {
    const { world } = this;
    if (!this.mustLeaveJoint) return false;
    this.mustLeaveJoint = false;
    if (awaitsWrite(leader)) world.checks.rules.waive('idle-joint/no-entry-in-term');
    if (!owesEnd(leader) || !world.checker.checks('convergence')) return false;
    if (world.edition.failsOnIdleJoint) {
      this.idleJoint = new IdleJoint(world);
      this.limit = this.idleJoint.deadline;
      return true;
    }
    const copy = world.copy();
    const idleJoint = new IdleJoint(copy);
    while (!idleJoint.advance()) continue;
    takeWaivers(world, copy);
    this.judgeIdleJoint(idleJoint, copy);
    return false;
  }

  private endIdleJoint(idleJoint: IdleJoint): void {
    this.judgeIdleJoint(idleJoint, this.world);
    this.idleJoint = null;
    this.limit = new Deadline(this.world);
  }

  /** If a write would not help either, the cluster is not healthy, or has a worse failure that comes next. */
  private judgeIdleJoint({ stuck }: IdleJoint, idle: World): void {
    if (stuck === undefined || this.tryWrite(idle) !== 'converged') return;
    // No message has caused it.
    this.world.cause = -1;
    this.world.checks.rules.idledInJoint(stuck.leader, stuck.leader.core, stuck.ticks);
  }

  private checkStall(): void {
    const { world } = this;
    // A retimed copy has already held back the nodes whose shorter timeouts prevent an election, so
    // those timeouts explain no stall there.
    const excuse: StallExcuse | undefined =
      unrecoverable(world) ?? (this.isRetimed ? undefined : outrunExcuse(world));
    if (
      excuse === undefined ||
      exemptionFor(world, excuse.code, this.lack().rule) === undefined ||
      this.stallsWithout(excuse.culprit) ||
      this.stallsRetimed(excuse)
    ) {
      // Only a run that would fail goes on, so that all others keep their hashes.
      const isProven = world.halted || this.retimed !== undefined;
      if (isProven || !this.limit.extendForLateLeader()) this.state = 'stalled';
    } else this.endAsImpossible(excuse);
  }

  /** Whether the other nodes stall even without the one that an excuse blames. Tried in a copy. */
  private stallsWithout(culprit: NodeId | undefined): boolean {
    if (culprit === undefined) return false;
    const others = liveServers(this.world).flatMap(({ id }) => (id === culprit ? [] : id));
    if (others.length === 0) return false;
    const copy = this.world.copy();
    const state = Convergence.alone(copy, others).finish();
    takeWaivers(this.world, copy);
    return state === 'stalled';
  }

  /** Whether the cluster stalls even without the timing that an excuse blames. Tried in a copy. */
  private stallsRetimed(excuse: Excuse): boolean {
    const copy = this.isRetimed ? undefined : retimedCopy(this.world, excuse);
    if (copy === undefined) return false;
    const rest = new Convergence(copy, this.among, 'write');
    rest.isRetimed = true;
    const state = rest.finish();
    if (takeOutcome(this.world, copy, 'a better timing')) return this.world.halted;
    if (state === 'stalled') this.retimed = rest;
    return this.retimed !== undefined;
  }

  /** What is missing after a stall, in one sentence. */
  missing(): string {
    return (this.retimed ?? this).lack().message;
  }

  /** The same as a stable code, with the facts that tell its causes apart. */
  cause(): {
    readonly rule: string;
    readonly facts: readonly string[];
    readonly details?: readonly string[];
    readonly evidence?: 'outcome';
  } {
    if (this.retimed !== undefined) return this.retimed.cause();
    const facts = stallFacts(this.world, this.catchUp?.owed ?? this.target, this.limit.traffic);
    // Users see a stall, even if its rule is only a convention before the recovery.
    const { rule, details: ofRun = [] } = this.lack();
    const details = [...ofRun, ...stallDetails(this.world, this.limit.traffic)];
    return { rule, facts, details, evidence: 'outcome' };
  }

  /** The world whose nodes and events show the stall. Reads are tried in a copy. */
  get stalledWorld(): World {
    if (this.retimed !== undefined) return this.retimed.stalledWorld;
    const isOfReads = findRule(this.lack().rule)?.parts?.includes('final-reads') === true;
    return (isOfReads ? this.unread?.world : undefined) ?? this.world;
  }

  /** @internal The copy that reports are about, if the cluster stalls with a better timing, too. */
  get retimedWorld(): World | undefined {
    return this.retimed?.world;
  }

  private lack(): {
    readonly rule: string;
    readonly message: string;
    readonly details?: readonly string[];
  } {
    const leader = this.world.currentLeader();
    return this.world.checks.rules.firstFailure('stalled', {
      leader,
      idleBehind: this.catchUp?.behind ?? [],
      hasWritten: this.target > 0 || leavesOut(this.world.raft.about, 'clients'),
      unpromoted: leader === undefined ? [] : this.stagedMembers(leader),
      arePeersUpToDate: arePeersUpToDate(this.world, this.servers, this.target),
      read: this.hasEqualLogs() ? this.unread : undefined,
      isChanging: leader !== undefined && isChanging(leader.core),
    });
  }

  /** The reasons for a stall. */
  why(): readonly string[] {
    return this.reasons().map((each) => (typeof each === 'string' ? each : reasonText(each)));
  }

  /** The same as data, where they are. */
  reasons(): readonly (Reason | string)[] {
    if (this.retimed !== undefined) return [RETIMED, ...this.retimed.reasons()];
    const why = whyStalled(this.world);
    if (this.isCuredByWrite) {
      const isBlackBox = !isReported(this.world.raft.about, 'status');
      return [...why, CURED, ...(isBlackBox ? [NO_OP_ASSUMED] : [])];
    }
    return this.unread !== undefined && this.hasEqualLogs() ? [this.unread.why, ...why] : why;
  }

  private hasConverged(): boolean {
    const { world, among } = this;
    if (leavesOut(world.raft.about, 'clients')) return this.hasEqualLogs();
    if (world.checks.commands !== null) return this.hasAppliedAll();
    const leader = world.currentLeader();
    if (leader === undefined || this.beginsCatchUp() || this.beginsIdleJoint(leader.core))
      return false;
    if (this.needsOtherWrite(leader.core)) this.writeAgain(leader.id);
    // By following redirects alone, the probe might reach every leader too late.
    if (this.leadersTakeTurns && leader.roleSince === world.now) {
      repeatRequest(world, this.probe, leader.id);
    }
    if (this.target === 0) this.write(leader.id);
    if (this.target === 0 || !this.hasEqualLogs()) return false;
    return (
      among !== null ||
      (this.stagedMembers(leader).length === 0 &&
        arePeersUpToDate(world, this.servers, this.target))
    );
  }

  /** `hasConverged`, if the log is not reported. The client finds a node that accepts its write. */
  private hasAppliedAll(): boolean {
    const { world } = this;
    const live = this.servers.filter(({ isLive }) => isLive);
    const to = (live.find((server) => server === presumedLeader(world)) ?? live.at(0))?.id;
    if (to === undefined || this.beginsCatchUp()) return false;
    if (this.target === 0) this.write(to);
    if (this.target > 0 && this.hasEqualLogs()) return true;
    // Without a no-op, a later leader may need a write of its own, and nothing shows when.
    const isDue = (world.now - this.startedAt) % (2 * this.longestTimeout) === 0;
    if (this.target > 0 && isDue && live.some(({ options }) => !options.noOp)) {
      if (clientOf(world, this.probe).outstanding !== null) return false;
      this.sequence = 0;
      this.write(to);
    }
    return false;
  }

  /**
   * Whether a leader elected after the new write needs a write of its own. Without a no-op, it
   * commits no older entries and changes no members until then (thesis 4.1, paper section 8).
   */
  private needsOtherWrite(leader: NodeView): boolean {
    const { commitIndex, log, currentTerm, options, configuration } = leader;
    if (options.noOp || this.target === 0) return false;
    const hasWork = commitIndex < log.lastIndex || configuration.staged.length > 0;
    return commitIndex < this.target || (hasWork && log.lastTerm < currentTerm);
  }

  /** If leaders take turns, the target stays, because the members might never reach a moving one. */
  private writeAgain(to: NodeId): void {
    if (clientOf(this.world, this.probe).outstanding !== null) return;
    if (!this.leadersTakeTurns) this.target = 0;
    this.sequence = 0;
    this.write(to);
  }

  /** Makes the new write. If the session of the client was forgotten, another client tries. */
  private write(to: NodeId): void {
    const { world } = this;
    if (this.sequence > 0) {
      const ended = clientOf(world, this.probe).outcomeOf(this.sequence);
      if (ended === undefined) return;
      if (ended.outcome.status === 'ok') {
        this.target = world.checks.commands?.all.length ?? world.checker.committedIndex;
        return;
      }
      this.probe = this.probe === PROBE ? PROBES_LAST : this.probe - 1;
    }
    const ask = commandAsk({ kind: 'value', value: 'converged' });
    this.sequence = submit(world, this.probe, { ask, to, redirects: true });
  }

  /** Whether reads are answered. Failed reads are repeated after the longest election timeout. */
  private servesReads(): boolean {
    const { world, longestTimeout: longest } = this;
    if (leavesOut(world.raft.about, 'clients')) return true;
    if (world.now < this.readAt) return false;
    this.readAt = world.now + longest;
    this.unread = missingReads(world, READ_TIMEOUTS * longest + READ_TRIPS * tripTicks(world));
    return this.unread === undefined;
  }

  /**
   * Whether all running members follow one leader and have applied the log up to the new write.
   * Later writes of clients may still be in progress.
   */
  private hasEqualLogs(obeysAsCandidate = this.obeysAsCandidate): boolean {
    const { world, target } = this;
    if (!isReported(world.raft.about, 'status'))
      return this.servers.every(({ core }) => core === null || core.lastApplied >= target);
    const leader = world.currentLeader()?.core;
    if (leader === undefined || isChanging(leader)) return false;
    const members = this.servers.filter(
      ({ id, core, condition }) =>
        condition === 'up' && core !== null && isMember(leader.configuration, id),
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

  /** Learners that have the whole log and were to be promoted, but are not voters yet. */
  private stagedMembers({ core: { role, configuration, log } }: RunningServer): readonly NodeId[] {
    // A promotion is a change of the members, so it waits until an operator ends the joint ones.
    if (role.kind !== 'leader' || configuration.staysJoint === true) return [];
    return configuration.staged.filter((id) => role.matchIndex[id] === log.lastIndex);
  }
}
