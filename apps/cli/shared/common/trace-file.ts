// Tells a recorded trace from a scenario.

import { existsSync, statSync } from 'node:fs';
import { readText } from '../../../system/files/read.ts';

/**
 * Whether a file is a recorded trace. A scenario can have any extension, so the content decides.
 */
export function isRecordedTraceFile(path: string): boolean {
  if (/\.raft$/i.test(path) || !existsSync(path) || !statSync(path).isFile()) return false;
  const read = readText(path, path);
  return !read.ok || !/^[ \t]*cluster\s+of\b/im.test(read.text);
}
