// A node's own clock, and the election timeouts that the simulator draws by it.

import { drawBetween, type Salt } from '../common/determinism/random.ts';
import type { Sealed } from './sealed.ts';

/** A clock advances by `ratePercent` hundredths of a tick in each tick of the world. */
class WritableClock {
  ratePercent = 100;
  /** Hundredths of a tick not used yet. In [0, 100). */
  carry = 0;
  /** The clock stands still in world ticks up to and including this one. */
  stoppedUntil = 0;
  /** Ticks of the node's own clock since the world began. */
  ownTicks = 0;
  /** The ticks for which the node was down, up to its latest start. `ownTicks` does not include them. */
  downTicks = 0;
  /** The last tick of the world in which the node was live, even if its clock was stopped. */
  lastTick = 0;
  /** The steps that the node's clock has yet to make in its present tick. See `stepsPerTick`. */
  stepsLeft = 0;
  /**
   * The last election timeout that the simulator drew for the node or a scenario set, in ticks; -1 before the
   * first.
   */
  timeoutGiven = -1;
  /** Whether the statement `elect` is steering an election to this node. */
  isFavoured = false;
  private salt: Salt = 0;

  seed(salt: Salt): void {
    this.salt = salt;
  }

  /** Lets one step of the world pass. Returns false if the clock stands still. */
  advance(now: number): boolean {
    this.lastTick = now;
    if (this.stoppedUntil >= now) return false;
    this.carry += this.ratePercent;
    return true;
  }

  /** Uses up one of the steps that `advance` has made due. Returns false if there is none. */
  takeDueStep(): boolean {
    if (this.carry < 100) return false;
    this.carry -= 100;
    return true;
  }

  /** Counts a step. Returns true if it begins a tick, which then has `stepsPerTick` steps. */
  countStep(stepsPerTick: number): boolean {
    if (this.stepsLeft > 0) {
      this.stepsLeft -= 1;
      return false;
    }
    this.stepsLeft = stepsPerTick - 1;
    this.ownTicks += 1;
    return true;
  }

  addDownTicks(ticks: number): void {
    this.downTicks += ticks;
  }

  drawTimeout(min: number, max: number): number {
    this.timeoutGiven = drawBetween(this.salt, this.ownTicks, 0, min, max);
    return this.timeoutGiven;
  }

  setTimeoutGiven(ticks: number): void {
    this.timeoutGiven = ticks;
  }

  setRate(percent: number): void {
    this.ratePercent = percent;
  }

  /** Stops the clock up to and including `tick`. An earlier tick ends a stop. */
  stopUntil(tick: number): void {
    this.stoppedUntil = tick;
  }

  setFavoured(isFavoured: boolean): void {
    this.isFavoured = isFavoured;
  }

  /** Ends the clock's faults. */
  mend(): void {
    this.ratePercent = 100;
    this.stoppedUntil = 0;
  }

  copy(): Clock {
    return Object.assign(new WritableClock(), this);
  }
}

export type Clock = Sealed<WritableClock>;
export const Clock: new () => Clock = WritableClock;
