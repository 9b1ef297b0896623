// Some servers put several commands into one entry, but the checks need an index for each command. So such a
// batch becomes a no-op that says its size, followed by its commands, and all later indexes grow:
//
//   the server's index    1   2                 3
//   the server's log      a   [b c]             d
//   the checks' log       a   batch of 2, b, c  d
//   the checks' index     1   2           3  4  5
//
// A view does not show the batches that its snapshot covers. Those come from the logs that the node knows.

import type { LogHistory, ViewedEntry } from './history.ts';
import type { ServerView } from './views.ts';

/** Expands the successive views of one node. What has not changed stays the same object. */
export class BatchExpander {
  private last: { given: ServerView; expanded: ServerView; hiddenGrowth: number } | undefined;

  /** Returns `view` itself if no batch precedes its end. `known` is as for `reconstructLog`. */
  expand(view: ServerView, known: readonly LogHistory[]): ServerView {
    const { last } = this;
    const hasSameLog = last?.given.items === view.items;
    const hiddenGrowth = growthBeforeLog(view, known);
    if (last?.given === view && last.hiddenGrowth === hiddenGrowth) return last.expanded;
    let items = hasSameLog ? last.expanded.items : view.items;
    if (!hasSameLog && items.some(({ batch }) => batch)) items = items.flatMap(entriesOf);
    const isPlain = hiddenGrowth === 0 && items === view.items;
    const grown = (index: number): number => index + hiddenGrowth + growthInLog(view, index);
    const expanded = isPlain
      ? view
      : {
          ...view,
          items,
          logStart: view.logStart + hiddenGrowth,
          snapshotIndex: indexOf(view.snapshotIndex, view, known, grown),
          commit: indexOf(view.commit, view, known, grown),
          applied: view.applied && indexOf(view.applied, view, known, grown),
        };
    this.last = { given: view, expanded, hiddenGrowth };
    return expanded;
  }
}

function entriesOf(item: ViewedEntry): ViewedEntry[] {
  const { term, batch } = item;
  if (batch === undefined) return [item];
  return [{ term, batchSize: batch.length }, ...batch.map((data) => ({ term, data }))];
}

/** The checks' index for one of the server's. Before the log's start, only a known log can tell it. */
function indexOf(
  index: number,
  { logStart }: ServerView,
  known: readonly LogHistory[],
  grown: (index: number) => number,
): number {
  if (index >= logStart - 1) return grown(index);
  return known.map((log) => log.upToServerIndex(index)).find(Boolean)?.index ?? index;
}

/** How many entries the view's own batches add up to an index of the server. */
function growthInLog({ items, logStart }: ServerView, index: number): number {
  const covered = items.slice(0, Math.max(0, index + 1 - logStart));
  return covered.reduce((sum, { batch = [] }) => sum + batch.length, 0);
}

/** How many entries the batches before the view's log add. */
function growthBeforeLog(view: ServerView, known: readonly LogHistory[]): number {
  const { logStart, snapshotIndex, snapshotTerm } = view;
  const most = Math.max(...known.map(({ index, serverIndex }) => index - serverIndex));
  if (most === 0 || logStart <= 1) return 0;
  const hidden = Math.max(snapshotIndex, logStart - 1);
  for (const log of known) {
    const end = log.upToServerIndex(hidden);
    if (end === undefined || (hidden === snapshotIndex && end.term !== (snapshotTerm ?? end.term)))
      continue;
    return end.index - hidden - growthInLog(view, hidden);
  }
  // The snapshot fits no log. It must not come to fit one by a smaller index.
  return most;
}
