// Puts many bugs into the text of a Go library at once. An edit only adds text before and after
// what it finds, so bugs at the same place do not disturb each other.

import { BugError } from '../planting/index.ts';
import { type Edit, FOUND, type Plantable } from './plantable.ts';

/** The text of a file of the unchanged library; undefined when there is no such file. */
export type ReadSource = (file: string) => string | undefined;

export interface Wrapping {
  readonly file: string;
  readonly start: number;
  readonly end: number;
  readonly before: string;
  readonly after: string;
}

/**
 * Where the edits of a bug go, behind the switch with that number. Throws a `BugError` that lists
 * every edit without a place.
 */
export function placeEdits(mutant: Plantable, number: number, read: ReadSource): Wrapping[] {
  const problems: string[] = [];
  const wrappings = mutant.edits.flatMap((edit, offset) => {
    const start = findAnchor(edit, read(edit.file));
    if (typeof start === 'string') {
      problems.push(`edit ${offset + 1}: ${start}`);
      return [];
    }
    const [before = '', after = ''] = withSwitch(edit.replace, number).split(FOUND);
    return [{ file: edit.file, start, end: start + edit.find.length, before, after }];
  });
  if (problems.length > 0) throw new BugError(mutant.id, problems);
  return wrappings;
}

/** Turns the words for a switch into Go. A fix is on while its switch, which brings the bug back, is off. */
export function withSwitch(text: string, number: number): string {
  return text
    .replace(/\bBUG\b/g, `mutantOn(${number})`)
    .replace(/\bWRONG\(/g, `mutantValue(${number}, `)
    .replace(/\bFIX\b/g, `(!mutantOn(${number}))`)
    .replace(/\bFIXED\(/g, `mutantFixed(${number}, `);
}

/** The offset of the anchor in the file, or what is wrong. */
function findAnchor(edit: Edit, text: string | undefined): number | string {
  if (text === undefined) return `the library has no ${edit.file}`;
  const declaration = declarationPattern(edit.in).exec(text);
  if (declaration === null) return `${edit.file} has no ${edit.in}`;
  // A comment often repeats the code below it.
  const body = declaration[0].replace(/(^|\s)\/\/.*/g, (comment) => ' '.repeat(comment.length));
  const starts: number[] = [];
  for (let at = body.indexOf(edit.find); at !== -1; at = body.indexOf(edit.find, at + 1))
    starts.push(declaration.index + at);
  const start = starts[(edit.nth ?? 1) - 1];
  if (start !== undefined && (edit.nth !== undefined || starts.length === 1)) return start;
  const hint = start === undefined ? '' : '; choose one with "nth"';
  return `${JSON.stringify(edit.find)} occurs ${starts.length} times in ${edit.in}${hint}`;
}

/** gofmt ends a declaration on its first line, or with a brace at the start of a line. */
function declarationPattern(name: string): RegExp {
  const [type, method] = name.split('.');
  const head = name.startsWith('type ')
    ? `${name} `
    : method === undefined
      ? `func ${name}[[(]`
      : `func \\((\\w+ )?\\*?${type}\\) ${method}\\(`;
  return new RegExp(`^${head}(.* }$|[^]*?^}$)`, 'm');
}

/** The edited files by their path. A longer anchor's text goes around that of a shorter one. */
export function applyEdits(wrappings: readonly Wrapping[], read: ReadSource): Map<string, string> {
  const edited = new Map<string, string>();
  for (const file of new Set(wrappings.map((wrapping) => wrapping.file))) {
    const outerFirst = wrappings
      .filter((wrapping) => wrapping.file === file)
      .sort((a, b) => a.start - b.start || b.end - a.end);
    const insertions = [
      ...[...outerFirst].reverse().map(({ end, after }) => ({ at: end, text: after })),
      ...outerFirst.map(({ start, before }) => ({ at: start, text: before })),
    ].sort((a, b) => a.at - b.at);
    const source = read(file) ?? '';
    const pieces = insertions.map(
      ({ at, text }, k) => source.slice(insertions[k - 1]?.at ?? 0, at) + text,
    );
    edited.set(file, pieces.join('') + source.slice(insertions.at(-1)?.at));
  }
  return edited;
}
