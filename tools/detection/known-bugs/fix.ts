// Reads and checks the fixes for other libraries, `fixtures/fixes/<id>.json`.

import { basename, dirname, join } from 'node:path';
import { type Static, Type } from '@sinclair/typebox';
import { globSync } from 'tinyglobby';
import { BugError } from '../planting/index.ts';
import { LIBRARY_NAMES } from '../planting-go/libraries.ts';
import {
  commonProblems,
  EditSchema,
  oneOf,
  type Plantable,
  readChecked,
  text,
} from '../planting-go/plantable.ts';

export const FIXES = 'fixtures/fixes';

const lines = Type.Union([text, Type.Array(Type.String(), { minItems: 1 })]);

const FixSchema = Type.Object(
  {
    version: Type.Literal(1),
    library: oneOf(LIBRARY_NAMES),
    /** The title of its entry in the library's list of known bugs. */
    bug: text,
    summary: text,
    /** Where the library's documentation allows the behaviour. */
    byDesign: Type.Optional(text),
    edits: Type.Array(
      Type.Object({ ...EditSchema.properties, replace: lines }, { additionalProperties: false }),
      { minItems: 1 },
    ),
    code: Type.Optional(lines),
    /** The library's own tests that fail with this fix. */
    breaks: Type.Optional(Type.Array(text)),
  },
  { additionalProperties: false },
);

export interface Fix extends Plantable, Omit<Static<typeof FixSchema>, 'edits' | 'code'> {
  /** Whether it leaves its bug reachable on purpose. */
  readonly isHalf: boolean;
}

/** The files of all fixes, and then those of the half fixes. */
export function fixFiles(root: string): string[] {
  return ['*.json', 'half/*.json'].flatMap((pattern) =>
    globSync(pattern, { cwd: join(root, FIXES), absolute: true }).sort(),
  );
}

/** Throws a `BugError` that lists every broken rule. */
export function loadFix(path: string): Fix {
  const value = readChecked(path, FixSchema);
  const fix = {
    ...value,
    id: basename(path, '.json'),
    isHalf: basename(dirname(path)) === 'half',
    edits: value.edits.map((edit) => ({ ...edit, replace: [edit.replace].flat().join('\n') })),
    code: [value.code ?? []].flat().join('\n'),
  };
  const problems = commonProblems(fix);
  const added = [fix.code, ...fix.edits.map(({ replace }) => replace)];
  if (!added.some((one) => /\bFIX\b|\bFIXED\(/.test(one)))
    problems.push('no edit uses FIX or FIXED(…), so nothing would switch the fix off');
  if (problems.length > 0) throw new BugError(fix.id, problems);
  return fix;
}

/** The switches that leave only some fixes on. A switch brings its bug back. */
function allBut(planted: readonly Fix[], isOn: (fix: Fix) => boolean): string[] {
  return planted.filter((fix) => !isOn(fix)).map(({ id }) => id);
}

/** The switches for every whole fix, except the one with this id. */
export function without(planted: readonly Fix[], id?: string): string[] {
  return allBut(planted, (fix) => !fix.isHalf && fix.id !== id);
}

/** The switches for one fix alone, or for the library as it is published. */
export function only(planted: readonly Fix[], id?: string): string[] {
  return allBut(planted, (fix) => fix.id === id);
}
