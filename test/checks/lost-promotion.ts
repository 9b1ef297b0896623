/** n0 has lost the promotion of n3, which alone has heard the next leader. That leader is gone. */
export const LOST_PROMOTION =
  'cluster of 3 with 1 learners; elect 0; tick 10; isolate 0; allow error timed-out, superseded, no-change: promote 3 through 0; tick 2; drop all append-request from 1 to 2; elect 1; tick 4; wipe 1';
