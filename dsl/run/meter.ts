// Counts what a run costs, in work instead of time, so that a budget ends at the same step on every machine and in every
// thread. It sees only the simulated world, so remembered answers and guesses change nothing.

import type { Listener, World, WorldView } from '../../sim/index.ts';
import type { TestResult } from './results/result.ts';

/** What each step costs. The unit is a tick of one node. */
const WORK = {
  tick: 2,
  /** Behind an adapter. The fast path of the built-in Raft shows no messages to listeners. */
  message: 4,
  /** For each node of a new or a copied world. */
  node: 60,
  /** An adapter that has crashed starts again. */
  restart: 6_000,
  /** An adapter that does not answer is awaited twice. */
  silence: 400_000,
};

const REPEATS_PER_WORK = 3;

/** Leaves a run from wherever it is, even from a `settle` or a copied world. */
class Exhausted extends Error {}

/** Measures one run and its copies, and ends it once it takes more than `most`. */
export class Meter implements Listener {
  work = 0;
  /** It may change while the run goes on. */
  most: number;
  /** Whether it has ended the run, whose result then means nothing. */
  isExhausted = false;
  private readonly world: World;

  /** Listens to a world from now on. */
  static of(world: World, most = Infinity): Meter {
    const meter = new (world.raft.library === undefined ? Meter : MessageMeter)(world, most);
    world.listen(meter);
    return meter;
  }

  protected constructor(world: World, most: number) {
    this.world = world;
    this.most = most;
    this.work = WORK.node * world.nodes.length;
  }

  tickEnded(): void {
    this.add(WORK.tick + this.world.nodes.length);
  }

  copy({ nodes }: WorldView): Listener {
    this.work += WORK.node * nodes.length;
    return this;
  }

  /** What the end of the run costs besides. */
  aftermathOf({ verdict, failure }: TestResult): number {
    if (this.isExhausted || failure === undefined || this.world.raft.library === undefined)
      return 0;
    if (verdict === 'stalled' && failure.property === undefined) return WORK.silence;
    return failure.finding?.rule === 'crash' ? WORK.restart : 0;
  }

  protected add(work: number): void {
    this.work += work;
    this.isExhausted ||= this.work > this.most;
    if (this.isExhausted) throw new Exhausted('the run has used up its work');
  }
}

class MessageMeter extends Meter {
  private messages = 0;

  sent(): void {
    this.messages += 1;
    this.add(WORK.message);
  }

  /** An adapter copies a node by repeating its calls. */
  override copy(world: WorldView): Listener {
    this.work += Math.floor(this.messages / REPEATS_PER_WORK);
    return super.copy(world);
  }

  hurried(): void {
    this.add(WORK.message);
  }
}
