// Resource limits. A scenario file is untrusted data, so the time and memory that it can consume are bounded.

/** Resource limits for parsing and running a scenario file. The caller can override each of them. */
export interface Limits {
  /** The most statements that one test may execute, counting every round of a `repeat`. */
  readonly statements: number;
  /** The most ticks that one test may take. */
  readonly ticks: number;
  /** The most events in one tick; see `WorldSetup`. */
  readonly eventsPerTick: number;
  /** The deepest nesting of `repeat` blocks, parentheses, imports, and calls of definitions. */
  readonly nesting: number;
  /** The most nodes in one cluster. */
  readonly nodes: number;
  /** The largest file, in UTF-16 code units. */
  readonly fileSize: number;
  /** The longest line without its strings, in UTF-16 code units. */
  readonly lineLength: number;
  /** The most combinations of `for` values that one test may have. */
  readonly combinations: number;
  /** The most tests in one file, counting each combination of `for` values. */
  readonly tests: number;
  /** The most errors, and the most warnings, that are reported for a file and its imports. */
  readonly diagnostics: number;
}

/** The default limits, as documented in docs/reference/language.md. */
export const DEFAULT_LIMITS: Limits = {
  statements: 1_000_000,
  ticks: 10_000_000,
  eventsPerTick: 1_000_000,
  nesting: 256,
  nodes: 1_001,
  fileSize: 10_000_000,
  lineLength: 100_000,
  combinations: 1_000,
  tests: 100_000,
  diagnostics: 200,
};

/** Validates limits that were passed to the API. Returns one message for each invalid limit. */
export function limitProblems(limits: Partial<Limits>): readonly string[] {
  return Object.entries(limits).flatMap(([name, limit]) => {
    const known = Object.keys(DEFAULT_LIMITS);
    if (!known.includes(name)) return [`there is no limit ${name}; use ${known.join(', ')}`];
    if (Number.isSafeInteger(limit) && limit > 0) return [];
    return [`the limit ${name} must be a whole number from 1 (got ${String(limit)})`];
  });
}

/** The timeout of `tick until` and `eventually` without `within`. */
export const DEFAULT_WAIT_TICKS = 1_000;

/** Ticks that `expect` and `expecting` wait for an answer. */
export const ANSWER_WAIT_TICKS = 1_000;
