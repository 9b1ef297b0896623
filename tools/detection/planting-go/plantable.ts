// What the files of a bug and of a fix for a Go library have in common.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type Static, type TSchema, Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { BugError } from '../planting/index.ts';

/** In `replace`, this stands for the text that was found. */
export const FOUND = '$&';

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

export type Edit = Static<typeof EditSchema>;

/** What a copy of a library puts behind one switch. */
export interface Plantable {
  readonly id: string;
  readonly edits: readonly Edit[];
  /** Declarations for a new file of the library's root package. */
  readonly code?: string | undefined;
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
