// A list of known bugs names a failed statement by its text. Lists outlive releases, but a release
// may reword the bundled scenarios. `scenarios/former-lines.json` therefore maps each statement's
// old text to its new text.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../system/common/version.ts';

/**
 * For each bundled scenario, the reworded statements as pairs of old and new text. If a test has
 * two equal statements, the second has the suffix ` #2`.
 */
export type RewordedStatements = Readonly<
  Partial<Record<string, readonly (readonly [string, string])[]>>
>;

let cachedRewordedStatements: RewordedStatements | undefined;

export function loadRewordedStatements(): RewordedStatements {
  const path = join(packageRoot(), 'scenarios', 'former-lines.json');
  return (cachedRewordedStatements ??= JSON.parse(
    readFileSync(path, 'utf8'),
  ) as RewordedStatements);
}
