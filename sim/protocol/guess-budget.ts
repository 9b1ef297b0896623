// Limits the cost of wrong guesses in the look-ahead. After a wrong guess, a node must replay all calls since
// its start. So an uncertain guess must first reserve that many replays, from a credit that only new calls
// earn. Whatever a library does, replays then stay a small share of an adapter's calls, from its first run
// on.

/**
 * How many new calls earn the credit for one replayed call. Ticks earn nothing. So at most a fifth of calls
 * are replays.
 */
const CALLS_PER_REPEAT = 4;

/** The credit for replays after wrong guesses. It affects the number of round trips, and never a run's result. */
export class GuessBudget {
  /** False under a debugger, whose breakpoints must see each call exactly once, and in order. */
  allowsGuesses = true;
  /** The number of new calls so far, less `CALLS_PER_REPEAT` for each replayed call. */
  private credit = 0;
  /** The replays that are reserved for guesses which may still turn out wrong. */
  private staked = 0;

  /** Whether replays have overdrawn the credit, as after a wrong guess that had seemed certain. */
  get isInDebt(): boolean {
    return this.credit < 0;
  }

  /** Adds the credit for one new call that a node has answered. */
  earn(): void {
    this.credit += 1;
  }

  /** Reserves credit for `repeats` replayed calls. Returns false if the credit does not cover them. */
  stake(repeats: number): boolean {
    if (this.credit < (this.staked + repeats) * CALLS_PER_REPEAT) return false;
    this.staked += repeats;
    return true;
  }

  /** Frees reserved replays. By default it frees all, because a run can end with guesses still open. */
  release(repeats = this.staked): void {
    this.staked = Math.max(0, this.staked - repeats);
  }

  /** Charges the credit for the calls that a node has replayed after a wrong guess. */
  pay(repeats: number): void {
    this.credit -= repeats * CALLS_PER_REPEAT;
  }
}
