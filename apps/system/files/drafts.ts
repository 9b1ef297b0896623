// A draft is the temporary file that gets a file's new text, and then its name.

import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';

const MACHINE = createHash('sha256').update(hostname()).digest('hex').slice(0, 4);
const DRAFT_NAME_PATTERN = /\.whitewater-([0-9a-f]{4})-(\d+)\.tmp$/;
/** A draft lives for moments. Only its age tells whether another machine still writes it. */
const DRAFT_AGE_MAX_MS = 3_600_000;

const sweptFolders = new Set<string>();

/** An unused path for the draft of a file. Removes the drafts that killed commands left beside it. */
export function freeDraftPath(path: string): string {
  const folder = dirname(path);
  if (!sweptFolders.has(folder)) removeAbandonedDrafts(folder);
  sweptFolders.add(folder);
  const draft = `${path}.whitewater-${MACHINE}-${process.pid}.tmp`;
  // A killed process may have had the same id.
  rmSync(draft, { force: true });
  return draft;
}

function removeAbandonedDrafts(folder: string): void {
  try {
    for (const name of readdirSync(folder)) {
      const [, machine, pid] = DRAFT_NAME_PATTERN.exec(name) ?? [];
      if (pid === undefined) continue;
      const path = join(folder, name);
      const isOld = Date.now() - lstatSync(path).mtimeMs > DRAFT_AGE_MAX_MS;
      if (isOld || (machine === MACHINE && hasEnded(Number(pid)))) rmSync(path, { force: true });
    }
  } catch {
    // If the folder is unusable, the write itself reports it.
  }
}

function hasEnded(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}
