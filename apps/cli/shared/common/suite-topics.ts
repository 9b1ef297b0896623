// The topics of the bundled suite, which are the folders of its scenarios.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../system/common/version.ts';

export function suiteFolder(): string {
  return join(packageRoot(), 'scenarios');
}

export function suiteTopics(): readonly string[] {
  return readdirSync(suiteFolder(), { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
    .sort();
}
