// The places at which a scenario pauses the goroutines of a node, and how many wait there.

import type { GoroutinePauseMode, PausedGoroutine } from '../common/declared/places.ts';
import type { Sealed } from './sealed.ts';

type WantedPauses = ReadonlyMap<string, Exclude<GoroutinePauseMode, 'none'>>;

const NO_PLACES: ReadonlyMap<string, never> = new Map<string, never>();

/** The maps and lists are replaced and never changed, so copies share them. */
class WritableGoroutines {
  /** Which goroutines to pause, by place in the code. A pause survives a crash, so it can catch start-up code. */
  wanted: WantedPauses = NO_PLACES;
  /**
   * The places whose pause has changed, and that the adapter has not been told yet, as while the node is
   * paused.
   */
  untold: readonly string[] = [];
  /** How many goroutines wait now. */
  waiting = 0;
  /** By place: how many goroutines have been paused there so far. */
  caught: ReadonlyMap<string, number> = NO_PLACES;

  /** A node that is down learns its pauses when it starts, so only a running one has to be told. */
  want(place: string, which: GoroutinePauseMode, isRunning: boolean): void {
    const wanted = new Map(this.wanted);
    if (which === 'none') wanted.delete(place);
    else wanted.set(place, which);
    this.wanted = wanted;
    this.untold = isRunning ? [...this.untold, place] : [];
  }

  takeUntold(): readonly string[] {
    const { untold } = this;
    this.untold = [];
    return untold;
  }

  /** Counts a goroutine that has paused or resumed. */
  count({ place, waits }: PausedGoroutine): void {
    if (waits) this.caught = new Map(this.caught).set(place, (this.caught.get(place) ?? 0) + 1);
    this.waiting += waits ? 1 : -1;
  }

  crashed(): void {
    this.untold = [];
    this.waiting = 0;
  }

  copy(): Goroutines {
    return Object.assign(new WritableGoroutines(), this);
  }
}

export type Goroutines = Sealed<WritableGoroutines>;
export const Goroutines: new () => Goroutines = WritableGoroutines;
