// The file in which a fuzz session saves its progress: a `SessionProgress`, with the format's number,
// Whitewater's version and a checksum.

import { createHash } from 'node:crypto';
import { packageVersion } from '../../../../system/common/version.ts';
import type { SessionProgress } from '../../session/schemas.ts';

export const PROGRESS_FORMAT_VERSION = 2;

export function serializeProgress(progress: SessionProgress): string {
  const version = packageVersion();
  const head = {
    format: PROGRESS_FORMAT_VERSION,
    version,
    checksum: jsonChecksumOf([version, progress], sortedKeysReplacer),
  };
  return JSON.stringify({ ...head, ...progress });
}

/** A checksum of a value's JSON, as eight hexadecimal digits. */
export function jsonChecksumOf(value: unknown, replacer?: typeof sortedKeysReplacer): string {
  return createHash('sha256').update(JSON.stringify(value, replacer)).digest('hex').slice(0, 8);
}

/** A JSON replacer that sorts keys, because a tool that rewrites JSON may change their order. */
export function sortedKeysReplacer(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
