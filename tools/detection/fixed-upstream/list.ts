// Reads and checks a list of bugs that were fixed upstream.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Static, Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { UsageError } from '../../../apps/system/common/exit.ts';
import { RANDOM_PROFILES } from '../../../dsl/index.ts';
import { LIBRARIES, type LibraryName } from './libraries.ts';

const Text = Type.String({ minLength: 1 });
/** An exact version. A range or a name such as `latest` would change its meaning. */
const Version = Type.String({ pattern: '^\\d+(\\.\\d+)+(-[\\w.]+)?$' });

const Edits = Type.Array(Type.Object({ file: Text, find: Text, replace: Text }));

const Entry = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z][a-z0-9-]*$' }),
    /** The bugs of a group were chosen together, before any of them was run. */
    group: Type.Integer({ minimum: 1 }),
    library: Type.Unsafe<LibraryName>(
      Type.String({ pattern: `^(${Object.keys(LIBRARIES).join('|')})$` }),
    ),
    before: Version,
    /** Absent if there is no fix yet, or if edits make the difference. */
    after: Type.Optional(Version),
    /** Edits of the library that plant the bug in `before`. */
    planted: Type.Optional(Edits),
    /** Edits that fix the bug in `before`, if the next release also fixes another with the same signature. */
    fix: Type.Optional(Edits),
    /** Rules that other defects of `before` break in every run. */
    waive: Type.Optional(Type.Array(Text)),
    /** The faults that are left, if those defects need one. */
    profile: Type.Optional(Type.Union(RANDOM_PROFILES.map((name) => Type.Literal(name)))),
    title: Text,
    upstream: Text,
    /** The rule by which its scenario fails. See `caughtRule`. */
    rule: Type.Optional(Text),
    /** Failures that were traced to this bug, besides those of its scenario. See `symptomOf`. */
    symptoms: Type.Optional(Type.Array(Text)),
  },
  { additionalProperties: false },
);
const List = Type.Array(Entry, { minItems: 1 });

/** `scenario` is the path of `scenarios/ID.raft` beside the list. */
export type Bug = Static<typeof Entry> & { readonly scenario: string };

/** Errors: a `UsageError` that names the first mistake. */
export function readBugs(path: string): Bug[] {
  const hint = 'tools/detection/fixed-upstream/README.md describes the list';
  let list: unknown;
  try {
    list = JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    throw new UsageError(`cannot read ${path} as JSON: ${(error as Error).message}`, hint);
  }
  if (!Value.Check(List, list)) {
    const error = Value.Errors(List, list).First();
    throw new UsageError(`${path}${error?.path ?? ''}: ${error?.message ?? ''}`, hint);
  }
  return list.map((entry, offset) => {
    const scenario = join(dirname(path), 'scenarios', `${entry.id}.raft`);
    if (list.findIndex(({ id }) => id === entry.id) < offset)
      throw new UsageError(`${path} lists ${entry.id} twice`, 'give each bug its own id');
    if (!existsSync(scenario))
      throw new UsageError(`${entry.id} has no scenario`, `write ${scenario}`);
    return { ...entry, scenario };
  });
}
