// The file in which a fuzz session saves its progress. Format 1, written by version 0.5.0, is a
// bare `Progress`. Format 2 adds the format number, Whitewater's version, the edition and a
// checksum.

import { createHash } from 'node:crypto';
import { packageVersion } from '../../../system/version.ts';
import type { Progress } from '../schemas.ts';

export const FORMAT = 2;

export function progressText(progress: Progress): string {
  const version = packageVersion();
  const head = {
    format: FORMAT,
    version,
    checksum: checksumOf([version, progress], withSortedKeys),
  };
  return JSON.stringify({ ...head, ...progress });
}

/** A checksum of a value's JSON, as eight hexadecimal digits. */
export function checksumOf(value: unknown, replacer?: typeof withSortedKeys): string {
  return createHash('sha256').update(JSON.stringify(value, replacer)).digest('hex').slice(0, 8);
}

/** A JSON replacer that sorts keys, because a tool that rewrites JSON may change their order. */
export function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
