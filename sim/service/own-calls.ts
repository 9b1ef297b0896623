// Every call of the user's code goes through here: the state machine, the workload, the invariants
// and each `sometimes`. The layers above watch those calls, to limit them or to give them a clock.

/** One call of the user's code. */
export interface OwnCall {
  /** The function, as a report names it, such as "the state machine's apply". */
  readonly name: string;
  /** The call with its arguments, such as `apply("up")`. */
  readonly shown: () => string;
  /**
   * The client's command or query that the call is about. For `snapshot` and `restore`, that is the
   * last one that this copy was given. Undefined if there is none.
   */
  readonly request?: string | undefined;
  /** Takes back what the call has changed before it was cut off, so that it can be made again. */
  readonly undo?: () => void;
}

/** Calls `run`, and returns its result. It may also throw an `OwnCodeFailure`, which fails the run. */
export type OwnCallWrapper = <Result>(call: OwnCall, run: () => Result) => Result;

let wrapper: OwnCallWrapper = (_, run) => run();

/** Puts `outer` around all later calls of the user's code in this thread. */
export function wrapOwnCalls(outer: OwnCallWrapper): void {
  const inner = wrapper;
  wrapper = (call, run) => outer(call, () => inner(call, run));
}

export function callOwn<Result>(call: OwnCall, run: () => Result): Result {
  return wrapper(call, run);
}
