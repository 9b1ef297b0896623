// The three values of a predicate, combined as in Kleene's logic or SQL: a result is unknown only if
// the unknown parts could change it.

/** A three-valued result: true, false, or undefined for unknown. */
export type Truth = boolean | undefined;

/** How the results for several nodes are combined into one. */
export interface Quantifier {
  /** Whether a predicate must hold for every node; otherwise one is enough. */
  readonly every: boolean;
  /** Ignores unknown results, unless all are unknown. Only `isDecidedByKnownNodes` sets this. */
  readonly skipsUnknown?: boolean;
}

/** Three-valued AND of the results if `every` is set, and otherwise three-valued OR. */
export function combineTruths(
  results: readonly Truth[],
  { every, skipsUnknown }: Quantifier,
): Truth {
  if (results.includes(!every)) return !every;
  if (skipsUnknown === true && results.includes(every)) return every;
  return results.includes(undefined) ? undefined : every;
}

export function negatedIf(isNegated: boolean, truth: Truth): Truth {
  return truth === undefined ? undefined : truth !== isNegated;
}

/** The result that all possibilities share; unknown if they differ. */
export function unanimousResult(possibilities: readonly boolean[]): Truth {
  const [first] = possibilities;
  return possibilities.every((each) => each === first) ? first : undefined;
}
