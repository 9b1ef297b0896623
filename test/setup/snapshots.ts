// Keeps out of every snapshot what differs between machines, runs and releases.

import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import type { SnapshotSerializer } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { NEWEST_EDITION } from '../../sim/common/edition.ts';

const VERSION = RegExp.escape(manifest.version);
const NEWEST = RegExp.escape(NEWEST_EDITION);
const TEMP = [realpathSync(tmpdir()), tmpdir()].map((folder) => RegExp.escape(folder)).join('|');

const CHANGING: readonly (readonly [RegExp, string])[] = [
  [new RegExp(RegExp.escape(process.execPath), 'g'), '<node>'],
  [
    new RegExp(RegExp.escape(resolve(import.meta.dirname, '../..')) + '(?=[\\\\/])', 'g'),
    '<repository>',
  ],
  [new RegExp(`(?:${TEMP})[\\\\/][\\w-]+`, 'g'), '<folder>'],
  // The checksum of a replay id covers its version, and ends the names of saved files.
  [new RegExp(`(${VERSION}:\\S+:)[0-9a-f]{4}\\b`, 'g'), '$1<sum>'],
  [/(\.\d+-)[0-9a-f]{4}(?=\.(?:plan\.)?raft)/g, '$1<sum>'],
  [new RegExp(`(?<![\\d.])${VERSION}(?!\\d)`, 'g'), '<version>'],
  [new RegExp(`(--edition )${NEWEST}(?!\\d)`, 'g'), '$1<newest>'],
  // What identifies a campaign or a build.
  [/-[0-9a-f]{8}(?=\.(?:shard|progress)\.json)/g, '-<sum>'],
  [/\([0-9a-f]{8}\)(?=[\w ]* <version>)/g, '(<sum>)'],
  [/\b\d+\.\d+ s\b(?:, [\d,.]+ (?:runs\/min|states\/s|MB))*/g, '<time>'],
  [/(?<=hash [0-9a-f]{16}, )\d+ s\b/g, '<time>'],
  // Each version of Node has its own words for a mistake in JSON.
  [
    /(?:Expected|Unexpected|Unterminated) [^()\n]*JSON (?:input|at position \d+)(?: \(line \d+ column \d+\))?/g,
    '<mistake in JSON>',
  ],
];

const steady = (text: string): string =>
  CHANGING.reduce((rest, [pattern, name]) => rest.replace(pattern, name), text);

const textOf = (value: unknown): unknown => (value instanceof Error ? value.message : value);

export default {
  test(value: unknown) {
    const text = textOf(value);
    return typeof text === 'string' && steady(text) !== text;
  },
  serialize: (value: string | Error, config, indentation, depth, refs, print) =>
    typeof value === 'string'
      ? print(steady(value), config, indentation, depth, refs)
      : `[${value.name}: ${steady(value.message)}]`,
} satisfies SnapshotSerializer;
