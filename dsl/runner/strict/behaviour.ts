// Hashes what nodes and clients do in a run. Unlike the world's hash, this one leaves out the injection of
// faults, so a run has the same digest with and without a fault that affects nothing.

import { type Listener, RollingHash, type WorldView } from '../../../sim/index.ts';

/** Ticks between two checkpoints. */
export const CHECKPOINT_TICKS = 32;

export class BehaviourDigest {
  /** The digest after every `CHECKPOINT_TICKS` ticks, so that a run that differs can be stopped early. */
  readonly checkpoints: string[] = [];
  private readonly hash = new RollingHash();

  /** Adds plain data. */
  add(...data: readonly unknown[]): void {
    this.hash.addData(data);
  }

  /** Adds the events of a world, and of the copies that checks make of it. */
  listenerFor(world: WorldView): Listener {
    const add = (...data: readonly unknown[]): void => this.add(world.now, data);
    return {
      sent: (packet) => add('sent', packet),
      delivered: (packet) => add('delivered', packet),
      started: ({ id }) => add('started', id),
      crashing: ({ id }) => add('crashed', id),
      retired: ({ id }) => add('retired', id),
      timerDue: ({ id }) => add('timer', id),
      advanced: ({ id, state }, core) => add(state, id, core.currentTerm, core.commitIndex),
      coreEvent: ({ id }, { kind }) => add(kind, id),
      synced: ({ id }, { log }) => add('synced', id, log.baseIndex),
      written: ({ id }, { log }) => add('written', id, log.baseIndex),
      requestEnded: ({ request, outcome }) => add('ended', request, outcome),
      tickEnded: () => {
        if (world.now % CHECKPOINT_TICKS === 0) this.checkpoint();
      },
      copy: (copy) => this.listenerFor(copy),
    };
  }

  checkpoint(): void {
    this.checkpoints.push(this.hash.toString());
  }

  /** Whether another run had the same digest at the last checkpoint of this one. */
  follows(other: BehaviourDigest): boolean {
    const last = this.checkpoints.length - 1;
    return this.checkpoints[last] === other.checkpoints[last];
  }
}
