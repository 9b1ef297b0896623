// What some tests need of the machine. They are skipped where it lacks that.

import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const IS_WINDOWS = process.platform === 'win32';

/** Windows allows symbolic links only in developer mode. A junction to a folder always works. */
export const CAN_LINK = !IS_WINDOWS || tryLink();

function tryLink(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-link-'));
  try {
    symlinkSync('nothing', join(folder, 'link'));
    return true;
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
