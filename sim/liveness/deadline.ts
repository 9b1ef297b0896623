// The deadline for one phase of the final check. It is extended if slow settings or a backlog require more
// time.

import type { Ask, Client } from '../../core/client/index.ts';
import type { NodeId } from '../../core/index.ts';
import { isProbe } from '../common/endpoint.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import {
  catchUpTicks,
  longestTimeout,
  leftoverDelayTicks,
  remainingTicks,
  usualRecoveryTicks,
} from './recovery-time.ts';
import { CommittedCommands } from './committed-commands.ts';
import { LogRepairTracker } from './repair.ts';
import { ticksToWinRace } from './term-race.ts';
import { RecentTraffic } from './traffic.ts';

/**
 * Elections explain a few no-ops. If more entries than this are committed without a command, they do not
 * count as progress.
 */
const NO_OPS_MAX = 30;

/** The nodes that must recover: those that `recover` has not replaced, limited to `among` if that is given. */
export function recoveringHosts(
  world: World,
  among: readonly NodeId[] | null = null,
): readonly SimulatedHost[] {
  return world.nodes.filter(
    ({ id, identity }) => identity.generation === world.generation && (among?.includes(id) ?? true),
  );
}

/**
 * The deadline of one phase. Advance the world with `tick`, and ask `hasPassed` after each tick until the
 * phase is done.
 *
 * Every extension must be bounded, or a livelock would keep the check running for ever. So an extension is
 * either given once (`hasRaced`, `electedLateAt`), has a limit of its own (`repair`), or needs progress:
 * `remaining`, `lacking` or `queue` must have shrunk, or clients' commands must have been committed.
 */
export class Deadline {
  /** The tick by which the phase must be done. */
  at: number;
  /**
   * The messages of the last `listenTicks` before the deadline, which explain a stall. Most clusters recover
   * before then.
   */
  readonly traffic = new RecentTraffic();
  private readonly world: World;
  private readonly among: readonly NodeId[] | null;
  readonly startedAt: number;
  private readonly longestTimeout: number;
  private readonly listenTicks: number;
  /** Tracks the progress of log repair. It starts together with `traffic`. */
  private repair: LogRepairTracker | undefined;
  /** The lowest estimate, at any earlier deadline, of the ticks that the cluster still needed. */
  private remaining = Infinity;
  /** The total of entries that the logs lacked, as of the last deadline at which that total had fallen. */
  private lacking = Infinity;
  /** The end of the longest log at the first deadline. Cleared at the second deadline. */
  private firstEnd: number | undefined;
  /** The tick of the last periodic check that found a replication backlog, and the committed index then. */
  private backlogAt = 0;
  private committedIndex = 0;
  /**
   * The fewest commands that clients have been waiting for so far, with the tick and the committed index at
   * that time.
   */
  private queue: { readonly length: number; readonly at: number; readonly committedIndex: number };
  /** Tracks whether commands are committed. It starts at the first deadline. */
  private commands: CommittedCommands | undefined;
  private hasRaced = false;
  /**
   * The last tick with a leader. `electedLateAt` is the end of the first election that took over half of the
   * usual time.
   */
  private ledAt: number;
  private electedLateAt: number | undefined;

  constructor(world: World, among: readonly NodeId[] | null = null) {
    const hosts = recoveringHosts(world, among);
    const usual = usualRecoveryTicks(world, hosts);
    this.world = world;
    this.among = among;
    this.startedAt = world.now;
    this.ledAt = world.now;
    this.longestTimeout = longestTimeout(hosts);
    this.at = world.now + leftoverDelayTicks(world, hosts) + usual;
    this.listenTicks = usual >> 1;
    const { committedIndex } = world.checker;
    this.queue = {
      length: clientsWaitingFor(world, 'command').length,
      at: world.now,
      committedIndex,
    };
  }

  tick(): void {
    if (this.world.now === this.at - this.listenTicks) this.listen();
    this.world.tick();
    if (this.world.currentLeader() === undefined) return;
    if (this.world.now - this.ledAt > this.listenTicks) this.electedLateAt ??= this.world.now;
    this.ledAt = this.world.now;
  }

  /**
   * Runs a phase to its end, advancing the world by one tick each time that it yields, and returns its
   * result.
   */
  finish<Result>(phase: Generator<unknown, Result>): Result {
    for (;;) {
      const step = phase.next();
      if (step.done === true) return step.value;
      this.tick();
    }
  }

  /**
   * Restarts the deadline from the end of a long election, which has used up the time for the rest of the
   * phase. Only the first such election counts. Returns whether the deadline moved.
   */
  extendForLateLeader(): boolean {
    const { world, electedLateAt } = this;
    if (electedLateAt === undefined) return false;
    const at = electedLateAt + usualRecoveryTicks(world, recoveringHosts(world, this.among));
    if (at <= world.now) return false;
    this.at = at;
    return true;
  }

  /**
   * Restarts the deadline from the last step of a log repair that is still advancing. Returns whether it
   * moved.
   */
  private extendForRepair(): boolean {
    const steppedAt = this.repair?.lastSteadyStep(this.listenTicks);
    if (steppedAt === undefined) return false;
    this.at = steppedAt + 2 * this.listenTicks;
    return true;
  }

  /** Whether the time is over. Extends the deadline instead, if a healthy cluster may need more. */
  hasPassed(): boolean {
    const { now } = this.world;
    if (now >= this.at) return !(this.extend() || this.extendForRepair());
    if (now % this.longestTimeout === 0) {
      this.noteBacklog();
      this.noteQueue();
    }
    return false;
  }

  private listen(): void {
    if (this.repair === undefined) {
      this.repair = new LogRepairTracker(this.world);
      this.world.listen(this.repair);
      this.world.listen(this.traffic);
    }
    this.traffic.clear();
  }

  /** Notes whether the members have much left to copy, and whether clients are adding to it. */
  private noteBacklog(): void {
    const { world } = this;
    if (catchUpTicks(world, recoveringHosts(world, this.among)) === 0) return;
    this.backlogAt = world.now;
    const { committedIndex } = world.checker;
    const isLoaded = clientsWaitingFor(world, 'command').length > 0;
    // Under load, the backlog of a healthy cluster may grow.
    if (isLoaded && committedIndex > this.committedIndex) this.remaining = Infinity;
    this.committedIndex = committedIndex;
  }

  /**
   * Records whether commits have reduced the number of waiting commands. That number cannot fall for ever, so
   * the check ends.
   */
  private noteQueue(): void {
    const { world, queue } = this;
    if (queue.length === 0) return;
    const { committedIndex } = world.checker;
    const length = clientsWaitingFor(world, 'command').length;
    if (length < queue.length && committedIndex > queue.committedIndex)
      this.queue = { length, at: world.now, committedIndex };
  }

  /** Whether the cluster commits a stream of no-ops. They look like load, and would move the deadline for ever. */
  private commitsOnlyNoOps(): boolean {
    if (this.commands === undefined) {
      this.commands = new CommittedCommands(this.world);
      this.world.listen(this.commands);
    }
    return this.world.checker.committedIndex - this.commands.mark > NO_OPS_MAX;
  }

  private extend(): boolean {
    const { world } = this;
    const hosts = recoveringHosts(world, this.among);
    const usual = usualRecoveryTicks(world, hosts);
    // Until its damage is discovered, a node takes part and may disturb the others, which then need
    // the whole time without it.
    const damaged = hosts.filter(({ life }) => life.condition === 'corrupt');
    let from = Math.max(0, ...damaged.map(({ life }) => life.since));
    const remaining = remainingTicks(world, hosts, world.now - this.startedAt);
    // Extend only if the cluster has less work left than at the previous deadline.
    if (
      !this.commitsOnlyNoOps() &&
      from + usual <= world.now &&
      (this.lacksFewer(hosts) || remaining < this.remaining)
    ) {
      this.remaining = Math.min(this.remaining, remaining);
      from = remaining > 0 ? world.now + remaining : this.backlogAt;
    }
    // A leader that limits its uncommitted entries may serve all other clients before the check's write.
    if (world.now - this.queue.at < this.listenTicks) from = Math.max(from, this.queue.at);
    if (from + usual <= world.now && !this.hasRaced) {
      this.hasRaced = true;
      const ticks = ticksToWinRace(world, hosts);
      if (ticks !== undefined) from = world.now + ticks;
    }
    if (from + usual <= world.now) return false;
    this.at = from + usual;
    return true;
  }

  /**
   * Whether the logs lack fewer entries than at the last deadline. That is progress even without commits,
   * because a new leader commits nothing until a quorum has caught up.
   */
  private lacksFewer(hosts: readonly SimulatedHost[]): boolean {
    const ends = hosts.flatMap(({ core }) => core?.log.lastIndex ?? []);
    const longest = Math.max(...ends);
    const lackingUpTo = (last: number): number =>
      ends.reduce((sum, end) => sum + Math.max(0, last - end), 0);
    // Client retries may still lengthen the log. Those entries are ignored only once, so that the check ends.
    const isFewer = lackingUpTo(this.firstEnd ?? longest) < this.lacking;
    this.firstEnd = this.lacking === Infinity ? longest : undefined;
    if (isFewer) this.lacking = lackingUpTo(longest);
    return isFewer;
  }
}

/** The test's clients that are waiting for a request of this kind. The checks' own clients are left out. */
export function clientsWaitingFor({ clients }: World, kind: Ask['kind']): readonly Client[] {
  return [...clients.values()].filter(
    ({ number, outstanding }) => !isProbe(number) && outstanding?.operation.ask.kind === kind,
  );
}
