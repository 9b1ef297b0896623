// What the checks record about one node, so that they need not trust it.

import type { ConfigurationAt, LogIndex, Term } from '../../core/index.ts';

/**
 * A period in which the same reasons held up a node (`sim/checks/hold-ups.ts`). Never changed, so copies
 * share it.
 */
export interface HoldUpPeriod {
  readonly reasons: number;
  /** The node's clock at the end of the previous period. `from` is its clock in the first tick of this period. */
  readonly after: number;
  readonly from: number;
  readonly earlier: HoldUpPeriod | null;
}

const NEVER_HELD_UP: HoldUpPeriod = { reasons: 0, after: 0, from: 0, earlier: null };

export class Observed {
  /** The simulator's own chained hash per index of the running log; [0] is 0. */
  chain: number[] = [0];
  /** The configurations in the node's log, as the simulator tracks them, oldest first. */
  configurations: ConfigurationAt[] = [];
  /** The periods in which faults have held up the node since it started, newest first. */
  holdUps = NEVER_HELD_UP;
  /** The node's own tick up to which `holdUps` is recorded. */
  holdUpsUntil = 0;
  /**
   * The node's term when its last storage error began (`from`) and ended (`to`, infinite until
   * then), and its last log index when the error began.
   */
  errorTerms: Readonly<{ from: Term; to: Term; lastIndex: LogIndex }> | null = null;

  /** A node that starts is no longer held up by anything. */
  forgetHoldUps(): void {
    this.holdUps = NEVER_HELD_UP;
    this.errorTerms = null;
  }

  copy(): Observed {
    return Object.assign(new Observed(), this, {
      chain: this.chain.slice(),
      configurations: this.configurations.slice(),
    });
  }
}
