// Adapts the log indexes in a statement to a run whose logs are shorter.

import type { Operand } from '../../dsl/index.ts';
import {
  actionOf,
  type ScenarioLine,
  nodesNamedBy,
  numberIn,
  partsIn,
  rewrittenText,
  withNumbers,
} from '../scenario/index.ts';

/** The first log index that a line compacts to, corrupts, or has as a bound in a condition. */
export function logIndexIn(line: ScenarioLine): Operand | undefined {
  const named = actionOf(line, 'compact')?.to ?? actionOf(line, 'corruptEntry')?.index;
  // `compact` without an index has the index 0.
  if (named !== undefined)
    return numberIn(named) && nodesNamedBy(line).length === 1 ? named : undefined;
  for (const part of partsIn(line.action)) {
    if (part.kind !== 'compare' || part.comparison === 'is' || part.comparison === 'is not')
      continue;
    if (part.names.at(-1)?.text.endsWith('Index') && part.right.kind === 'number')
      return part.right;
  }
  return undefined;
}

export function withLowerIndex(line: ScenarioLine, by: number): string {
  const index = logIndexIn(line);
  return rewrittenText(line, (part) =>
    part === index ? withNumbers(index, (value) => Math.max(1, value - by)) : undefined,
  );
}
