// The leader crashes again and again, and restarts.

import type { Range } from '../common/latency.ts';
import { atLine } from './at-line.ts';
import { crash, restart } from './nodes.ts';
import { drawBetween, saltOf, type Salt } from '../common/determinism/random.ts';
import type { World } from '../world/world.ts';
import { WORLD } from '../common/endpoint.ts';
import type { Part } from '../state/part.ts';

interface Schedule {
  readonly every: Range;
  readonly salt: Salt;
  readonly nextAt: number;
  /** The line of the test that began it, for the trace. */
  readonly line: number;
}

/** Crashes the leader again and again, after a random number of ticks each time. Ends with `calm`. */
export class Chaos implements Part<World> {
  /** Null while the fault is off. Replaced, never changed. */
  schedule: Schedule | null = null;
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  get strikesAgain(): boolean {
    return this.schedule !== null;
  }

  begin(every: Range): void {
    const { world } = this;
    const salt = saltOf(world.seed, 'chaos/leader');
    const nextAt = world.now + drawBetween(salt, world.now, 0, every.min, every.max);
    this.schedule = { every, salt, nextAt, line: world.trace?.line ?? 0 };
    world.noteFault(
      WORLD,
      `chaos ${every.min} ${every.max}`,
      `the leader dies every ${every.min} to ${every.max} ticks`,
    );
  }

  /** Goes back to an earlier value of `schedule`. */
  restore(schedule: Schedule | null): void {
    this.schedule = schedule;
  }

  /** Crashes the leader if that is due. Without a live leader, the crash waits for one. */
  act(): void {
    const { world, schedule } = this;
    if (schedule === null || world.now < schedule.nextAt) return;
    const leader = world.leader();
    if (leader === undefined || !leader.isLive) return;
    const { electionTimeoutTicksMax } = leader.options;
    atLine(world, schedule.line, () => {
      crash(world, leader.id, 'the leader kills itself');
      // The node restarts once the others have had time to elect a new leader.
      restart(world, leader.id, electionTimeoutTicksMax);
    });
    const { salt, every } = schedule;
    const nextAt = world.now + drawBetween(salt, world.now, 0, every.min, every.max);
    if (this.schedule === schedule) this.schedule = { ...schedule, nextAt };
  }

  calm(): void {
    this.schedule = null;
  }

  copy(world: World): Chaos {
    const copy = new Chaos(world);
    copy.schedule = this.schedule;
    return copy;
  }
}

/** The schedule of the leader's crashes; null if that fault is off. */
export function chaosOf(world: World): Schedule | null {
  return world.findPart(Chaos)?.schedule ?? null;
}
