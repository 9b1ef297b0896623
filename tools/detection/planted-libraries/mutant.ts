// Reads and checks the bugs for other libraries, `fixtures/mutants/<set>/<id>.json`.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Static, type TSchema, Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { BugError } from '../planting/index.ts';

export const LIBRARY_NAMES = ['etcd', 'hashicorp'] as const;
export type LibraryName = (typeof LIBRARY_NAMES)[number];

/** In `replace`, this stands for the text that was found. */
export const FOUND = '$&';

const AREAS = ['election', 'replication', 'storage', 'membership', 'snapshot', 'read', 'transfer'];
export const text = Type.String({ minLength: 1 });
export const oneOf = <Word extends string>(words: readonly Word[]) =>
  Type.Unsafe<Word>(Type.String({ pattern: `^(${words.join('|')})$` }));

export const EditSchema = Type.Object(
  {
    file: Type.String({ pattern: '^(\\w+/)*\\w+\\.go$' }),
    /** `function`, `Type.method` or `type Name`. */
    in: Type.String({ pattern: '^(type |\\w+\\.)?\\w+$' }),
    /** Short, because it is the library's text and not ours. */
    find: Type.String({ minLength: 1, maxLength: 80 }),
    /** Which occurrence in the function, from 1, if there are several. */
    nth: Type.Optional(Type.Integer({ minimum: 1 })),
    replace: text,
  },
  { additionalProperties: false },
);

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

export type Edit = Static<typeof EditSchema>;
export type Catch = Static<typeof CatchSchema>;
/** What a copy of a library puts behind one switch. */
export interface Plantable {
  readonly id: string;
  readonly edits: readonly Edit[];
  /** Declarations for a new file of the library's root package. */
  readonly code?: string | undefined;
}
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

/** Throws a `BugError` if the file is no JSON of this shape. */
export function readChecked<Schema extends TSchema>(path: string, schema: Schema): Static<Schema> {
  const id = basename(path, '.json');
  let value: unknown;
  try {
    value = JSON.parse(readFileSync(path, 'utf8').replace(/^\uFEFF/, ''));
  } catch (error) {
    throw new BugError(id, [`cannot read ${path} as JSON: ${(error as Error).message}`]);
  }
  if (!Value.Check(schema, value)) throw new BugError(id, shapeProblems(schema, value));
  return value;
}

/** The mistakes that a bug and a fix can both have. */
export function commonProblems({ id, edits }: Plantable): string[] {
  const problems = edits.flatMap(({ replace }, offset) =>
    replace.split(FOUND).length === 2
      ? []
      : [`edit ${offset + 1}: replace must contain ${FOUND} exactly once`],
  );
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
    problems.push('its file must be named in lower-case words joined by -');
  return problems;
}

function shapeProblems(schema: TSchema, value: unknown): string[] {
  const first = new Map<string, string>();
  for (const { path, message } of Value.Errors(schema, value))
    if (!first.has(path)) first.set(path, `${path.slice(1) || 'the file'}: ${message}`);
  return [...first.values()];
}
