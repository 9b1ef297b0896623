// A server repeats few names, and many of its messages, thousands of times in a run.

const RESULTS_MAX = 1024;
/** A longer text seldom comes again, and would keep much memory. */
const TEXT_LENGTH_MAX = 1000;

/** A pure function of a text, with a cache of its latest results. Nobody may change a result. */
export function remembered<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    if (text.length > TEXT_LENGTH_MAX) return compute(text);
    if (results.size === RESULTS_MAX) results.clear();
    return results.getOrInsertComputed(text, compute);
  };
}
