// `--update`: rewrites golden lines, the expected output below a `show` statement, to what the
// statement printed.

import type { GoldenUpdate } from '../../../../dsl/index.ts';
import { UsageError } from '../../../system/common/exit.ts';

/**
 * Returns a file's text with the expected output of its `show` statements replaced, keeping its
 * line endings. Throws a `UsageError` if one `show` prints different lines in two runs, as it may
 * for the values of a `for`.
 */
export function applyGoldenUpdates(
  file: string,
  text: string,
  updates: readonly GoldenUpdate[],
): string {
  const ending = text.includes('\r\n') ? '\r\n' : '\n';
  const lines = text.split(/\r\n|\n/);
  for (const update of distinctUpdatesBottomUp(file, updates)) {
    lines.splice(update.from - 1, Math.max(0, update.to - update.from + 1), ...update.lines);
  }
  const joined = lines.join(ending);
  return joined.endsWith(ending) ? joined : joined + ending;
}

function distinctUpdatesBottomUp(file: string, updates: readonly GoldenUpdate[]): GoldenUpdate[] {
  const places = new Map<number, GoldenUpdate>();
  for (const update of updates) {
    const other = places.get(update.from);
    if (other !== undefined && other.lines.join('\n') !== update.lines.join('\n')) {
      throw new UsageError(
        `${file}:${update.from}: two runs print different lines here, so no golden lines fit both`,
        'take the golden lines out, or out of what `for`, `repeat` or `define` runs more than once',
      );
    }
    places.set(update.from, update);
  }
  return [...places.values()].sort((a, b) => b.from - a.from);
}
