// The time that a cluster without faults gets for a step of its recovery. It grows while the settings
// or a backlog require that.

import type { Ask, Client } from '../../core/client/index.ts';
import type { NodeId } from '../../core/index.ts';
import { isProbe } from '../common/endpoint.ts';
import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import {
  catchUpTicks,
  longestTimeout,
  pendingTicks,
  remainingTicks,
  usualTicks,
} from './recovery-time.ts';
import { CommittedCommands } from './committed-commands.ts';
import { Repair } from './repair.ts';
import { ticksToWinRace } from './term-race.ts';
import { Traffic } from './traffic.ts';

/** Elections add a few no-ops to the load of clients. More entries in a row without a command are no such load. */
const NO_OPS_MAX = 30;

/** The nodes of the newest generation; with `among`, only these. */
export function recoveringServers(
  world: World,
  among: readonly NodeId[] | null = null,
): readonly Server[] {
  return world.nodes.filter(
    ({ id, generation }) => generation === world.generation && (among?.includes(id) ?? true),
  );
}

/** The deadline of one phase. Move the world with `tick`, and while the step is not done, ask `hasPassed` after each. */
export class Deadline {
  /** The tick in which the step must be done. */
  at: number;
  /** What was sent in the last `listenTicks` before the deadline. Most clusters recover before then. */
  readonly traffic = new Traffic();
  private readonly world: World;
  private readonly among: readonly NodeId[] | null;
  readonly startedAt: number;
  private readonly longestTimeout: number;
  private readonly listenTicks: number;
  /** Watched from the same tick on as `traffic`. */
  private repair: Repair | undefined;
  private isRepairWorthwhile: boolean | undefined;
  /** Ticks of work that were left at the last deadline. */
  private remaining = Infinity;
  /** Entries that the logs lacked at the last deadline at which they had made progress. */
  private lacking = Infinity;
  /** The end of the longest log at the first deadline, until the second. */
  private firstEnd: number | undefined;
  /** The last tick in which the members had much left to copy, and what was committed then. */
  private backlogAt = 0;
  private committedIndex = 0;
  /** The fewest commands that clients were waiting for, when that was, and what was committed then. */
  private queue: { readonly length: number; readonly at: number; readonly committedIndex: number };
  /** Watched from the first deadline on. */
  private commands: CommittedCommands | undefined;
  private hasRaced = false;
  /** The last tick with a leader, and the first one after an election that took half of the usual time or more. */
  private ledAt: number;
  private electedLateAt: number | undefined;

  constructor(world: World, among: readonly NodeId[] | null = null) {
    const servers = recoveringServers(world, among);
    const usual = usualTicks(world, servers);
    this.world = world;
    this.among = among;
    this.startedAt = world.now;
    this.ledAt = world.now;
    this.longestTimeout = longestTimeout(servers);
    this.at = world.now + pendingTicks(world, servers) + usual;
    this.listenTicks = usual >> 1;
    const { committedIndex } = world.checker;
    this.queue = { length: waitingFor(world, 'command').length, at: world.now, committedIndex };
  }

  tick(): void {
    if (this.world.now === this.at - this.listenTicks) this.listen();
    this.world.tick();
    if (this.world.currentLeader() === undefined) return;
    if (this.world.now - this.ledAt > this.listenTicks) this.electedLateAt ??= this.world.now;
    this.ledAt = this.world.now;
  }

  /** Moves a copy of the world through a phase, which yields for each tick that it needs. */
  finish<Result>(phase: Generator<unknown, Result>): Result {
    for (;;) {
      const step = phase.next();
      if (step.done === true) return step.value;
      this.tick();
    }
  }

  /** Gives the usual time to the leader of a long election, which has used up the time for the rest. Only one leader gets that. */
  extendForLateLeader(): boolean {
    const { world, electedLateAt } = this;
    if (electedLateAt === undefined) return false;
    const at = electedLateAt + usualTicks(world, recoveringServers(world, this.among));
    if (at <= world.now) return false;
    this.at = at;
    return true;
  }

  /**
   * Gives the usual time from the last step of a log repair that is still going on. `isWorthwhile` is
   * asked once, so that in older editions a run that fails anyway ends in the same tick as ever.
   */
  extendForRepair(isWorthwhile = (): boolean => true): boolean {
    const steppedAt = this.repair?.lastSteadyStep(this.listenTicks);
    if (steppedAt === undefined) return false;
    this.isRepairWorthwhile ??= isWorthwhile();
    if (this.isRepairWorthwhile) this.at = steppedAt + 2 * this.listenTicks;
    return this.isRepairWorthwhile;
  }

  /** Whether the time is over. Extends the deadline instead, if a healthy cluster may need more. */
  hasPassed(): boolean {
    const { now, edition } = this.world;
    if (now >= this.at)
      return !(this.extend() || (edition.awaitsRepairs === true && this.extendForRepair()));
    if (now % this.longestTimeout === 0) {
      this.noteBacklog();
      this.noteQueue();
    }
    return false;
  }

  private listen(): void {
    if (this.repair === undefined) {
      this.repair = new Repair(this.world);
      this.world.listen(this.repair);
      this.world.listen(this.traffic);
    }
    this.traffic.clear();
  }

  /** Notes whether the members have much left to copy, and whether clients are adding to it. */
  private noteBacklog(): void {
    const { world } = this;
    if (catchUpTicks(world, recoveringServers(world, this.among)) === 0) return;
    this.backlogAt = world.now;
    const { committedIndex } = world.checker;
    const isLoaded = waitingFor(world, 'command').length > 0;
    // Under load, the backlog of a healthy cluster may grow.
    if (isLoaded && committedIndex > this.committedIndex) this.remaining = Infinity;
    this.committedIndex = committedIndex;
  }

  /** Notes whether commits have shortened the queue of the clients' commands. The queue can shrink only so often, so the check ends. */
  private noteQueue(): void {
    const { world, queue } = this;
    if (queue.length === 0 || world.edition.awaitsShrinkingQueue !== true) return;
    const { committedIndex } = world.checker;
    const length = waitingFor(world, 'command').length;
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
    const servers = recoveringServers(world, this.among);
    const usual = usualTicks(world, servers);
    // Until its damage is discovered, a node takes part and may disturb the others, which then need
    // the whole time without it.
    const damaged = servers.filter(({ condition }) => condition === 'corrupt');
    let from = Math.max(0, ...damaged.map(({ since }) => since));
    const remaining = remainingTicks(world, servers, world.now - this.startedAt);
    // A cluster that makes progress needs less time at each deadline.
    if (
      !this.commitsOnlyNoOps() &&
      from + usual <= world.now &&
      (this.lacksFewer(servers) || remaining < this.remaining)
    ) {
      this.remaining = Math.min(this.remaining, remaining);
      from = remaining > 0 ? world.now + remaining : this.backlogAt;
    }
    // A leader that limits its uncommitted entries may serve all other clients before the check's write.
    if (world.now - this.queue.at < this.listenTicks) from = Math.max(from, this.queue.at);
    if (from + usual <= world.now && !this.hasRaced) {
      this.hasRaced = true;
      const ticks = ticksToWinRace(world, servers);
      if (ticks !== undefined) from = world.now + ticks;
    }
    if (from + usual <= world.now) return false;
    this.at = from + usual;
    return true;
  }

  /** Whether the logs lack fewer entries than before. A new leader commits nothing until a quorum lacks none. */
  private lacksFewer(servers: readonly Server[]): boolean {
    if (this.world.edition.awaitsUncommittedBacklog !== true) return false;
    const ends = servers.flatMap(({ core }) => core?.log.lastIndex ?? []);
    const longest = Math.max(...ends);
    const lackingUpTo = (last: number): number =>
      ends.reduce((sum, end) => sum + Math.max(0, last - end), 0);
    // Retries may still be adding to the backlog. That is ignored only once, so that the check ends.
    const isFewer = lackingUpTo(this.firstEnd ?? longest) < this.lacking;
    this.firstEnd = this.lacking === Infinity ? longest : undefined;
    if (isFewer) this.lacking = lackingUpTo(longest);
    return isFewer;
  }
}

/** The clients that wait for the result of such a request, apart from those of the checks. */
export function waitingFor({ clients }: World, kind: Ask['kind']): readonly Client[] {
  return [...clients.values()].filter(
    ({ number, outstanding }) => !isProbe(number) && outstanding?.operation.ask.kind === kind,
  );
}
