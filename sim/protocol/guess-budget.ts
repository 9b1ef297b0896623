// A wrong guess makes a node repeat all calls since its start. So a guess that can be wrong needs a stake
// of that many calls, from a credit that only new calls earn. Whatever a library does, repeats then stay a
// small share of an adapter's calls, from its first run on.

/** New calls that pay for one repeat. Ticks earn nothing, so the share is a fifth at most, with or without them. */
const CALLS_PER_REPEAT = 4;

/** It decides how many round trips a run takes, and nothing about the run. */
export class GuessBudget {
  /** False for a debugger, whose breakpoints must meet each call once, and in its turn. */
  allowsGuesses = true;
  /** In new calls. */
  private credit = 0;
  /** Repeats that are set aside for guesses whose fate is still open. */
  private staked = 0;

  /** Whether a guess that seemed certain was wrong, and is not paid for yet. */
  get isInDebt(): boolean {
    return this.credit < 0;
  }

  /** A node has answered a new call. */
  earn(): void {
    this.credit += 1;
  }

  /** Sets so many repeats aside. Returns false if the credit does not cover them. */
  stake(repeats: number): boolean {
    if (this.credit < (this.staked + repeats) * CALLS_PER_REPEAT) return false;
    this.staked += repeats;
    return true;
  }

  /** Without a number it frees all stakes, because a run can end while its nodes are ahead. */
  release(repeats = this.staked): void {
    this.staked = Math.max(0, this.staked - repeats);
  }

  /** A node has repeated so many calls after a wrong guess. */
  pay(repeats: number): void {
    this.credit -= repeats * CALLS_PER_REPEAT;
  }
}
