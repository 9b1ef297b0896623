// The bugs of a folder, and what is wrong with them.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { countStatements } from '../../../apps/bugs/failures/statements.ts';
import { findProperty, type PropertyId } from '../../../sim/index.ts';
import { describeSystemError, UsageError } from '../../../apps/system/common/exit.ts';
import { type Bug, BugError, bugIds, loadBug, nearestBug } from '../planting/index.ts';

/** A bug that can be searched for. */
export interface Target {
  readonly bug: Bug;
  readonly property: PropertyId;
  /** Statements of the bug's own scenario; null without one. */
  readonly handwritten: number | null;
}

/** A bug that cannot, and why. */
export interface UnusableBug {
  readonly id: string;
  readonly problem: string;
}

/** The bugs of a folder, by id. */
export interface BugCollection {
  readonly targets: readonly Target[];
  readonly unusableBugs: readonly UnusableBug[];
}

/**
 * Reads the bugs below `folder`, or those of `only`. Throws a `UsageError` when there is no such folder, no bug in
 * it, or none of a wanted name; a single bug with mistakes is returned as an `UnusableBug`.
 */
export function collectBugs(folder: string, shown: string, only: readonly string[]): BugCollection {
  const ids = idsIn(folder, shown);
  const missing = only.filter((id) => !ids.includes(id));
  if (missing.length > 0) {
    const names = missing.map((id) => `"${id}"`).join(', ');
    throw new UsageError(`there is no bug ${names} in ${shown}`, nearestBug(missing[0] ?? '', ids));
  }
  const targets: Target[] = [];
  const unusableBugs: UnusableBug[] = [];
  for (const id of only.length === 0 ? ids : ids.filter((each) => only.includes(each))) {
    const read = readBug(resolve(folder, id));
    if ('problem' in read) unusableBugs.push({ id, problem: read.problem });
    else targets.push(read);
  }
  return { targets, unusableBugs };
}

function idsIn(folder: string, shown: string): string[] {
  let ids: string[];
  try {
    ids = bugIds(folder);
  } catch (error) {
    throw new UsageError(
      `cannot read the bugs in ${shown}: ${describeSystemError(error)}`,
      'a folder of bugs contains a folder for each, with its bug.json and scenario.raft',
    );
  }
  if (ids.length > 0) return ids;
  throw new UsageError(
    `there are no bugs in ${shown}`,
    'a bug is a folder with a bug.json; tools/detection/planting/README.md describes it',
  );
}

function readBug(folder: string): Target | { readonly problem: string } {
  let bug: Bug;
  try {
    bug = loadBug(folder);
  } catch (error) {
    if (!(error instanceof BugError)) throw error;
    return { problem: error.message };
  }
  const property = findProperty(bug.property)?.id;
  if (property === undefined) {
    const problem = `planted bug ${bug.id}: there is no property ${bug.property}`;
    return { problem: `${problem}; docs/reference/rules.md lists them` };
  }
  return { bug, property, handwritten: handwrittenSize(folder) };
}

function handwrittenSize(folder: string): number | null {
  try {
    return countStatements(readFileSync(join(folder, 'scenario.raft'), 'utf8'));
  } catch {
    return null;
  }
}
