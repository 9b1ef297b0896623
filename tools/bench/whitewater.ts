// Contender: Whitewater's own world, without faults and without a trace. It checks all invariants
// after every event. `general` turns its fast path off.
// Usage: node whitewater.js <ticks> <warm-up ticks> [general]

import { propose } from '../../core/index.ts';
import { callNode, World } from '../../sim/index.ts';
import { ELECTION_TICKS, measure, NODES, readArguments, type Contender } from './measurement.ts';

class WorldContender implements Contender {
  readonly #world: World;
  #messages = 0;

  constructor(variants: readonly string[]) {
    this.#world = new World({
      nodes: NODES,
      seed: '1',
      options: {
        electionTimeoutTicksMin: ELECTION_TICKS,
        electionTimeoutTicksMax: 2 * ELECTION_TICKS - 1,
        heartbeatTicks: 1,
      },
    });
    if (variants.includes('general')) this.#world.isFast = false;
  }

  tick(): void {
    const world = this.#world;
    world.tick();
    this.#propose(`p${world.now}`);
    if (!world.settle()) throw new Error('the cluster does not settle');
    if (world.violation !== undefined) throw new Error(world.violation.message);
    // Each node's timer is an event too; all other events are deliveries.
    this.#messages += world.counts.eventOrdinal - NODES;
  }

  committed(): number {
    return Math.max(...this.#world.nodes.map(({ core }) => core?.commitIndex ?? 0));
  }

  messages(): number {
    return this.#messages;
  }

  /** Proposes directly to the leader, without client or session, like the other contenders. */
  #propose(command: string): void {
    const world = this.#world;
    const leader = world.leader();
    const core = leader?.core;
    if (leader === undefined || core === null || core === undefined) return;
    const request = { client: 0, sequence: world.now };
    world.guarded(() =>
      callNode(world, leader, core, (out) => propose(core, command, request, out)),
    );
  }
}

const { ticks, warmUpTicks, variants } = readArguments();
const contender = new WorldContender(variants);
console.log(JSON.stringify(measure(contender, ticks, warmUpTicks)));
