// Checks linearizability for any sequential model, when the order of the updates is known, as it is
// from a replicated log. Only the reads need a place then, and the earliest place that explains a
// read is never worse than a later one. So one pass decides, and there is no search to give up on.
//
// A history that passes is linearizable, because the pass has built the order. One that fails has
// no linearization that agrees with the log.

/** A request with a definite answer. Times are positions among all invocations and completions. */
export interface AnsweredRequest {
  readonly invokedAt: number;
  readonly returnedAt: number;
}

/** One copy of the state machine, with the log's updates ahead of it. */
export interface LogModel<Request> {
  /** When the next update was invoked. Undefined at the end of the log. */
  nextInvokedAt(): number | undefined;
  /** Applies the next update. Returns the requests whose answers its result explains. */
  advance(): readonly Request[];
  /** Whether the present state explains a request's answer, without an update. */
  explains(request: Request): boolean;
}

/**
 * The request that completed first among those that no place explains, or undefined if there is
 * none. The model is left at the last state in which that request could have taken effect.
 * Updates with an unknown outcome need no request: the log says whether they happened.
 */
export function firstUnexplained<Request extends AnsweredRequest>(
  requests: readonly Request[],
  model: LogModel<Request>,
): Request | undefined {
  const byCall = requests.toSorted((one, other) => one.invokedAt - other.invokedAt);
  const byReturn = requests.toSorted((one, other) => one.returnedAt - other.returnedAt);
  const placed = new Set<Request>();
  let called = 0;
  let returned = 0;
  /** Nothing that was invoked after this time may be placed yet. */
  const horizon = (): number => {
    while (returned < byReturn.length && placed.has(byReturn[returned])) returned += 1;
    return byReturn.at(returned)?.returnedAt ?? Infinity;
  };
  const isPlaced = (request: Request): boolean => {
    if (!placed.has(request) && model.explains(request)) placed.add(request);
    return placed.has(request);
  };
  let waiting: Request[] = [];
  for (;;) {
    waiting = waiting.filter((request) => !isPlaced(request));
    for (; called < byCall.length && byCall[called].invokedAt < horizon(); called++)
      if (!isPlaced(byCall[called])) waiting.push(byCall[called]);
    const until = horizon();
    const next = model.nextInvokedAt();
    if (next === undefined || next > until) return byReturn.at(returned);
    for (const request of model.advance()) placed.add(request);
  }
}
