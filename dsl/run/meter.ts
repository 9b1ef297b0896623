// Measures the cost of a run in units of work instead of time, so that a budget ends at the same step on every
// machine and thread. The meter sees only the simulated world, so cached and speculative adapter calls do not
// affect the count.

import type { Listener, World, WorldView } from '../../sim/index.ts';
import type { TestResult } from '../results/result.ts';

/** What each step costs. The unit is a tick of one node. */
const WORK_COSTS = {
  tick: 2,
  /** Charged only with an adapter, because the built-in Raft's fast path does not show messages to listeners. */
  message: 4,
  /** Charged for each node when a world is created or copied. */
  node: 60,
  /** The cost of restarting an adapter process that has crashed. */
  restart: 6_000,
  /** The cost of an adapter that hangs, whose timeout has to expire twice. */
  silence: 400_000,
};

const REPLAYED_CALLS_PER_WORK_UNIT = 3;

/** Thrown to abort a run that exceeds its work limit, even inside a `settle` or a copied world. */
class WorkLimitExceeded extends Error {}

/** Counts the work of one run and its copies, and aborts the run when the work exceeds `most`. */
export class Meter implements Listener {
  work = 0;
  /** The work limit. The caller may change it during the run. */
  most: number;
  /** Whether the meter has aborted the run. If so, the run's result must be ignored. */
  isExhausted = false;
  private readonly world: World;

  /** Creates a meter that counts the work of `world` from now on. */
  static of(world: World, most = Infinity): Meter {
    const meter = new (world.raft.library === undefined ? Meter : MessageMeter)(world, most);
    world.listen(meter);
    return meter;
  }

  protected constructor(world: World, most: number) {
    this.world = world;
    this.most = most;
    this.work = WORK_COSTS.node * world.nodes.length;
  }

  tickEnded(): void {
    this.add(WORK_COSTS.tick + this.world.nodes.length);
  }

  copy({ nodes }: WorldView): Listener {
    this.work += WORK_COSTS.node * nodes.length;
    return this;
  }

  /** The extra work to charge if the run ended with a crashed or hung adapter. */
  aftermathOf({ verdict, failure }: TestResult): number {
    if (this.isExhausted || failure === undefined || this.world.raft.library === undefined)
      return 0;
    if (verdict === 'stalled' && failure.property === undefined) return WORK_COSTS.silence;
    return failure.finding?.rule === 'crash' ? WORK_COSTS.restart : 0;
  }

  protected add(work: number): void {
    this.work += work;
    this.isExhausted ||= this.work > this.most;
    if (this.isExhausted) throw new WorkLimitExceeded('the run has used up its work');
  }
}

class MessageMeter extends Meter {
  private messages = 0;

  sent(): void {
    this.messages += 1;
    this.add(WORK_COSTS.message);
  }

  /** An adapter copies a node by replaying its calls, so the cost of a copy grows with the messages so far. */
  override copy(world: WorldView): Listener {
    this.work += Math.floor(this.messages / REPLAYED_CALLS_PER_WORK_UNIT);
    return super.copy(world);
  }

  hurried(): void {
    this.add(WORK_COSTS.message);
  }
}
