// What `whitewater` had in 0.1.0.

import { Cluster, type ClusterInvariant } from '../../index.ts';
import { addMembers } from './members.ts';
// A cluster hands out its world.
import './sim-members.ts';

/** @deprecated Use `ClusterInvariant`. */
export type OwnInvariant = ClusterInvariant;

declare module '../../cluster.ts' {
  interface Cluster {
    /** @deprecated Use `clearFaults`. */
    calm(): void;
    /** @deprecated Use `runRandom`. */
    storm(ticks: number, faults?: readonly string[]): void;
    /** Draws a new order of deliveries and timers in each tick. */
    shuffle(): void;
    /** @deprecated Use `shuffle()` or `stopShuffling()`. */
    shuffle(on?: boolean): void;
  }
}

addMembers(Cluster, {
  calm() {
    this.clearFaults();
  },
  storm(ticks, faults) {
    this.runRandom(ticks, faults);
  },
  shuffle(on: boolean = true) {
    this.statement(on ? 'shuffle' : 'shuffle off');
  },
});
