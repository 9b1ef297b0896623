// What the checks are told of a fault.

export type Fault =
  /** A node is told to campaign. */
  | {
      readonly kind: 'campaign';
      readonly force: boolean;
      readonly breaksLease: boolean;
      readonly preVote?: boolean;
    }
  | {
      readonly kind:
        | 'step-down'
        | 'forget-leader'
        /** A node's present election timeout is set. */
        | 'election-timeout'
        /** A node is told that a peer is unreachable. */
        | 'unreachable'
        | 'storage-error'
        | 'pause'
        /** A goroutine begins to wait, or goes on. */
        | 'goroutine-pause'
        | 'clock-stop'
        | 'clock-rate'
        /** A wiped node comes back as a new member. */
        | 'renew'
        /** No check depends on what it is. */
        | 'other';
      /** The peer that is said to be unreachable. */
      readonly peer?: number;
    };
