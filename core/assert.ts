// Assertions. One that fails is a bug in the core, or in the server that runs it. Whatever the
// protocol or a peer can cause is not an assertion: the core reports it as a value and handles it.

/** An assertion of the core that does not hold. */
export class AssertionFailure extends Error {
  /** The sentence that should be true. */
  readonly sentence: string;
  /** The value that contradicts it. */
  readonly observed: unknown;

  constructor(sentence: string, observed: unknown) {
    super(observed === undefined ? sentence : `${sentence} (got ${String(observed)})`);
    this.name = 'AssertionFailure';
    this.sentence = sentence;
    this.observed = observed;
  }
}

/** Receives an assertion that failed. */
export type OnFailure = (sentence: string, observed: unknown) => void;

let onFailure: OnFailure | null = null;

/** Null lets assertions throw. Returns what was set before. */
export function setOnFailure(report: OnFailure | null): OnFailure | null {
  const outer = onFailure;
  onFailure = report;
  return outer;
}

/**
 * Calls `run`, and reports assertions that fail in it to `report` instead of throwing. The node
 * then continues in a state that should be impossible. Only a simulator wants that, to see what a
 * bug does to the cluster.
 */
export function continueAfterFailures<Result>(report: OnFailure, run: () => Result): Result {
  const outer = setOnFailure(report);
  try {
    return run();
  } finally {
    onFailure = outer;
  }
}

/**
 * Asserts that a condition holds. Callers pass a constant sentence that says what must be true, and
 * the value that would contradict it, so that an assertion that holds allocates nothing.
 *
 * Errors: throws `AssertionFailure`, except inside `continueAfterFailures`.
 */
export function assert(condition: boolean, sentence: string, observed?: unknown): void {
  if (!condition) fail(sentence, observed);
}

function fail(sentence: string, observed: unknown): void {
  if (onFailure === null) throw new AssertionFailure(sentence, observed);
  onFailure(sentence, observed);
}

/** Ends a `switch` over all cases of a union: if one is missing, the code does not compile. */
export function unreachable(value: never): never {
  throw new AssertionFailure('every case is handled', value);
}
