// Reads and checks a planted bug, `fixtures/bugs/<id>/bug.json`.

import { readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Static, Type } from '@sinclair/typebox';
import { Errors, type ValueError, ValueErrorType } from '@sinclair/typebox/errors';

const WORD = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/;
const EDITABLE = /^(core|sim)\/([a-z0-9][a-z0-9-]*\/)*[a-z0-9][a-z0-9-]*\.ts$/;

// `rule` is what an error says about a value that does not fit.
const Text = Type.String({ pattern: '\\S', rule: 'must be a text that is not empty' });

const EditSchema = Type.Object(
  {
    /** The source to change, from the package root, such as `core/commit.ts`. */
    file: Type.String({ pattern: EDITABLE.source, rule: 'must be a source below core/ or sim/' }),
    /** Exact text in it, found exactly once. It may span lines (`\n`). */
    find: Type.String({ minLength: 1, rule: 'must not be empty' }),
    /** What stands there instead. Empty removes the text. */
    replace: Type.String(),
  },
  { additionalProperties: false, rule: 'must be an object' },
);

const BugSchema = Type.Object(
  {
    /** The folder's name: lower-case words joined by `-`, such as `vote-twice`. */
    id: Text,
    /** The part of Raft it damages, such as `election` or `commit`. */
    category: Type.String({ pattern: WORD.source, rule: 'must be lower-case words joined by -' }),
    /** The invariant that must see it, by its id. */
    property: Text,
    /** One sentence: what the damaged Raft does wrong. */
    summary: Text,
    /** Where it was seen or which rule it breaks: a commit, an issue, a section of the paper. */
    source: Text,
    /** No two may touch the same text. */
    edits: Type.Array(EditSchema, { minItems: 1, rule: 'must be a list of at least one edit' }),
  },
  { additionalProperties: false, rule: 'bug.json must hold one object' },
);

/** One change of one source file. */
export type BugEdit = Readonly<Static<typeof EditSchema>>;
/** The content of `bug.json`. */
export type Bug = Readonly<Omit<Static<typeof BugSchema>, 'edits'> & { edits: readonly BugEdit[] }>;

/** A planted bug that cannot be used; the message names the bug and everything wrong with it. */
export class BugError extends Error {
  constructor(bug: string, problems: readonly string[]) {
    super(problems.map((problem) => `planted bug ${bug}: ${problem}`).join('\n'));
    this.name = 'BugError';
  }
}

/** Reads `<folder>/bug.json`. Throws a `BugError` that lists every broken rule. */
export function loadBug(folder: string): Bug {
  const id = basename(resolve(folder));
  const path = join(folder, 'bug.json');
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch {
    throw new BugError(id, [`cannot read ${path}`]);
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new BugError(id, [`${path} is not JSON: ${(error as Error).message}`]);
  }
  return parseBug(id, value);
}

/** Judges the content of a `bug.json` that lies in a folder called `id`. */
export function parseBug(id: string, value: unknown): Bug {
  const problems = [
    ...new Set([...Errors(BugSchema, value)].map(problemOf)),
    ...contradictionsIn(id, value),
  ];
  if (problems.length > 0) throw new BugError(id, problems);
  return value as Bug;
}

function problemOf({ type, path, schema, value }: ValueError): string {
  const [, offset, field] = /^(?:\/edits\/(\d+))?\/?(.*)$/s.exec(path) ?? [];
  const where = offset === undefined ? '' : `edit ${Number(offset) + 1}: `;
  if (type === ValueErrorType.ObjectAdditionalProperties)
    return `${where}there is no field ${field}`;
  if (field === '') return `${where}${String(schema.rule)}`;
  if (value === undefined) return `${where}${field} is missing`;
  if (type === ValueErrorType.String) return `${where}${field} must be a text`;
  const got = typeof value === 'string' && value.trim() !== '' ? ` (got ${value})` : '';
  return `${where}${field} ${String(schema.rule)}${got}`;
}

/** The rules that a schema cannot state. `value` may break the schema, too. */
function contradictionsIn(folder: string, value: unknown): string[] {
  const { id, edits } = (value ?? {}) as Record<string, unknown>;
  const problems = (Array.isArray(edits) ? edits : []).flatMap((edit: unknown, offset) => {
    const { find, replace } = (edit ?? {}) as Record<string, unknown>;
    if (typeof find !== 'string' || find !== replace) return [];
    return [`edit ${offset + 1}: find and replace are the same, nothing would change`];
  });
  if (typeof id === 'string' && id !== folder)
    problems.push(`id must be the name of its folder, ${folder} (got ${id})`);
  if (!WORD.test(folder)) problems.push('its folder must be named in lower-case words joined by -');
  return problems;
}
