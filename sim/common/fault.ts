// The description of an injected fault that the checks receive.

export type Fault =
  /** A node is told to campaign. */
  | {
      readonly kind: 'campaign';
      readonly force: boolean;
      readonly preVote?: boolean;
    }
  | {
      readonly kind:
        | 'step-down'
        | 'forget-leader'
        /** The test overrides a node's current election timeout. */
        | 'election-timeout'
        /** A node is told that a peer is unreachable. */
        | 'unreachable'
        | 'storage-error'
        | 'pause'
        /** A goroutine is paused or resumed. */
        | 'goroutine-pause'
        | 'clock-stop'
        | 'clock-rate'
        /** A wiped node comes back as a new member. */
        | 'renew'
        /** Any fault that the checks need not tell apart. */
        | 'other';
      /** The peer that is said to be unreachable. */
      readonly peer?: number;
    };
