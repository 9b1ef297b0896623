// How old a node's data is, which stale reads report. A node that hears its leader or source is still
// stale while it lacks what that node has committed.

import type { Node } from './node.ts';
import type { LogIndex } from './types.ts';

/**
 * Another node reports its `commitIndex`, which was `age` ticks old. Under load, this node may never
 * have the newest one. So it remembers one report: if it hears of index 90 at a staleness of 30, and
 * has that index 5 ticks later, its staleness falls from 35 to 5.
 */
export function noteReport(node: Node, commitIndex: LogIndex, age: number): void {
  if (node.commitIndex >= commitIndex) {
    node.unheardTicks = age;
    node.awaitedReport = undefined;
    return;
  }
  noteProgress(node);
  node.awaitedReport ??= { commitIndex, gain: Math.max(0, node.unheardTicks - age) };
}

/** The node may have reached the report that it remembers. */
export function noteProgress(node: Node): void {
  const report = node.awaitedReport;
  if (report === undefined || node.commitIndex < report.commitIndex) return;
  node.unheardTicks -= report.gain;
  node.awaitedReport = undefined;
}
