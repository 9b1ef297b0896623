// Reads and checks the bugs for other libraries, `fixtures/mutants/<set>/<id>.json`.

import { readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Static, Type } from '@sinclair/typebox';
import { BugError } from '../planting/index.ts';
import { LIBRARY_NAMES } from '../planting-go/libraries.ts';
import { commonProblems, EditSchema, oneOf, readChecked, text } from '../planting-go/plantable.ts';

const AREAS = ['election', 'replication', 'storage', 'membership', 'snapshot', 'read', 'transfer'];

const CatchSchema = Type.Object(
  {
    /** A path from the root of the repository. */
    scenario: text,
    /** The name of the test, if the file has several. */
    test: Type.Optional(text),
    /** See `caughtRule`. */
    rule: text,
  },
  { additionalProperties: false },
);

const MutantSchema = Type.Object(
  {
    version: Type.Literal(1),
    library: oneOf(LIBRARY_NAMES),
    area: oneOf(AREAS),
    summary: text,
    source: text,
    edits: Type.Array(EditSchema, { minItems: 1 }),
    caught: Type.Optional(CatchSchema),
    /** Instead of `caught`: why no release has caught it. */
    neverCaught: Type.Optional(text),
  },
  { additionalProperties: false },
);

export type Catch = Static<typeof CatchSchema>;
export type Mutant = Static<typeof MutantSchema> & {
  readonly id: string;
  readonly set: string;
  readonly path: string;
};

/** The files of a set, in the order of their names. Errors: throws what the system says. */
export function mutantFiles(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.json'));
  return names.sort().map((name) => join(folder, name));
}

/** Throws a `BugError` that lists every broken rule. */
export function loadMutant(path: string): Mutant {
  const id = basename(path, '.json');
  const value = readChecked(path, MutantSchema);
  const problems = commonProblems({ id, edits: value.edits });
  if (!value.edits.some(({ replace }) => /\bBUG\b|\bWRONG\(/.test(replace)))
    problems.push('no edit uses BUG or WRONG(…), so nothing would switch the bug on');
  if (value.caught !== undefined && value.neverCaught !== undefined)
    problems.push('it has "caught", so remove "neverCaught"');
  if (problems.length > 0) throw new BugError(id, problems);
  return { ...value, id, path, set: basename(resolve(path, '..')) };
}
