// Decides to which test a line between two tests belongs. `expect violation` and `no convergence` may end a
// test or stand above one, and so may a setting. Empty lines tell which is meant. If they do not, the line is
// rejected, so that it never moves to another test.

import { statementKinds } from '../kinds/kinds.ts';
import type { Action } from '../syntax/ast.ts';

export interface LineInParagraph {
  readonly kind: Action['kind'];
  /** Whether an empty line separates it from the statement above. */
  readonly startsParagraph: boolean;
}

/** `stray`: the line stands in the test above, but can only describe a test below it. */
export type Owner = 'above' | 'below' | 'unclear' | 'stray';

const CLOSING: readonly string[] = ['expectViolation', 'noConvergence'];
/** These lines describe the rest of the file. */
const OF_FILE: readonly string[] = ['edition', 'define', 'use'];

/** The owners of the lines between the last statement of a test and the next `cluster of`, by offset. */
export function ownersOf(lines: readonly LineInParagraph[]): ReadonlyMap<number, Owner> {
  const owners = new Map<number, Owner>();
  let isFirstTest = true;
  for (const [end, { kind }] of lines.entries()) {
    if (kind !== 'cluster') continue;
    let start = end;
    while (start > 0 && mayStandAboveCluster(lines[start - 1].kind)) start -= 1;
    if (!isFirstTest)
      ownersBetween(lines.slice(start, end + 1)).forEach((one, at) => owners.set(start + at, one));
    isFirstTest = false;
  }
  return owners;
}

/** Whether a line can only begin a test, as `seed` and `cluster of` do. */
export function describesNextTest(kind: Action['kind']): boolean {
  const isHeader = statementKinds.get(kind)?.describe !== undefined;
  return isHeader && !CLOSING.includes(kind) && !OF_FILE.includes(kind);
}

export function mayStandAboveCluster(name: Action['kind']): boolean {
  const kind = statementKinds.get(name);
  return name !== 'cluster' && (kind?.describe !== undefined || kind?.isSetting === true);
}

/** The last of `lines` is the `cluster of`. */
function ownersBetween(lines: readonly LineInParagraph[]): readonly Owner[] {
  const named = lines.findIndex(({ kind }) => kind === 'test');
  const opening = named < 0 ? lines.length - 1 : named;
  const firstGap = lines.findIndex(({ startsParagraph }) => startsParagraph);
  const lastGap = lines.findLastIndex(
    ({ startsParagraph }, at) => startsParagraph && at <= opening,
  );
  let hasOpened = false;
  return lines.map(({ kind }, at): Owner => {
    if (at >= opening) return 'below';
    const touchesAbove = firstGap < 0 || at < firstGap;
    const touchesBelow = at >= lastGap;
    if (OF_FILE.includes(kind)) return 'below';
    if (statementKinds.get(kind)?.isSetting === true)
      return hasOpened || (touchesBelow && !touchesAbove) ? 'below' : 'above';
    if (describesNextTest(kind)) {
      if (touchesAbove && !touchesBelow) return 'stray';
      hasOpened = true;
    }
    if (hasOpened) return 'below';
    if (touchesAbove !== touchesBelow) return touchesAbove ? 'above' : 'below';
    return !touchesAbove && named >= 0 ? 'above' : 'unclear';
  });
}
